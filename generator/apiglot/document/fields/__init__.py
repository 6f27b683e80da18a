"""The content of a type's section and of its fields. sections.py is the entry point.

    details.py            the description, documented values and examples of one type, field or parameter
    badges.py             the labels of the badges that `kubernetes.badges` decides on; legend.py explains them
    constraints.py        schema keywords as constraints and rules
    field_paths.py        the paths from a kind to a type; back_references.py lists where the type is used
    object_references.py  links from fields that name an object to its kind

A field has one list of badges and one list of constraints. Writers loop over both, so a new badge or constraint needs
no change to a writer or a template. CONTRIBUTING.md has the steps for a new schema keyword.
"""
