# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement
  description: |-
    A label selector requirement consists of a key, values, and an operator that relates the key to the values.
  fields:
  - name: key
    type: string
    required: true
    description: The label key to which the selector applies.
  - name: operator
    type: string
    required: true
    description: |-
      How the key relates to the set of values. The valid operators are `In`, `NotIn`, `Exists` and `DoesNotExist`.
  - name: values
    type: '[]string'
    description: |-
      An array of string values. With the operators `In` and `NotIn`, the array must be non-empty. With `Exists` and `DoesNotExist`, it must be empty. A strategic merge patch replaces this array.
    list_type: atomic
