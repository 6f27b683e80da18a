# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference
  description: |-
    An OwnerReference contains enough information to identify an owning object. The owning object must be cluster-scoped or in the namespace of the dependent; there is therefore no namespace field.
  map_type: atomic
  fields:
  - name: apiVersion
    type: string
    required: true
    description: The API version of the referent.
  - name: blockOwnerDeletion
    type: boolean
    # Upstream names the `delete` permission and 422. A default server checks nothing, and `delete` does not satisfy the plugin.
    description: |-
      If this field is `true` AND the owner has the `foregroundDeletion` finalizer, this reference must be removed before the owner can be deleted from the key-value store. If the admission plugin `OwnerReferencesPermissionEnforcement` is enabled, a user who sets this field to `true` needs the `update` permission for the `finalizers` subresource of the owner. Without that permission, the server returns 403 (Forbidden).

      Defaults to `false`.

      For the way in which the garbage collector uses this field and enforces foreground deletion, see https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion.
  - name: controller
    type: boolean
    description: Whether this reference points to the managing controller.
  - name: kind
    type: string
    required: true
    description: |-
      The kind of the referent.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: name
    type: string
    required: true
    description: |-
      The name of the referent.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names
  - name: uid
    type: string
    required: true
    description: |-
      The UID of the referent.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids
