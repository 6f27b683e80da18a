"""The API comparison: its report, its gate, and the history of releases. compare.py is the entry point.

last_release.py reads the release that decides which changes are unreleased. announcements.py asks it what was already
deprecated, and deprecation_dates.py finds the first release that said so.
"""
