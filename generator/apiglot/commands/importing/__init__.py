"""The commands that fill the model: `import` (planning.py) and `adopt` (adopting.py).

An import reads the sources, merges them into the model and protects manual edits.

    tracking.py    the sources that can be read again; origins.py records where each came from
    cluster.py     reads a live cluster; in_memory.py imports without a project directory
    succession.py  recognizes a source under a new name; other_apis.py tells two REST APIs apart
    edit_guard.py  protects manual edits, with edit_history.py for models of format 1
    own_files.py   recognizes hand-written files that name a source
    shadowing.py   finds the parts of a source that are also hand-written; differences.py compares the two
    moved_texts.py updates the paths of harvested message contexts
    summary.py     describes the result; language_hint.py notices a source that is not in English
    missing_descriptions.py warns of CRDs without descriptions
    old_pages.py   matches the pages of another generator to the model, for `adopt`; type_comments.py picks its comments
"""
