"""Machine translation through an OpenAI-compatible endpoint.

prompt.py builds the request for a message, client.py sends it, and drafting.py checks the answer and retries.
"""
