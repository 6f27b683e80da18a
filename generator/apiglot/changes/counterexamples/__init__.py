"""Search for a value that was valid before a change and is refused after it. search.py is the entry point.

The budget of the search counts validations, not time, so that reports are the same on every machine. It is about 2,000
for each change, and 50 for each change after 100,000 in a run.
"""
