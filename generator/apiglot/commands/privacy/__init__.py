"""The check that stops a build or an export before it publishes something wrong. `gate.py` is the entry point.

A private part could be published for two causes: a `hide` pattern or an internal tag selects nothing (selectors.py),
or the model lacks a mark (new_marks.py). A model that is merely older than its sources is no cause, and still builds.
"""
