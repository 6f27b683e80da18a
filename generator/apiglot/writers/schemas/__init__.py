"""Write kinds as JSON Schemas for editors and validators. json_schema.py is the entry point."""
