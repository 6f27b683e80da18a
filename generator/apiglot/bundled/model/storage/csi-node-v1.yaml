group: storage.k8s.io
version: v1
kind: CSINode
plural: csinodes
scope: Cluster
source: kubernetes
go_import: k8s.io/api/storage/v1
definitions:
- name: io.k8s.api.storage.v1.CSINode
  kinds:
  - {group: storage.k8s.io, version: v1, kind: CSINode}
  description: |-
    A CSINode holds information about all CSI drivers that are installed on a node.

    It is not necessary for CSI drivers to create the CSINode object directly. If a driver uses the sidecar container node-driver-registrar, the kubelet automatically fills in the CSINode object for the CSI driver. This is part of the registration of kubelet plugins.

    A CSINode has the same name as its node. A missing object means one of two things: no CSI drivers are available on the node, or the kubelet has an older version that does not create this object.

    A CSINode has an OwnerReference to the corresponding Node object.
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

      `metadata.name` must be the name of the Kubernetes node.
  - name: spec
    type: io.k8s.api.storage.v1.CSINodeSpec
    required: true
    description: The specification of the CSINode.
- name: io.k8s.api.storage.v1.CSINodeSpec
  description: Information about the specification of each CSI driver that is installed on a node.
  fields:
  - name: drivers
    type: '[]io.k8s.api.storage.v1.CSINodeDriver'
    required: true
    description: |-
      Information about all CSI drivers that exist on a node. The list can become empty if all drivers in it are uninstalled.
    list_type: map
    list_map_keys: [name]
    patch_strategy: merge
    patch_merge_key: name
- name: io.k8s.api.storage.v1.CSINodeDriver
  description: Information about the specification of a single CSI driver that is installed on a node.
  fields:
  - name: allocatable
    type: io.k8s.api.storage.v1.VolumeNodeResources
    description: |-
      The volume resources that a node has available for scheduling.

      This field is beta.
  - name: name
    type: string
    required: true
    description: |-
      The name of the CSI driver to which this object refers. It MUST be the name that the driver returns from the CSI call `GetPluginName()`.
  - name: nodeID
    type: string
    required: true
    description: |-
      The driver's own ID for this node. A storage system may name nodes differently from Kubernetes, so Kubernetes can use this ID in its requests. For example, if the storage system knows `node1` as `nodeA`, a request to attach a volume there names `nodeA`.
  - name: topologyKeys
    type: '[]string'
    description: |-
      The topology keys that the driver supports. During its initialization on a cluster, a driver provides the topology keys that it understands (for example `company.com/zone` and `company.com/region`). During its initialization on a node, the driver provides the same topology keys together with values. The kubelet exposes these keys as labels on its own Node object. For topology-aware provisioning, Kubernetes can use this list: it shows which labels should be retrieved from the Node object and passed back to the driver. Different nodes can use different topology keys. The list can be empty if the driver does not support topology.
    list_type: atomic
- name: io.k8s.api.storage.v1.VolumeNodeResources
  description: A set of resource limits that apply to the scheduling of volumes.
  fields:
  - name: count
    type: integer(int32)
    description: |-
      How many distinct volumes of this CSI driver the node can use at most. Each volume counts once, even if it is both attached and mounted, or shared by several pods on the node. If the field is not set, there is no limit.
- name: io.k8s.api.storage.v1.CSINodeList
  kinds:
  - {group: storage.k8s.io, version: v1, kind: CSINodeList}
  description: A list of CSINode objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]io.k8s.api.storage.v1.CSINode'
    required: true
    description: The CSINode objects in the list.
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
- id: deleteStorageV1CollectionCSINode
  action: deletecollection
  method: DELETE
  path: /apis/storage.k8s.io/v1/csinodes
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: Delete a collection of CSINode objects.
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
- id: listStorageV1CSINode
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/csinodes
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: List or watch CSINode objects.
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
    type: io.k8s.api.storage.v1.CSINodeList
  - code: '401'
    description: Unauthorized
- id: createStorageV1CSINode
  action: post
  method: POST
  path: /apis/storage.k8s.io/v1/csinodes
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: Create a CSINode.
  body:
    type: io.k8s.api.storage.v1.CSINode
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSINode
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSINode
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.CSINode
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1CSINode
  action: delete
  method: DELETE
  path: /apis/storage.k8s.io/v1/csinodes/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: Delete a CSINode.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - name.CSINode
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSINode
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.CSINode
  - code: '401'
    description: Unauthorized
- id: readStorageV1CSINode
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/csinodes/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: Read a CSINode.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.CSINode, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSINode
  - code: '401'
    description: Unauthorized
- id: patchStorageV1CSINode
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/csinodes/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: Update parts of a CSINode.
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
  parameters: [name.CSINode, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSINode
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSINode
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1CSINode
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/csinodes/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: Replace a CSINode.
  body:
    type: io.k8s.api.storage.v1.CSINode
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.CSINode, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSINode
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSINode
  - code: '401'
    description: Unauthorized
- id: watchStorageV1CSINodeList
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/csinodes
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: |-
    Watch the individual changes to a list of CSINode objects.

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
- id: watchStorageV1CSINode
  action: watch
  method: GET
  path: /apis/storage.k8s.io/v1/watch/csinodes/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSINode}
  description: |-
    Watch the changes to a CSINode.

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
  - name.CSINode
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
