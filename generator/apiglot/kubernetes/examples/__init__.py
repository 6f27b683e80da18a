"""The example manifest of a kind. choosing.py is the entry point.

It takes one of the author's manifests (samples.py), a built-in one (built_in.yaml) or a generated one (generating.py).
main_fields.py ranks the optional fields for a generated spec that would be empty, and object_names.py proposes names.
value_search.py finds the values of a generated manifest.
hidden_fields.py removes hidden fields from the author's manifests, with yaml_editing.py.
skeleton.py lists the fields of a kind without values, and manifest_yaml.py reads and writes manifests.

requirements.py says what else the API server needs in an object. The scripts in templates/theme/assets/example/ use
that to build the YAML of a selected field.
"""
