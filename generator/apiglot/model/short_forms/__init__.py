"""The short forms of hand-written model files. Reading expands them, so that no other package knows about them.

    operation_sets.py   `operations: standard` and model/operations.yaml; the two YAML files have the built-in sets
    placeholders.py     `<<kind>>` and the other placeholders of a set
    rest_api.py         the servers, security and `all` of a hand-written REST API, in discovery.yaml
    wordings.py         one operation's own wording of a shared parameter
    implied.py          the fields, list type and parameters that every kind has
    enums.py            an `enum` with the meaning of each value
    type_names.py       `LampSpec` for a full name
    mappings.py         such names in a discriminator's `mapping`
    expansion.py        applies these to the data of one file
    editing.py          changes a file without expanding it

A short form has no valid reading as a long one, so a model of an earlier release keeps its meaning.
The CRD importer uses the same standard set and the same implied parts.
"""
