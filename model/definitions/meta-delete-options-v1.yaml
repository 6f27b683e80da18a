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
  - {group: scheduling.k8s.io, version: v1alpha2, kind: DeleteOptions}
  - {group: scheduling.k8s.io, version: v1beta1, kind: DeleteOptions}
  - {group: storage.k8s.io, version: v1, kind: DeleteOptions}
  - {group: storage.k8s.io, version: v1alpha1, kind: DeleteOptions}
  - {group: storage.k8s.io, version: v1beta1, kind: DeleteOptions}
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
      If present, modifications are not persisted. An invalid or unrecognized value results in an error response, and the request is not processed further.

      Valid values:

      - `All`: all stages of the dry run are processed.
    list_type: atomic
  - name: gracePeriodSeconds
    type: integer(int64)
    description: |-
      The number of seconds after which the object should be deleted. The value must be a non-negative integer. The value 0 means that the object is deleted immediately. If no value is specified, the default grace period applies: that of the object if it has one, otherwise that of its type.
  - name: ignoreStoreReadErrorWithClusterBreakingPotential
    type: boolean
    description: |-
      If `true`, the resource is deleted unsafely when normal deletion fails with a corrupt object error. The resource is corrupt if it cannot be retrieved successfully from the underlying storage for one of these reasons:

      - Its data cannot be transformed, for example because decryption fails.
      - It cannot be decoded into an object.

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

      Only one of `orphanDependents` and `propagationPolicy` may be set.

      Deprecated: since version 1.7, use `propagationPolicy` instead.
  - name: preconditions
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions
    description: |-
      The conditions that must be met before the deletion is carried out. If they cannot be met, the server returns the status 409 Conflict.
  - name: propagationPolicy
    type: string
    description: |-
      Whether and how garbage collection is performed. The default policy depends on the finalizers that are already set in `metadata.finalizers` and on the default policy for the resource.

      Only one of `orphanDependents` and `propagationPolicy` may be set.

      Valid values:

      - `Orphan`: the dependents are orphaned.
      - `Background`: the garbage collector deletes the dependents in the background.
      - `Foreground`: the deletion cascades; all dependents are deleted in the foreground.
