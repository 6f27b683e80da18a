"""Decide what a change means for clients, and whether the project accepts it.

effects.py           corrects a rule's verdict for the context of the change
ownership.py         attributes a change to Kubernetes, with copies.py and marker_history.py
lifecycle.py         marks deprecated, sunset and unstable parts
policy.py            lowers or raises levels by the project's settings
acknowledgements.py  the breaking changes that a project has accepted
"""
