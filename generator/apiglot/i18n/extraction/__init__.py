"""Find the messages to translate.

texts.py lists the texts of an API with their paths. messages.py splits them into messages, and adds the UI strings of
the templates and Python modules. group_titles.py and operation_titles.py give each API group and REST operation a
title, and generated_titles.py recognizes the titles that only repeat a name. contexts.py separates places that have the
same text but different translations. unsegmented.py makes a description one message, where a translation has
other blocks.

A msgid depends only on the source text and its syntax. API text is data: neither Jinja nor gettext ever evaluates it.
"""
