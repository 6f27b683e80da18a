"""The parser for Go comments, which Kubernetes and CRDs have as descriptions. comments.py is the entry point.

parser.py turns lines into blocks, and code.py recognizes code. These texts are not read as Markdown, because `*` and
`<` are usually literal in them.
"""
