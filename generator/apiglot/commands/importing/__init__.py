"""The commands that fill the model: `import` (planning.py) and `adopt` (adopting.py).

An import reads the sources, merges them into the model and protects manual edits (edit_guard.py). succession.py
recognizes a source under a new name, and other_apis.py tells two REST APIs apart. old_pages.py matches the pages of
another generator to the model.
"""
