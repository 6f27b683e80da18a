"""Machine translation through an OpenAI-compatible endpoint.

batches.py groups the messages, prompt.py builds a request, client.py sends it, answers.py checks each answer, and
drafting.py retries.
"""
