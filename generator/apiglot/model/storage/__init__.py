"""The YAML files of a model. files.py converts between an `Api` and its folder, and records the format.

yaml_reader.py parses a file, with encoding.py and limits.py, and yaml_records.py converts the result to records.
yaml_lines.py finds the line of a key, and entries.py keeps a value together with its place. yaml_writer.py writes
canonical YAML, and comments.py carries a user's comments over. splicing.py changes one list in place.
"""
