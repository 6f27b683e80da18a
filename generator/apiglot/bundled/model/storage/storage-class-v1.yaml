group: storage.k8s.io
version: v1
kind: StorageClass
plural: storageclasses
scope: Cluster
source: kubernetes
go_import: k8s.io/api/storage/v1
definitions:
- name: io.k8s.api.storage.v1.StorageClass
  kinds:
  - {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: |-
    A StorageClass describes the parameters of a class of storage from which PersistentVolumes can be provisioned dynamically.

    StorageClass objects are not namespaced. The name under which etcd stores a storage class is in `metadata.name`.
  fields:
  - name: allowVolumeExpansion
    type: boolean
    description: Whether the storage class allows volumes to be expanded.
  - name: allowedTopologies
    type: '[]io.k8s.api.core.v1.TopologySelectorTerm'
    description: |-
      Restricts the node topologies in which volumes can be provisioned dynamically. Each volume plugin defines which topology specifications it supports. If the list of TopologySelectorTerms is empty, the topology is not restricted.

      Only servers on which the `VolumeScheduling` feature is enabled honor this field.
    list_type: atomic
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
    description: |-
      Standard metadata of the object.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: mountOptions
    type: '[]string'
    description: |-
      The `mountOptions` of PersistentVolumes that are provisioned dynamically with this storage class, for example `["ro", "soft"]`. The options are not validated: if one of them is invalid, the mount of the PVs fails.
    list_type: atomic
  - name: parameters
    type: map[string]string
    description: The parameters for the provisioner that creates the volumes of this storage class.
  - name: provisioner
    type: string
    required: true
    description: The type of the provisioner.
  - name: reclaimPolicy
    type: string
    description: |-
      The `reclaimPolicy` of PersistentVolumes that are provisioned dynamically with this storage class.

      Defaults to `Delete`.

      Possible enum values:
       - `"Delete"` When the volume is released from its claim, it is deleted from Kubernetes. The volume plugin must support deletion.
       - `"Retain"` The volume stays in its current phase (`Released`) so that the administrator can reclaim it manually. This is the default policy of a PersistentVolume that is created manually.
    enum: [Delete, Retain]
  - name: volumeBindingMode
    type: string
    description: |-
      How PersistentVolumeClaims should be provisioned and bound. If the field is unset, `Immediate` is used.

      Only servers on which the `VolumeScheduling` feature is enabled honor this field.

      Possible enum values:
       - `"Immediate"` PersistentVolumeClaims should be provisioned and bound immediately. This is the default mode.
       - `"WaitForFirstConsumer"` PersistentVolumeClaims should be provisioned and bound only after the first pod that references the PersistentVolumeClaim is created. Provisioning and binding of the volume take place during pod scheduling.
    enum: [Immediate, WaitForFirstConsumer]
- name: io.k8s.api.core.v1.TopologySelectorTerm
  description: |-
    A topology selector term stands for the result of label queries. If the term is null or empty, it matches no objects. The requirements of a term are combined with AND. The term provides a subset of the functionality of a NodeSelectorTerm.

    This is an alpha feature, which may change in the future.
  map_type: atomic
  fields:
  - name: matchLabelExpressions
    type: '[]io.k8s.api.core.v1.TopologySelectorLabelRequirement'
    description: The topology selector requirements, each for one label.
    list_type: atomic
- name: io.k8s.api.core.v1.TopologySelectorLabelRequirement
  description: |-
    A topology selector requirement is a selector for a given label.

    This is an alpha feature, which may change in the future.
  fields:
  - name: key
    type: string
    required: true
    description: The label key to which the selector applies.
  - name: values
    type: '[]string'
    required: true
    description: |-
      An array of strings. One of them must match the label that is to be selected. The entries of the array are combined with OR.
    list_type: atomic
- name: io.k8s.api.storage.v1.StorageClassList
  kinds:
  - {group: storage.k8s.io, version: v1, kind: StorageClassList}
  description: A list of StorageClass objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]io.k8s.api.storage.v1.StorageClass'
    required: true
    description: The StorageClass objects in the list.
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta
    description: |-
      Standard metadata of the list.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
