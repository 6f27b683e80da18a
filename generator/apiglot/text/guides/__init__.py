"""The Markdown of a guide: find its blocks, and write translations into it.

blocks.py and msgids.py split a page. markup.py says which translations may be shown, signs.py and source_tokens.py
escape them, marks.py marks the other blocks, and rewriting.py puts them all into the page.
"""
