# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
  description: |-
    ObjectMeta is the metadata that all persisted resources must have. Persisted resources include all objects that users must create.
  fields:
  - name: annotations
    type: map[string]string
    description: |-
      An unstructured map of keys and values that is stored with the resource. External tools may set it to store and retrieve arbitrary metadata. Annotations cannot be queried. They should be preserved when objects are modified.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations
  - name: creationTimestamp
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Time
    description: |-
      The server time at which this object was created, in RFC 3339 form and in UTC. Across separate operations, it is not guaranteed that timestamps are set in happens-before order. Clients may not set this value. For lists, it is null.

      Set by the system. Read-only.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: deletionGracePeriodSeconds
    type: integer(int64)
    description: |-
      The number of seconds in which this object may terminate gracefully before it is removed from the system. It is set only if `deletionTimestamp` is also set. The value may only be shortened.

      Read-only.
  - name: deletionTimestamp
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Time
    description: |-
      The date and time when this resource will be deleted, in RFC 3339 form. The server sets this field when a user requests a graceful deletion; a client cannot set it directly. If the field is not set, no graceful deletion has been requested for the object.

      After this time, and once the `finalizers` list is empty, the resource is expected to be deleted: resource lists no longer show it, and it cannot be reached by name. While `finalizers` contains items, deletion is blocked. Once the value is set, it may not be unset or moved further into the future. It may, however, be moved to an earlier time, and the resource may be deleted before this time.

      As an example, a user may request the deletion of a pod in 30 seconds. The kubelet then sends the containers of the pod a graceful termination signal. After those 30 seconds, the kubelet sends the containers a hard termination signal (SIGKILL). After cleanup, it removes the pod from the API. If the network is partitioned, this object may still exist after this time, until an administrator or an automated process can determine that the resource is fully terminated.

      Set by the system on a request for graceful deletion. Read-only.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: finalizers
    type: '[]string'
    description: |-
      Cleanup tasks that hold back the deletion of this object: the server keeps it in storage until this list is empty. Each entry names a component, which removes the entry when its work is done. Once `deletionTimestamp` is set, entries can be removed but not added.

      Finalizers can be processed and removed in any order. The order is NOT enforced, because enforcing it would introduce a significant risk that finalizers get stuck. The field is shared: any actor with permission can change the order. If the list were processed in order, the component for the first finalizer might wait for a signal (a field value, an external system or another signal) that the component for a later finalizer produces. The result would be a deadlock. If the order is not enforced, finalizers can agree on an order among themselves, and changes of the order in the list do not harm them.
    list_type: set
    patch_strategy: merge
  - name: generateName
    type: string
    description: |-
      An optional prefix that the server uses to generate a unique name, ONLY IF `name` has not been provided. If this prefix is used, the client gets back a name that differs from the one it passed. The server also combines the value with a unique suffix. The validation rules are the same as for `name`. The value may be shortened by the length of the suffix that is needed to make it unique on the server.

      If the generated name already exists, the server returns a 409 error.

      This field is not applied if `name` is specified.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency
  - name: generation
    type: integer(int64)
    description: |-
      A sequence number that stands for a specific generation of the desired state.

      Set by the system. Read-only.
  - name: labels
    type: map[string]string
    description: |-
      A map of string keys and values with which objects can be organized and categorized (scoped and selected). Selectors of replication controllers and services may match the labels.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels
  - name: managedFields
    type: '[]io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry'
    description: |-
      The sets of fields that workflows manage: one entry for each workflow ID and version. The list serves mostly internal purposes; users typically do not need to set or understand it. A workflow can be the name of a user, the name of a controller, or the name of a particular apply path such as `ci-cd`. The set of fields always has the version that the workflow used when it modified the object.
    list_type: atomic
  - name: name
    type: string
    description: |-
      The name of the object, which must be unique within a namespace. It is required when a resource is created. Some resources may, however, let a client request that a suitable name be generated automatically. The main purposes of the name are idempotent creation and the definition of configuration.

      This field is immutable.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names
  - name: namespace
    type: string
    description: |-
      The space in which each name must be unique. The empty value is equivalent to the namespace `default`; the canonical form is `default`. Not all objects have to be scoped to a namespace; for objects that are not, this field is empty.

      The value has at most 63 characters: lowercase letters, digits and hyphens, with a letter or digit at each end.

      This field is immutable.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces
  - name: ownerReferences
    type: '[]io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference'
    description: |-
      The objects on which this object depends. If ALL of them have been deleted, this object is garbage collected. If a controller manages this object, one entry of the list points to that controller, with its `controller` field set to `true`. An object cannot have more than one managing controller.
    list_type: map
    list_map_keys: [uid]
    patch_strategy: merge
    patch_merge_key: uid
  - name: resourceVersion
    type: string
    description: |-
      An opaque value that stands for the internal version of this object. Clients can use it to determine when objects have changed. It may be used for optimistic concurrency, for change detection, and for the watch operation on one or more resources. The value may be valid only for a particular resource or a particular set of resources.

      Clients must treat the value as opaque and pass it back to the server unmodified.

      Set by the system. Read-only.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency
  - name: selfLink
    type: string
    description: |-
      A legacy read-only field.

      Deprecated: the system no longer sets this field.
  - name: uid
    type: string
    description: |-
      The value that identifies this object uniquely in time and space. Typically, the server generates it when a resource is created successfully. PUT operations are not allowed to change it.

      Set by the system. Read-only.

      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids
