"""A project's own changes to the imported model.

overlay.py   loads and applies overlays; patches.py handles their `patch` key
effects.py   finds the keys that change no page, and overrides.py those that replace a value
baseline.py  digests of the imported values, with which edits.py detects manual edits of model files
editor.py    moves those edits to overlays
adoption.py  the names and anchors that `apiglot adopt` took from another generator's pages; adopted_comments.py
             adds their comments on types
"""
