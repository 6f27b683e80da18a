# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1
  description: |-
    FieldsV1 stores a set of fields in JSON format, in a data structure like a trie.

    Each key is either `.` or a string. The key `.` stands for the field itself and always maps to an empty set. A string stands for a sub-field or an item and has one of these four formats:

    - `f:<name>`: a field of a struct or a key of a map; `<name>` is its name.
    - `v:<value>`: an item of a list; `<value>` is its exact value, formatted as JSON.
    - `i:<index>`: an item of a list; `<index>` is its position.
    - `k:<keys>`: an item of a list; `<keys>` is a map from its key fields to their unique values.

    If the value of a key is an empty Fields value, the field that the key stands for is part of the set.

    `sigs.k8s.io/structured-merge-diff` defines the exact format.
