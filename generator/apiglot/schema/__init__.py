"""JSON Schema semantics that samples, examples and the diff share.

conversion.py turns the model back into JSON Schema, and validation.py checks REST values against the result. scalars.py
proposes strings and numbers for every generator of samples; pattern_samples.py does so for a pattern. formats.py and
patterns.py check strings, and ecmascript.py converts the patterns of REST APIs, with unicode_properties.py.
cel_support.py tells a command that a verdict lacked the CEL library. refinements.py decides the fields that subtypes
refine.

The validator is jsonschema, because its keywords can be replaced. That allows an "undecided" verdict, a budget of
steps, discriminators, and references that are never URLs. jsonschema-rs imports faster, but compiles each schema and is
a large binary.
"""
