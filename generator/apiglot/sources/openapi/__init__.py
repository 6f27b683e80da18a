"""Read Swagger 2.0 and OpenAPI 3 documents. reader.py is the entry point."""
