"""The check that stops a build or an export which could publish a private part. `gate.py` is the entry point.

There are two causes: a `hide` pattern or an internal tag selects nothing (selectors.py), or a source has a mark that
the model lacks (new_marks.py). A model that is merely older than its sources is no cause, so old releases and held-back
models still build. An old release also hides what its own commit hid (releases.py).
"""
