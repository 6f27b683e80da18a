group: storage.k8s.io
version: v1
kind: VolumeAttachment
plural: volumeattachments
scope: Cluster
source: kubernetes
go_import: k8s.io/api/storage/v1
status_subresource: true
definitions:
- name: io.k8s.api.storage.v1.VolumeAttachment
  kinds:
  - {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: |-
    A VolumeAttachment captures the intent to attach the specified volume to the specified node, or to detach it from that node.

    VolumeAttachment objects are not namespaced.
  fields:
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
  - name: spec
    type: io.k8s.api.storage.v1.VolumeAttachmentSpec
    required: true
    description: |-
      The specification of the desired behavior when the volume is attached or detached.

      Set by the system.
  - name: status
    type: io.k8s.api.storage.v1.VolumeAttachmentStatus
    description: |-
      The status of the VolumeAttachment request. Set by the entity that completes the attach or detach operation, that is, by the external-attacher.
- name: io.k8s.api.storage.v1.VolumeAttachmentSpec
  description: The specification of a VolumeAttachment request.
  fields:
  - name: attacher
    type: string
    required: true
    description: |-
      Which volume driver MUST carry out this request. Use the name that its `GetPluginName()` call reports.
  - name: nodeName
    type: string
    required: true
    description: The node to which the volume should be attached.
  - name: source
    type: io.k8s.api.storage.v1.VolumeAttachmentSource
    required: true
    description: The volume that should be attached.
- name: io.k8s.api.storage.v1.VolumeAttachmentStatus
  description: The status of a VolumeAttachment request.
  fields:
  - name: attachError
    type: io.k8s.api.storage.v1.VolumeError
    description: |-
      The last error that occurred during the attach operation, if any.

      This field must be set only by the entity that completes the attach operation, that is, by the external-attacher.
  - name: attached
    type: boolean
    required: true
    description: |-
      Whether the volume has been attached successfully.

      This field must be set only by the entity that completes the attach operation, that is, by the external-attacher.
  - name: attachmentMetadata
    type: map[string]string
    description: |-
      The information, if any, that the attach operation returned on success. It must be passed into the subsequent calls of `WaitForAttach` or `Mount`.

      This field must be set only by the entity that completes the attach operation, that is, by the external-attacher.
  - name: detachError
    type: io.k8s.api.storage.v1.VolumeError
    description: |-
      The last error that occurred during the detach operation, if any.

      This field must be set only by the entity that completes the detach operation, that is, by the external-attacher.
- name: io.k8s.api.storage.v1.VolumeAttachmentSource
  description: |-
    A volume that should be attached. At present, only PersistentVolumes can be attached with the external-attacher. Inline volumes in pods may also be allowed in the future. Exactly one of `inlineVolumeSpec` and `persistentVolumeName` must be set.
  fields:
  - name: inlineVolumeSpec
    type: io.k8s.api.core.v1.PersistentVolumeSpec
    description: |-
      All the information that is needed to attach a PersistentVolume that the inline VolumeSource of a pod defines. It consists of the fields of this VolumeSource, translated to a PersistentVolumeSpec. The field is populated only for the `CSIMigration` feature.

      This field is beta.

      Only servers on which the `CSIMigration` feature is enabled honor this field.
  - name: persistentVolumeName
    type: string
    description: The name of the PersistentVolume to attach.
- name: io.k8s.api.storage.v1.VolumeError
  description: An error that occurred during a volume operation.
  fields:
  - name: errorCode
    type: integer(int32)
    description: |-
      A numeric gRPC code that represents the error that occurred during an attach or detach operation.

      This field requires the `MutableCSINodeAllocatableCount` feature gate: it can be set only if the gate is enabled.
  - name: message
    type: string
    description: |-
      The error that occurred during an attach or detach operation. The string may be logged. For this reason, it should not contain sensitive information.
  - name: time
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Time
    description: The time at which the error occurred.
- name: io.k8s.api.storage.v1.VolumeAttachmentList
  kinds:
  - {group: storage.k8s.io, version: v1, kind: VolumeAttachmentList}
  description: A list of VolumeAttachment objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]io.k8s.api.storage.v1.VolumeAttachment'
    required: true
    description: The VolumeAttachment objects in the list.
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
- id: deleteStorageV1CollectionVolumeAttachment
  action: deletecollection
  method: DELETE
  path: /apis/storage.k8s.io/v1/volumeattachments
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Delete a collection of VolumeAttachment objects.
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
- id: listStorageV1VolumeAttachment
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/volumeattachments
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: List or watch VolumeAttachment objects.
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
    type: io.k8s.api.storage.v1.VolumeAttachmentList
  - code: '401'
    description: Unauthorized
- id: createStorageV1VolumeAttachment
  action: post
  method: POST
  path: /apis/storage.k8s.io/v1/volumeattachments
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Create a VolumeAttachment.
  body:
    type: io.k8s.api.storage.v1.VolumeAttachment
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1VolumeAttachment
  action: delete
  method: DELETE
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Delete a VolumeAttachment.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - name.VolumeAttachment
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: readStorageV1VolumeAttachment
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Read a VolumeAttachment.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.VolumeAttachment, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: patchStorageV1VolumeAttachment
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Update parts of a VolumeAttachment.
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
  parameters: [name.VolumeAttachment, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1VolumeAttachment
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Replace a VolumeAttachment.
  body:
    type: io.k8s.api.storage.v1.VolumeAttachment
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.VolumeAttachment, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: readStorageV1VolumeAttachmentStatus
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}/status
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Read the status of a VolumeAttachment.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.VolumeAttachment, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: patchStorageV1VolumeAttachmentStatus
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}/status
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Update parts of the status of a VolumeAttachment.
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
  parameters: [name.VolumeAttachment, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1VolumeAttachmentStatus
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/volumeattachments/{name}/status
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: Replace the status of a VolumeAttachment.
  body:
    type: io.k8s.api.storage.v1.VolumeAttachment
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.VolumeAttachment, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.VolumeAttachment
  - code: '401'
    description: Unauthorized
- id: watchStorageV1VolumeAttachmentList
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/volumeattachments
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: |-
    Watch the individual changes to a list of VolumeAttachment objects.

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
- id: watchStorageV1VolumeAttachment
  action: watch
  method: GET
  path: /apis/storage.k8s.io/v1/watch/volumeattachments/{name}
  kind: {group: storage.k8s.io, version: v1, kind: VolumeAttachment}
  description: |-
    Watch the changes to a VolumeAttachment.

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
  - name.VolumeAttachment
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
