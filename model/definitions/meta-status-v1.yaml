# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  kinds:
  - {version: v1, kind: Status}
  description: Status is the return value of calls that do not return other objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: code
    type: integer(int32)
    description: The suggested HTTP return code for this status, or 0 if none is set.
  - name: details
    type: io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails
    description: |-
      Additional data about the reason. Every reason may define details of its own. This field is optional. For the returned data, only the schema that the reason type defines is guaranteed.
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: message
    type: string
    description: A human-readable text that describes the status of this operation.
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta
    description: |-
      Standard metadata of the list.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: reason
    type: string
    description: |-
      A machine-readable text that states why this operation has the status `Failure`. If the value is empty, no information is available. The reason clarifies the HTTP status code, without overriding it.
  - name: status
    type: string
    description: |-
      The status of the operation: `Success` or `Failure`.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
