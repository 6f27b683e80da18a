"""The page diff: what readers of each locale will see differently, and why.

snapshots.py        the inputs of one side, from a folder or from git
sites.py            the URLs and hand-written pages of a side's site
host_site.py        the same for a site that embeds the reference
editions.py         a series of projects from the base to the revision, each with one more kind of input replaced
reading.py          renders the pages of an edition in one locale
passages.py         splits a rendered page into passages, and aligns two lists of them
locales.py          the changed pages and passages of one locale, with their causes
mixed_pages.py      the same for the generated parts of hand-written pages
guides.py           the same for the blocks of the pages in `translations.pages`
guide_texts.py      reads those blocks, and pairs the old with the new
subjects.py         the type, field or operation at each anchor, and whether a finding is about it
unexplained.py      the passages that the model changed and no finding explains, for the comment
translations.py     the added, changed, outdated and lost translations
hand_edits.py       generated pages that were changed by hand
committed_edits.py  confirms those edits in the history
problems.py         lost URLs and other findings, with the policy applied
skipped.py          changed files whose effect is not compared
compare.py          the entry point

A new kind of project input needs a place in snapshots.py and a step in editions.py.
"""
