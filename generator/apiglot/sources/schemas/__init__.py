"""Convert JSON Schema to the model's definitions, fields and constraints. conversion.py is the entry point.

dialects.py first rewrites a schema in the form of OpenAPI 3.0. keywords.py converts the keywords that map to a single
attribute, so a new keyword usually starts there, and attributes.py handles the others. combinations.py,
required_sets.py and inheritance.py resolve `allOf`, `oneOf` and `anyOf`.
"""
