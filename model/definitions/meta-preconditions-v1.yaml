# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions
  description: |-
    Preconditions are conditions that must be met before an operation (such as an update or a deletion) is carried out.
  fields:
  - name: resourceVersion
    type: string
    description: The `resourceVersion` that the target must have.
  - name: uid
    type: string
    description: The UID that the target must have.
