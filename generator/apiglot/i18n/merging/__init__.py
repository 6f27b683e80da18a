"""Bring catalogs up to date with the current messages, without losing anything that a person wrote.

merge.py is the entry point, and decides which translation a changed message starts with. It uses these modules:

    predecessors.py     the message that a new one replaced; stale_po_files.py does that for an out-of-date file
    block_pairs.py      pairs the old and the new paragraphs of one text by their words
    guides/             follows renamed guides and moved paragraphs
    rewordings.py       the previous wording of a title in `nav`, or of an override's string
    last_edits.py       keeps the text that an edit replaced in the POT file, for `update --accept`
    accepted_copies.py  links the copies that `--accept` makes, so that a correction of one reaches the others
    inheritance.py      the translation that a new message gets from the one that it replaced
    cosmetic.py         changes of the source text that need no new translation; addresses.py follows links
    sentence_drafts.py  drafts from sentences that other messages have translated
    proposals.py        translations from another project or from harvested pages
    provenance.py       who wrote a fuzzy entry, and for which source text; prefilled.py marks Apiglot's texts
    archive.py          the translations of messages that are no longer used
    unused_labels.py    sets aside the labels that the site does not show

Predecessors are matched by field path, because similar text can have the opposite meaning. Only old PO files and the
site's own texts, which have no paths, fall back on similarity, and such entries become outdated. The mark
`apiglot-awaits-review` is stored in the archive because translation platforms drop comments.

ui.pot records which labels are in use, so that `translate` need not run templates while it holds an API key. A new
output that shows labels must be rendered in commands/publishing/label_recording.py, which finds them.
"""
