"""Import existing translations from pages into PO catalogs.

layouts.py reads the descriptions on a page. matching.py compares their original English with the API and splits them
into messages, using alignment.py. outcomes.py checks the results, storing.py adds them to the catalogs, and report.py
summarizes them.
"""
