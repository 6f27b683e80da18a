"""Convert JSON Schema to the model's definitions, fields and constraints. conversion.py is the entry point."""
