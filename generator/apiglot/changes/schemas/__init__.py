"""Compare types and fields. structure.py is the entry point, and nodes.py resolves their references.

constraints.py compares the keywords of one value, with pairing.py for CEL rules and raw_rules.py for keywords that the
model keeps verbatim. alternatives.py, unions.py and matching.py handle `oneOf` and `anyOf`. discriminators.py,
selection.py, routing.py and unreferenced.py handle the subtypes that a discriminator selects.
summaries.py turns the differences inside a replaced type into one change.
"""
