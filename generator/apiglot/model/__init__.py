"""The model: frozen records that describe an API, and their YAML files.

api, types, record          the records and their value objects
files, paths, order         the model folder, the names of its files, and the order of types on a page
overlay, patches            a project's changes on top of the imported model
merging                     combines an import with the current model
baseline, edits             detect manual edits; overlay_editor moves them to overlays
hiding, boilerplate         remove content that pages do not show
yaml_reader, yaml_records   parse YAML, with the help of encoding, limits and suggestions
yaml_writer, comments       write YAML and keep its comments
jsonschema                  JSON Schemas of these files, for editors
"""
