"""Write a hand-written REST API as an OpenAPI 3.1 document, in the source language. This is the inverse of an import.

    document.py    the whole document; start here
    overview.py    `info`, tags, servers and security schemes
    operations.py  paths and webhooks; payloads.py has their parameters, bodies and responses
    schemas.py     types and their constraints; raw_rules.py converts the JSON Schema that the model keeps verbatim
    output.py      the names of components, and the list of what OpenAPI cannot express

The texts in the document are the model's own string objects, so they keep their syntax and their message contexts.
"""
