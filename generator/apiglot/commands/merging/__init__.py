"""Finish a git merge in the files that Apiglot writes. `sync` and `import` do this before their other steps.

    planning.py         the entry point: sorts the conflicts by who wrote the file
    catalogs.py         merges PO and POT files by entry; displaced_entries.py follows an entry that left its file
    unlinked_copies.py  takes back the copies of a text that the other side has corrected
    archives.py         merges two archives that both gained one message
    catalog_sides.py    reads the versions of a catalog; moved_blocks.py gives a moved paragraph one key in all
    glossaries.py       unites the terms that each side put into an empty glossary
    model_files.py      merges imported files and their records by value; values.py merges plain data
    generated_files.py  pages, exports and the lists of files
    leftovers.py        warns of markers that remain, and of translations that taking one side dropped

The versions come from git's index, so a merge, a rebase, a cherry-pick and `stash pop` are all alike, and nothing is
configured. The index is never changed. A file therefore counts as resolved once it has no markers, and later edits of
it are safe. This step only makes the files readable and keeps people's work; the usual import, update and generation
then derive everything else.
"""
