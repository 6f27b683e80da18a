"""What a host site can ask for. `guest/` renders it, and the diff compares it.

settings.py   the settings of the plugin and the extension
directive.py  the syntax of `::: apiglot`
excerpt.py    selects the part of a Document that a directive names
"""
