"""The catalogs of a project. folder.py reads its locales folder, and is the entry point.

own_catalogs.py    tells Apiglot's files from an application's, and from backup copies
round_trips.py     reads and keeps the files that come back from msgmerge or a translation platform
model_written.py   the list of model-written drafts, which outlasts their comments
shared.py          the catalogs of other projects that `translations.shared` names
english_copies.py  translations that only repeat their source text
attribution.py     credits for imported translations
"""
