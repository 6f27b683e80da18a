# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails
  description: |-
    StatusDetails holds additional properties that the server MAY set to describe a response in more detail. The `reason` field of a Status defines which attributes are set. If a field does not match the type that is defined for its attribute, clients must ignore it. For every attribute, clients should assume that it may be empty, invalid or not sufficiently defined.
  fields:
  - name: causes
    type: '[]io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause'
    description: |-
      More details about the failure that the `reason` of the Status states. Not every `reason` provides detailed causes.
    list_type: atomic
  - name: group
    type: string
    description: The group of the resource to which the `reason` of the Status refers.
  - name: kind
    type: string
    description: |-
      The kind of the resource to which the `reason` of the Status refers. For some operations, it may differ from the kind of the requested resource.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: name
    type: string
    description: |-
      The name of the resource to which the `reason` of the Status refers, if there is a single name that can be described.
  - name: retryAfterSeconds
    type: integer(int32)
    description: |-
      If specified, the number of seconds that should pass before the operation is retried. Some errors may indicate that the client must take a different action. For those errors, this field may state the time to wait before that action.
  - name: uid
    type: string
    description: |-
      The UID of the resource, if there is a single resource that can be described.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids
