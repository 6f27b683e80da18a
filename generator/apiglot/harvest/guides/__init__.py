"""Take the translated files of a site's own pages, such as docs/uk/fees.md, into the catalog of those pages.

texts.py        splits a file into its texts, and the lines that no message can hold
layout.py       writes those lines in one style
differences.py  compares a file with its original in everything but the wording
order.py        finds the items and sections that may be in another order
pairing.py      pairs the texts, and decides which pairs the checksum and the checks vouch for
drafts.py       stores them as drafts, and approves those
verdicts.py     says whether a file is whole, so that the team can delete it
"""
