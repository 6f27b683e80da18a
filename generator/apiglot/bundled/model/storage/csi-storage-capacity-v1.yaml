group: storage.k8s.io
version: v1
kind: CSIStorageCapacity
plural: csistoragecapacities
scope: Namespaced
source: kubernetes
go_import: k8s.io/api/storage/v1
definitions:
- name: io.k8s.api.storage.v1.CSIStorageCapacity
  kinds:
  - {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: |-
    A CSIStorageCapacity stores the result of a single CSI `GetCapacity` call. A CSIStorageCapacity describes, for a given StorageClass, the capacity that is available in a particular topology segment. This information can be used to decide where new PersistentVolumes are instantiated.

    For example, such objects can express the following:

    - In `topology.kubernetes.io/zone=us-east1`, the StorageClass `standard` has `1234 GiB` available.
    - On `kubernetes.io/hostname=knode-abc123`, the StorageClass `localssd` has `10 GiB` available.

    Each of these three cases implies that a certain combination has no capacity available:

    - No object with a suitable topology and storage class name exists.
    - Such an object exists, but its capacity is unset.
    - Such an object exists, but its capacity is zero.

    The producer of these objects decides which approach is more suitable.

    The kube-scheduler uses these objects if a CSI driver opts in to capacity-aware scheduling with `CSIDriverSpec.storageCapacity`. To filter out unsuitable nodes, the scheduler compares `maximumVolumeSize` with the requested size of pending volumes. If `maximumVolumeSize` is unset, the scheduler compares with `capacity` instead, which is less precise. If `capacity` is unset too, the scheduler assumes insufficient capacity and tries some other node.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: capacity
    type: io.k8s.apimachinery.pkg.api.resource.Quantity
    description: |-
      The value that the CSI driver reported in its GetCapacityResponse to a GetCapacityRequest. The topology and the parameters of that request match `nodeTopology` and `storageClassName`.

      The current meaning (CSI specification 1.2) is: the capacity, in bytes, that is available in the storage from which volumes can be provisioned. If the field is not set, this information is currently not available.
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: maximumVolumeSize
    type: io.k8s.apimachinery.pkg.api.resource.Quantity
    description: |-
      The value that the CSI driver reported in its GetCapacityResponse to a GetCapacityRequest. The topology and the parameters of that request match `nodeTopology` and `storageClassName`.

      Since CSI specification 1.4.0, the meaning is: the largest size that may be used in the field `CreateVolumeRequest.capacity_range.required_bytes` when a volume is created with the same parameters as in GetCapacityRequest. In the Kubernetes API, the corresponding value is `spec.resources.requests.storage` of a PersistentVolumeClaim.
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
    description: |-
      Standard metadata of the object.

      The name carries no particular meaning, but it must be a DNS subdomain (dots are allowed, up to 253 characters). To rule out conflicts with other CSI drivers on the cluster, one of these is recommended: `csisc-<uuid>`, a name that is generated, or one in reverse-domain notation that ends with the driver's unique name.

      CSIStorageCapacity objects are namespaced.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: nodeTopology
    type: io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector
    description: |-
      Defines the nodes that have access to the storage for which the capacity was reported. If the field is not set, no node in the cluster can access the storage. If it is empty, all nodes can access the storage.

      This field is immutable.
  - name: storageClassName
    type: string
    required: true
    description: |-
      The name of the StorageClass to which the reported capacity applies. The requirements are those for the name of a StorageClass object: it must be a DNS subdomain and must not be empty. Once that StorageClass object is gone, the CSIStorageCapacity object is obsolete, and its creator should remove it.

      This field is immutable.
- name: io.k8s.api.storage.v1.CSIStorageCapacityList
  kinds:
  - {group: storage.k8s.io, version: v1, kind: CSIStorageCapacityList}
  description: A list of CSIStorageCapacity objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]io.k8s.api.storage.v1.CSIStorageCapacity'
    required: true
    description: The CSIStorageCapacity objects in the list.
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
- id: listStorageV1CSIStorageCapacityForAllNamespaces
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/csistoragecapacities
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: List or watch the CSIStorageCapacity objects of all namespaces.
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
    type: io.k8s.api.storage.v1.CSIStorageCapacityList
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1CollectionNamespacedCSIStorageCapacity
  action: deletecollection
  method: DELETE
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: Delete a collection of CSIStorageCapacity objects.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - namespace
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
- id: listStorageV1NamespacedCSIStorageCapacity
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: List or watch the CSIStorageCapacity objects of a namespace.
  produces:
  - application/cbor
  - application/cbor-seq
  - application/json
  - application/json;stream=watch
  - application/vnd.kubernetes.protobuf
  - application/vnd.kubernetes.protobuf;stream=watch
  - application/yaml
  parameters:
  - namespace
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
    type: io.k8s.api.storage.v1.CSIStorageCapacityList
  - code: '401'
    description: Unauthorized
- id: createStorageV1NamespacedCSIStorageCapacity
  action: post
  method: POST
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: Create a CSIStorageCapacity.
  body:
    type: io.k8s.api.storage.v1.CSIStorageCapacity
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1NamespacedCSIStorageCapacity
  action: delete
  method: DELETE
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: Delete a CSIStorageCapacity.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - name.CSIStorageCapacity
  - namespace
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  - code: '202'
    description: Accepted
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  - code: '401'
    description: Unauthorized
- id: readStorageV1NamespacedCSIStorageCapacity
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: Read a CSIStorageCapacity.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.CSIStorageCapacity, namespace, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '401'
    description: Unauthorized
- id: patchStorageV1NamespacedCSIStorageCapacity
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: Update parts of a CSIStorageCapacity.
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
  parameters: [name.CSIStorageCapacity, namespace, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1NamespacedCSIStorageCapacity
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/namespaces/{namespace}/csistoragecapacities/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: Replace a CSIStorageCapacity.
  body:
    type: io.k8s.api.storage.v1.CSIStorageCapacity
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.CSIStorageCapacity, namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSIStorageCapacity
  - code: '401'
    description: Unauthorized
- id: watchStorageV1CSIStorageCapacityListForAllNamespaces
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/csistoragecapacities
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: |-
    Watch the individual changes to the CSIStorageCapacity objects of all namespaces.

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
- id: watchStorageV1NamespacedCSIStorageCapacityList
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/namespaces/{namespace}/csistoragecapacities
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: |-
    Watch the individual changes to the CSIStorageCapacity objects of a namespace.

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
  - namespace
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
- id: watchStorageV1NamespacedCSIStorageCapacity
  action: watch
  method: GET
  path: /apis/storage.k8s.io/v1/watch/namespaces/{namespace}/csistoragecapacities/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIStorageCapacity}
  description: |-
    Watch the changes to a CSIStorageCapacity.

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
  - name.CSIStorageCapacity
  - namespace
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
