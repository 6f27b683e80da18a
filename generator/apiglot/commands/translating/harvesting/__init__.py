"""`apiglot harvest`. harvesting.py plans it, and separating.py the message contexts that it adds.

translated_documents.py and edited_documents.py take OpenAPI documents and CRDs. guides.py takes the translated files of
guides, which guide_files.py finds.
"""
