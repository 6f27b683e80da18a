"""Read Swagger 2.0 and OpenAPI 3 documents. reader.py is the entry point.

api_info.py reads the servers, security schemes and tags. payloads.py reads parameters, bodies and responses, with
examples.py, and code_samples.py reads the author's code.
"""
