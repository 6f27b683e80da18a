"""The badges of fields, types, parameters, operations and kinds. deciding.py is the entry point."""
