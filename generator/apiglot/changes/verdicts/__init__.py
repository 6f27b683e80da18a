"""Decide what a change means for clients, and whether the project accepts it.

effects.py           corrects a rule's verdict for the context of the change
restatement.py       recognizes an old constraint in a new form; cel_logic.py and strictness.py prove it implied
causes.py            hides the changes that follow from another one
ownership.py         attributes a change to Kubernetes, with copies.py and marker_history.py
lifecycle.py         marks deprecated, sunset and unstable parts
policy.py            lowers or raises levels by the project's settings
acknowledgements.py  the breaking changes that a project has accepted; released_fingerprints.py keeps old entries valid
"""
