"""The API comparison: its report, its verdict, and the history of releases. compare.py is the entry point.

notices.py        the notices of a comparison; untried.py reports the verdicts that lacked the CEL library
last_release.py   marks the changes to unreleased parts; release_apis.py reads a release
announcements.py  marks the changes that a release announced; deprecation_dates.py finds the first such release
locations.py      the file and line of a change in the model or in source documents
translations.py   counts the affected translations
releases.py       records a release in the model; history.py collects the releases for `apiglot history`
corrections.py    keeps a change in that record although an overlay corrects its value
"""
