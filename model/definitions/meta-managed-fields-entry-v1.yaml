# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry
  description: |-
    A ManagedFieldsEntry consists of a workflow ID, a set of fields, and the group version of the resource to which the set applies.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of this resource to which the set of fields applies. The format is `group/version`, as for the top-level `apiVersion` field. The version of a set of fields must be tracked, because the set cannot be converted automatically.
  - name: fieldsType
    type: string
    description: |-
      The discriminator for the different formats and versions of fields. At present, the only possible value is `FieldsV1`.
  - name: fieldsV1
    type: io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1
    description: The fields in the first version of the JSON format, which the FieldsV1 type describes.
  - name: manager
    type: string
    description: The identifier of the workflow that manages these fields.
  - name: operation
    type: string
    description: |-
      The type of the operation that led to the creation of this ManagedFieldsEntry. Only `Apply` and `Update` are valid values.
  - name: subresource
    type: string
    description: |-
      The name of the subresource through which the object was updated, or the empty string if the main resource was used. The value distinguishes managers from each other, even if they share a name. For example, a status update is distinct from a regular update with the same manager name. Note: `apiVersion` is not related to `subresource` and is always the version of the main resource.
  - name: time
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Time
    description: |-
      The time at which the ManagedFieldsEntry was added. The time is also updated if a field is added, if the manager changes the value of a field that it owns, or if the manager removes a field. It is not updated if the entry loses a field because another manager took that field over.
