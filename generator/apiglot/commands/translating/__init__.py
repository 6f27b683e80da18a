"""The commands that work on catalogs: `update`, `harvest`, `translate` and `stats`.

updating.py      `update`; reviewing.py does `--review` and `--accept`, with selecting/
restoring.py     `--accept` after a harmless rewording; quoted_changes.py finds the changes that its values leave out
catalog_merge.py the merge and the plan of the PO files, which `update`, `harvest` and `translate` share
harvesting/      `harvest`
machine/         `translate`
prioritizing.py  `stats`: coverage and the order of work; backlog.py counts the work that an import leaves
translated_pages.py  counts the hand-written pages that are left to translate
mixed_entries.py, lost_drafts.py  find what a merge or an export did to the catalogs, with catalog_history.py
merge_driver.py  the git driver of the translation workflow. Released workflows name this module: do not move it
"""
