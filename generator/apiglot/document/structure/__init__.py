"""The pages of the reference and their order. outline.py is the entry point.

sitemap.py     the path of each page and the anchor of each type; type_speller.py displays types with those links
splitting.py   divides a very large kind into subpages; shared_specs.py copies a shared spec to the page of each kind
section_order.py  sorts the sections of a custom kind depth first
header.py      the top of a kind's page; manifests.py adds its example
operations.py  the sections of operations; operation_titles.py names and orders them
parameters.py  the entries and partials of parameters; repeats.py shortens those that a page repeats
shared_parameters.py  the page of the query parameters that operations share
home.py        the content of the home page
releases.py    the page of changes. Releases are recorded in the model, so that it builds without git history
release_entries.py  its entries; release_places.py finds their links, and release_labels.py has labels that badges share
release_types.py    the old and the new type in an entry; release_inline_types.py names the operation of an inline type
redirects.py   former URLs; forwarding.py replaces the pages of another generator
"""
