"""Compare operations. operations.py is the entry point.

operation_urls.py decides which two are the same operation, and access.py compares their servers and authentication.
media_types.py, body_encodings.py and xml_names.py compare how bodies are written. parameter_values.py judges a
parameter by the text that is sent, and query_objects.py finds the objects that only group parameters.
extended_requests.py accepts a looser request type if its response subtypes stay strict.
unread_parts.py ignores the parts of a document that the model of an earlier release lacks.
"""
