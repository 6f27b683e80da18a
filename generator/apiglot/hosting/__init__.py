"""The settings and directives of a host site. `guest/` renders the excerpts that they select; the diff compares them.

settings.py   the settings of the plugin and the extension
directive.py  the syntax of `::: apiglot`
excerpt.py    selects the part of a Document that a directive names
"""
