"""Messages, catalogs and translations.

Extraction: texts.py, messages.py, group_titles.py.
PO files: entries.py (records and states), po.py, po_syntax.py, po_update.py, headers.py, plurals.py, catalogs.py.
Updating: merge.py, predecessors.py, cosmetic.py, proposals.py, drafts.py, machine/.
Lookup: translations.py, built_in.py, grammar.py, glossary.py, links.py.
Reports: coverage.py, priorities.py, stats_report.py, checks/.
"""
