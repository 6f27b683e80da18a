"""The YAML files of a model. files.py converts between an `Api` and its folder, and records the format."""
