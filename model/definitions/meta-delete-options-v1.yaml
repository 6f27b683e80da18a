# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  kinds:
  - {version: v1, kind: DeleteOptions}
  - {group: admission.k8s.io, version: v1, kind: DeleteOptions}
  - {group: admission.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: admissionregistration.k8s.io, version: v1, kind: DeleteOptions}
  - {group: admissionregistration.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: admissionregistration.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: apiextensions.k8s.io, version: v1, kind: DeleteOptions}
  - {group: apiextensions.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: apiregistration.k8s.io, version: v1, kind: DeleteOptions}
  - {group: apiregistration.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: apps, version: v1, kind: DeleteOptions}
  - {group: apps, version: v1beta1, kind: DeleteOptions}
  - {group: apps, version: v1beta2, kind: DeleteOptions}
  - {group: authentication.k8s.io, version: v1, kind: DeleteOptions}
  - {group: authentication.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: authentication.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: authorization.k8s.io, version: v1, kind: DeleteOptions}
  - {group: authorization.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: authorization.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: autoscaling, version: v1, kind: DeleteOptions}
  - {group: autoscaling, version: v2, kind: DeleteOptions}
  - {group: batch, version: v1, kind: DeleteOptions}
  - {group: batch, version: v1beta1, kind: DeleteOptions}
  - {group: certificates.k8s.io, version: v1, kind: DeleteOptions}
  - {group: certificates.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: certificates.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: coordination.k8s.io, version: v1, kind: DeleteOptions}
  - {group: coordination.k8s.io, version: v1alpha2, kind: DeleteOptions}
  - {group: coordination.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: discovery.k8s.io, version: v1, kind: DeleteOptions}
  - {group: discovery.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: events.k8s.io, version: v1, kind: DeleteOptions}
  - {group: events.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: extensions, version: v1beta1, kind: DeleteOptions}
  - {group: flowcontrol.apiserver.k8s.io, version: v1, kind: DeleteOptions}
  - {group: flowcontrol.apiserver.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: flowcontrol.apiserver.k8s.io, version: v1beta2, kind: DeleteOptions}
  - {group: flowcontrol.apiserver.k8s.io, version: v1beta3, kind: DeleteOptions}
  - {group: imagepolicy.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: internal.apiserver.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: lifecycle.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: networking.k8s.io, version: v1, kind: DeleteOptions}
  - {group: networking.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: node.k8s.io, version: v1, kind: DeleteOptions}
  - {group: node.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: node.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: policy, version: v1, kind: DeleteOptions}
  - {group: policy, version: v1beta1, kind: DeleteOptions}
  - {group: rbac.authorization.k8s.io, version: v1, kind: DeleteOptions}
  - {group: rbac.authorization.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: rbac.authorization.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: resource.k8s.io, version: v1, kind: DeleteOptions}
  - {group: resource.k8s.io, version: v1alpha3, kind: DeleteOptions}
  - {group: resource.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: resource.k8s.io, version: v1beta2, kind: DeleteOptions}
  - {group: scheduling.k8s.io, version: v1, kind: DeleteOptions}
  - {group: scheduling.k8s.io, version: v1alpha3, kind: DeleteOptions}
  - {group: scheduling.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: storage.k8s.io, version: v1, kind: DeleteOptions}
  - {group: storage.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: storage.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: storagemigration.k8s.io, version: v1, kind: DeleteOptions}
  - {group: storagemigration.k8s.io, version: v1beta1, kind: DeleteOptions}
  description: DeleteOptions are options that may be provided when an API object is deleted.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: dryRun
    type: '[]string'
    description: |-
      Tries the request without storing its changes.

      The only value is `["All"]`. The server runs admission and validation, and responds as it would to a real request, so you need the same permissions.

      Warning: a request with this body ignores the query parameter `dryRun`. Without this field, it really deletes the object.
    list_type: atomic
  - name: gracePeriodSeconds
    type: integer(int64)
    description: |-
      How many seconds the object gets to shut down before it is deleted.

      The value is a non-negative integer, and `0` forces immediate deletion. Without this field, a pod gets its `spec.terminationGracePeriodSeconds`. Kinds that have nothing to shut down, such as those of storage and flow control, ignore it.

      Even `0` does not skip finalizers: the object stays until its `metadata.finalizers` is empty.
  - name: ignoreStoreReadErrorWithClusterBreakingPotential
    type: boolean
    description: |-
      If `true`, the resource is deleted unsafely when normal deletion fails with a corrupt object error. The resource is corrupt if it cannot be retrieved successfully from the underlying storage for one of these reasons:

      - Its data cannot be transformed, for example because decryption fails.
      - It cannot be decoded into an object.

      Unsafe deletion does not remove a readable object that is waiting for a finalizer. It needs the RBAC verb `unsafe-delete-ignore-read-errors` as well as `delete`. The server refuses this option in a DELETE request to a collection.

      Note: unsafe deletion ignores the constraints of finalizers, does not check preconditions, and removes the object from storage.

      WARNING: the cluster may break if the workload that is associated with the unsafely deleted resource relies on the normal deletion flow. Do not use this option unless you REALLY know what you are doing.

      Defaults to `false`; to enable it, the user must opt in.
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: orphanDependents
    type: boolean
    description: |-
      Whether dependent objects are orphaned. If `true`, the `orphan` finalizer is added to the list of finalizers of the object. If `false`, it is removed from that list.

      Replace `true` with `propagationPolicy: Orphan`, and `false` with `propagationPolicy: Background`.

      Only one of `orphanDependents` and `propagationPolicy` may be set.

      Deprecated: since version 1.7, use `propagationPolicy` instead.
  - name: preconditions
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions
    description: |-
      The conditions that must be met before the deletion is carried out. If they cannot be met, the server returns the status 409 Conflict.
  - name: propagationPolicy
    type: string
    description: |-
      Whether the deletion cascades to the dependents, which are the objects that refer to this one in `metadata.ownerReferences`.

      Valid values:

      - `Orphan`: the dependents are kept, and lose this owner.
      - `Background`: the object is deleted first, and the garbage collector deletes the dependents afterwards.
      - `Foreground`: the dependents are deleted first. The object stays, with the finalizer `foregroundDeletion`, until those with `blockOwnerDeletion` are gone.

      Without this field, an `orphan` or `foregroundDeletion` finalizer on the object decides. Otherwise most kinds use `Background`, but a `Job` uses `Orphan` and leaves its pods behind.

      The response does not wait for the deletion, even with `Foreground`. To know when the object is gone, watch for its `DELETED` event.

      Only one of `orphanDependents` and `propagationPolicy` may be set.
