"""Machine translation through an OpenAI-compatible endpoint.

batches.py groups the messages, prompt.py builds a request, client.py sends it, answers.py checks each answer, and
drafting.py retries. echoes.py recognizes an answer that repeats the request. endpoint.py decides where requests go, and
server_errors.py explains their failures. memory.py finds related translations for the prompt, and refusals.py
recognizes a model that declines.

An API key goes only to a URL that is named outside the project's files. Each item of a reply repeats its id and its
source text. That costs output tokens, but a skipped or renumbered item cannot put a text on another message.
"""
