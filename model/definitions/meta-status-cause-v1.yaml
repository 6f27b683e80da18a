# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause
  description: |-
    A StatusCause gives more information about a failure that a Status reports, also when there are several errors.
  fields:
  - name: field
    type: string
    description: |-
      The field of the resource that caused this error, by the name that it has in the JSON serialization. The name may include dot and postfix notation for attributes that are nested. Arrays are zero-indexed. An array of causes may contain a field more than once, because a field can have more than one error.

      This field is optional.

      Examples:

      - `name`: the field `name` of the current resource.
      - `items[0].name`: the `name` field of the first entry in the array `items`.
  - name: message
    type: string
    description: |-
      A human-readable text that describes the cause of the error. It may be shown to a reader without changes.
  - name: reason
    type: string
    description: |-
      A machine-readable text that describes the cause of the error. If the value is empty, no information is available.