operations:
- id: deleteStorageV1CollectionStorageClass
  action: deletecollection
  method: DELETE
  path: /apis/storage.k8s.io/v1/storageclasses
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: Delete a collection of StorageClass objects.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - pretty
  - continue
  - dryRun
  - fieldSelector
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - labelSelector
  - limit
  - orphanDependents
  - propagationPolicy
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  responses:
  - code: '200'
    description: OK
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  - code: '401'
    description: Unauthorized
- id: listStorageV1StorageClass
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/storageclasses
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: List or watch StorageClass objects.
  produces:
  - application/cbor
  - application/cbor-seq
  - application/json
  - application/json;stream=watch
  - application/vnd.kubernetes.protobuf
  - application/vnd.kubernetes.protobuf;stream=watch
  - application/yaml
  parameters:
  - pretty
  - allowWatchBookmarks
  - continue
  - fieldSelector
  - labelSelector
  - limit
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  - watch
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.StorageClassList
  - code: '401'
    description: Unauthorized
- id: createStorageV1StorageClass
  action: post
  method: POST
  path: /apis/storage.k8s.io/v1/storageclasses
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: Create a StorageClass.
  body:
    type: io.k8s.api.storage.v1.StorageClass
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.StorageClass
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.StorageClass
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.StorageClass
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1StorageClass
  action: delete
  method: DELETE
  path: /apis/storage.k8s.io/v1/storageclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: Delete a StorageClass.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - name.StorageClass
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.StorageClass
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.StorageClass
  - code: '401'
    description: Unauthorized
- id: readStorageV1StorageClass
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/storageclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: Read a StorageClass.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.StorageClass, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.StorageClass
  - code: '401'
    description: Unauthorized
- id: patchStorageV1StorageClass
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/storageclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: Update parts of a StorageClass.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
    required: true
  consumes:
  - application/apply-patch+cbor
  - application/apply-patch+yaml
  - application/json-patch+json
  - application/merge-patch+json
  - application/strategic-merge-patch+json
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.StorageClass, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.StorageClass
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.StorageClass
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1StorageClass
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/storageclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: Replace a StorageClass.
  body:
    type: io.k8s.api.storage.v1.StorageClass
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.StorageClass, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.StorageClass
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.StorageClass
  - code: '401'
    description: Unauthorized
- id: watchStorageV1StorageClassList
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/storageclasses
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: |-
    Watch the individual changes to a list of StorageClass objects.

    Deprecated: use a list operation with the `watch` parameter instead.
  produces:
  - application/cbor
  - application/cbor-seq
  - application/json
  - application/json;stream=watch
  - application/vnd.kubernetes.protobuf
  - application/vnd.kubernetes.protobuf;stream=watch
  - application/yaml
  parameters:
  - allowWatchBookmarks
  - continue
  - fieldSelector
  - labelSelector
  - limit
  - pretty
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  - watch
  responses:
  - code: '200'
    description: OK
    type: io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent
  - code: '401'
    description: Unauthorized
- id: watchStorageV1StorageClass
  action: watch
  method: GET
  path: /apis/storage.k8s.io/v1/watch/storageclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: StorageClass}
  description: |-
    Watch the changes to a StorageClass.

    Deprecated: use a list operation with the `watch` parameter instead. Select the single object with the `fieldSelector` parameter.
  produces:
  - application/cbor
  - application/cbor-seq
  - application/json
  - application/json;stream=watch
  - application/vnd.kubernetes.protobuf
  - application/vnd.kubernetes.protobuf;stream=watch
  - application/yaml
  parameters:
  - name.StorageClass
  - allowWatchBookmarks
  - continue
  - fieldSelector
  - labelSelector
  - limit
  - pretty
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  - watch
  responses:
  - code: '200'
    description: OK
    type: io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent
  - code: '401'
    description: Unauthorized
