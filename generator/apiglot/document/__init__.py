"""The Document: the only place that decides what a page states and looks up translations of API text.

`outline.build_outline` turns the model into a tree of `nodes`, once for all languages. `localize.localize` translates
that tree into the Document of one locale. Writers and indexes read the Document and add no facts of their own.
"""
