"""Search for a value that was valid before a change and is refused after it. search.py is the entry point.

    search.py       the search for each change to a CRD, and its verdict
    sampling.py     candidate values for a CRD's schema
    manifests.py    builds a whole manifest around such a value
    failures.py     tells whether a manifest fails because of one particular change
    json_values.py  candidate values for a raw JSON Schema

The budget of the search counts validations, not time, so that reports are the same on every machine. It is about 2,000
for each change, and 50 for each change after 100,000 in a run.
"""
