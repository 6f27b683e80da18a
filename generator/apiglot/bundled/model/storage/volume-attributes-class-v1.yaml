group: storage.k8s.io
version: v1
kind: VolumeAttributesClass
plural: volumeattributesclasses
scope: Cluster
source: kubernetes
go_import: k8s.io/api/storage/v1
definitions:
- name: io.k8s.api.storage.v1.VolumeAttributesClass
  kinds:
  - {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: |-
    A VolumeAttributesClass specifies mutable volume attributes that the CSI driver defines. The class can be specified when PersistentVolumeClaims are provisioned dynamically. After provisioning, it can be changed in the PersistentVolumeClaim spec.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: driverName
    type: string
    required: true
    description: |-
      The name of the CSI driver.

      This field is immutable.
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
  - name: parameters
    type: map[string]string
    description: |-
      The volume attributes that the CSI driver defines. Their values are opaque to Kubernetes, which passes them directly to the CSI driver. The storage provider behind the driver supports changes of these attributes for a volume that exists already. However, the `parameters` field itself cannot be changed. To start an update of a volume, a new VolumeAttributesClass with new parameters should be created. The PersistentVolumeClaim should then be updated so that it references the new VolumeAttributesClass.

      The field is required and must hold at least one key/value pair. Keys cannot be empty. There can be at most 512 parameters, with a cumulative size of at most 256K. If invalid parameters are rejected by the CSI driver, the target PersistentVolumeClaim is set to the state `Infeasible` in the `modifyVolumeStatus` field.

      This field is immutable.
- name: io.k8s.api.storage.v1.VolumeAttributesClassList
  kinds:
  - {group: storage.k8s.io, version: v1, kind: VolumeAttributesClassList}
  description: A list of VolumeAttributesClass objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]io.k8s.api.storage.v1.VolumeAttributesClass'
    required: true
    description: The VolumeAttributesClass objects in the list.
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
- id: deleteStorageV1CollectionVolumeAttributesClass
  action: deletecollection
  method: DELETE
  path: /apis/storage.k8s.io/v1/volumeattributesclasses
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: Delete a collection of VolumeAttributesClass objects.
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
- id: listStorageV1VolumeAttributesClass
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/volumeattributesclasses
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: List or watch VolumeAttributesClass objects.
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
    type: io.k8s.api.storage.v1.VolumeAttributesClassList
  - code: '401'
    description: Unauthorized
- id: createStorageV1VolumeAttributesClass
  action: post
  method: POST
  path: /apis/storage.k8s.io/v1/volumeattributesclasses
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: Create a VolumeAttributesClass.
  body:
    type: io.k8s.api.storage.v1.VolumeAttributesClass
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1VolumeAttributesClass
  action: delete
  method: DELETE
  path: /apis/storage.k8s.io/v1/volumeattributesclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: Delete a VolumeAttributesClass.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - name.VolumeAttributesClass
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '401'
    description: Unauthorized
- id: readStorageV1VolumeAttributesClass
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/volumeattributesclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: Read a VolumeAttributesClass.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.VolumeAttributesClass, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '401'
    description: Unauthorized
- id: patchStorageV1VolumeAttributesClass
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/volumeattributesclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: Update parts of a VolumeAttributesClass.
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
  parameters: [name.VolumeAttributesClass, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1VolumeAttributesClass
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/volumeattributesclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: Replace a VolumeAttributesClass.
  body:
    type: io.k8s.api.storage.v1.VolumeAttributesClass
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.VolumeAttributesClass, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttributesClass
  - code: '401'
    description: Unauthorized
- id: watchStorageV1VolumeAttributesClassList
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/volumeattributesclasses
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: |-
    Watch the individual changes to a list of VolumeAttributesClass objects.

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
- id: watchStorageV1VolumeAttributesClass
  action: watch
  method: GET
  path: /apis/storage.k8s.io/v1/watch/volumeattributesclasses/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttributesClass}
  description: |-
    Watch the changes to a VolumeAttributesClass.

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
  - name.VolumeAttributesClass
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
