group: storage.k8s.io
version: v1
kind: CSIDriver
plural: csidrivers
scope: Cluster
source: kubernetes
go_import: k8s.io/api/storage/v1
definitions:
- name: io.k8s.api.storage.v1.CSIDriver
  kinds:
  - {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: |-
    A CSIDriver describes a Container Storage Interface (CSI) volume driver that is deployed on the cluster.

    The attach-detach controller of Kubernetes reads this object to find out whether an attach operation is required. The kubelet reads it to find out whether it has to pass pod information on mount.

    CSIDriver objects are not namespaced.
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

      `metadata.name` is the name of the CSI driver to which this object refers. It MUST be the name that the driver returns from the CSI call `GetPluginName()`. The name must have at most 63 characters. It must begin and end with an alphanumeric character (`[a-z0-9A-Z]`). Dashes (`-`), dots (`.`) and alphanumeric characters are allowed in between.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: spec
    type: io.k8s.api.storage.v1.CSIDriverSpec
    required: true
    description: The specification of the CSI driver.
- name: io.k8s.api.storage.v1.CSIDriverSpec
  description: The specification of a CSIDriver.
  fields:
  - name: attachRequired
    type: boolean
    description: |-
      Whether volumes need an attach operation before they are mounted, as they do with a driver that implements the CSI method `ControllerPublishVolume()`. If so, the attach-detach controller of Kubernetes requests the operation, and mounting waits until the VolumeAttachment reports the volume as attached. The CSI external-attacher carries out the operation with the driver and then records the result in the status of the VolumeAttachment.

      If the value is `false`, the attach operation is skipped. Otherwise the attach operation is called.

      This field is immutable.
  - name: fsGroupPolicy
    type: string
    description: |-
      Whether the underlying volume supports a change of its ownership and permissions before it is mounted.

      In Kubernetes versions before 1.29 this field was immutable. It is mutable now.

      Valid values:

      - `ReadWriteOnceWithFSType`: each volume is examined to determine whether Kubernetes should modify its ownership and permissions. The `fsGroup` is applied only if an fstype is defined and the access mode of the volume contains `ReadWriteOnce`.
      - `File`: Kubernetes changes the ownership and permissions of every file in the volume to match the `fsGroup` that the pod requests, regardless of fstype and access mode.
      - `None`: volumes are mounted without any change of ownership or permissions.

      Further values may be added in the future.

      Defaults to `ReadWriteOnceWithFSType`.
  - name: nodeAllocatableUpdatePeriodSeconds
    type: integer(int64)
    description: |-
      How often, in seconds, the kubelet updates the volume limit of this driver, which is `allocatable.count` in the CSINode object. The kubelet also updates it when a volume cannot be attached because the limit is reached. If the field is not set, neither update takes place. The minimum is 10 seconds.

      Requires the `MutableCSINodeAllocatableCount` feature gate.

      This field is mutable.
  - name: podInfoOnMount
    type: boolean
    description: |-
      If `true`, this CSI volume driver requires additional information about the pod (such as podName and podUID) during mount operations. If `false`, no pod information is passed on mount.

      Defaults to `false`.

      The CSI driver specifies this value in its deployment. If the value is `true`, the kubelet passes the pod information as VolumeContext in the CSI `NodePublishVolume` calls. It is the responsibility of the CSI driver to parse and validate the information that it receives as VolumeContext.

      If `podInfoOnMount` is `true`, the following VolumeContext is passed. This list might grow, but its keys keep their prefix.

      - `csi.storage.k8s.io/pod.name`: the name of the pod, `pod.Name`
      - `csi.storage.k8s.io/pod.namespace`: the namespace of the pod, `pod.Namespace`
      - `csi.storage.k8s.io/pod.uid`: the UID of the pod, `string(pod.UID)`
      - `csi.storage.k8s.io/ephemeral`: the value `"true"` if a CSIVolumeSource defines the volume as an ephemeral inline volume, otherwise `"false"`

      `csi.storage.k8s.io/ephemeral` was introduced in Kubernetes 1.16. It is required only for drivers that support both values of VolumeLifecycleMode, `Persistent` and `Ephemeral`. Other drivers can leave pod information disabled, ignore this field, or do both. Kubernetes 1.15 does not support this field. On such a cluster, a driver can therefore support only one mode. Its deployment determines which one, for example with a command-line parameter of the driver.

      In Kubernetes versions before 1.29 this field was immutable. It is mutable now.
  - name: preventPodSchedulingIfMissing
    type: boolean
    description: |-
      If `true`, the CSI driver asks that no pod be scheduled to a node on which the driver is missing.

      If this option is enabled, the scheduler does not schedule pods to nodes on which the CSI driver is not installed. The same applies to any other component that embeds the default scheduler, such as cluster-autoscaler.

      Some components (such as cluster-autoscaler) embed the scheduler and simulate the placement of pods with scheduler plugins. They MUST take into account which CSI drivers are registered according to the CSINode object. During a scheduling simulation, they must create not only Node objects but also simulated CSINode objects. Otherwise, if `preventPodSchedulingIfMissing` is enabled globally for the CSIDriver object, the scheduler may reject any newly created node because the CSI driver information of the node is missing.

      Requires the `VolumeLimitScaling` feature gate (alpha).

      Defaults to `false`.
    since: '1.36'
  - name: requiresRepublish
    type: boolean
    description: |-
      If `true`, the CSI driver wants `NodePublishVolume` to be called periodically, so that the mounted volume reflects any possible change.

      Defaults to `false`.

      Note: after the initial `NodePublishVolume` call has succeeded, later `NodePublishVolume` calls should update only the contents of the volume. A running container does not see new mount points.
  - name: seLinuxMount
    type: boolean
    description: |-
      Whether the CSI driver supports the mount option `-o context`.

      If `true`, the driver must ensure that all of its volumes can be mounted separately, each with a different `-o context` option. This is typical of storage backends whose volumes are filesystems on block devices or independent shared volumes. Kubernetes calls `NodeStage` and `NodePublish` with the mount option `-o context=xyz` when it mounts a `ReadWriteOncePod` volume for a pod whose SELinux context is set explicitly. In the future, this may be extended to other access modes of volumes. In any case, Kubernetes ensures that the volume is mounted with a single SELinux context only.

      If `false`, the driver receives no special SELinux mount options from Kubernetes. This is typical of volumes that are subdirectories of a larger shared filesystem.

      Defaults to `false`.
  - name: serviceAccountTokenInSecrets
    type: boolean
    description: |-
      With this field, a CSI driver can opt in to receiving service account tokens in the Secrets field of NodePublishVolumeRequest instead of the VolumeContext field. The CSI specification has a dedicated Secrets field for sensitive information such as tokens. That field is the appropriate mechanism for the handling of credentials. The opt-in addresses the security concern that sensitive tokens were logged as part of the volume context.

      If `true`, the kubelet passes the tokens only in the Secrets field, under the key `csi.storage.k8s.io/serviceAccount.tokens`. This requires an update of the CSI driver: it must read the tokens from the Secrets field instead of VolumeContext.

      If `false` or not set, the kubelet passes the tokens in VolumeContext, under the key `csi.storage.k8s.io/serviceAccount.tokens`. This is the existing behavior. It maintains backward compatibility with CSI drivers that already exist.

      The field can be set only if `tokenRequests` is configured. If a CSIDriver spec sets this field without `tokenRequests`, the API server rejects it.

      By default, if the field is unset, tokens are passed in the VolumeContext field.
  - name: storageCapacity
    type: boolean
    description: |-
      If `true`, the CSI volume driver wants pod scheduling to take storage capacity into account. The deployment of the driver reports this capacity: it creates CSIStorageCapacity objects with capacity information.

      The check can be enabled immediately when a driver is deployed. The provisioning of new volumes with late binding then pauses until the deployment of the driver has published a suitable CSIStorageCapacity object.

      As an alternative, the field can be unset or `false` when the driver is deployed. It can then be changed after storage capacity information has been published.

      In Kubernetes versions up to and including 1.22 this field was immutable. It is mutable now.
  - name: tokenRequests
    type: '[]io.k8s.api.storage.v1.TokenRequest'
    description: |-
      The service account tokens that the CSI driver needs for authentication. They are tokens of the pods for which the driver mounts the volume. In the CSI `NodePublishVolume` calls, the kubelet passes the tokens in VolumeContext. The driver should read and verify this VolumeContext:

      ```
      "csi.storage.k8s.io/serviceAccount.tokens": {
        "<audience>": {
          "token": <value of the token>,
          "expirationTimestamp": <time of expiration in RFC3339>,
        },
        ...
      }
      ```

      Note: each TokenRequest should have a different audience, and at most one of the audiences is the empty string. To receive a new token after the expiry of the old one, `requiresRepublish` can be used: it triggers `NodePublishVolume` periodically.
    list_type: atomic
  - name: volumeLifecycleModes
    type: '[]string'
    description: |-
      The kinds of volumes that this CSI volume driver supports. If the list is empty, the default is `Persistent`. The CSI specification defines this usage, and Kubernetes implements it with the usual PVs and PVCs.

      The other mode is `Ephemeral`. In this mode, the pod spec defines volumes inline with a CSIVolumeSource, and the lifecycle of each volume is tied to that of the pod. A driver needs to be aware of this mode, because it receives only a `NodePublishVolume` call for such a volume.

      More info about the implementation of this mode: https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html

      A driver can support one mode or several modes. In the future, further modes may be added.

      This field is beta.

      This field is immutable.
    list_type: set
- name: io.k8s.api.storage.v1.TokenRequest
  description: The parameters of a service account token.
  fields:
  - name: audience
    type: string
    required: true
    description: |-
      The audience for which the token in TokenRequestSpec is intended.

      Defaults to the audiences of the kube-apiserver.
  - name: expirationSeconds
    type: integer(int64)
    description: |-
      How long the token in TokenRequestSpec is valid, in seconds.

      If the field is not set, the token is valid for one hour.
- name: io.k8s.api.storage.v1.CSIDriverList
  kinds:
  - {group: storage.k8s.io, version: v1, kind: CSIDriverList}
  description: A list of CSIDriver objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]io.k8s.api.storage.v1.CSIDriver'
    required: true
    description: The CSIDriver objects in the list.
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
- id: deleteStorageV1CollectionCSIDriver
  action: deletecollection
  method: DELETE
  path: /apis/storage.k8s.io/v1/csidrivers
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: Delete a collection of CSIDriver objects.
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
- id: listStorageV1CSIDriver
  action: list
  method: GET
  path: /apis/storage.k8s.io/v1/csidrivers
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: List or watch CSIDriver objects.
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
    type: io.k8s.api.storage.v1.CSIDriverList
  - code: '401'
    description: Unauthorized
- id: createStorageV1CSIDriver
  action: post
  method: POST
  path: /apis/storage.k8s.io/v1/csidrivers
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: Create a CSIDriver.
  body:
    type: io.k8s.api.storage.v1.CSIDriver
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '401'
    description: Unauthorized
- id: deleteStorageV1CSIDriver
  action: delete
  method: DELETE
  path: /apis/storage.k8s.io/v1/csidrivers/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: Delete a CSIDriver.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters:
  - name.CSIDriver
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '202'
    description: Accepted
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '401'
    description: Unauthorized
- id: readStorageV1CSIDriver
  action: get
  method: GET
  path: /apis/storage.k8s.io/v1/csidrivers/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: Read a CSIDriver.
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.CSIDriver, pretty]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '401'
    description: Unauthorized
- id: patchStorageV1CSIDriver
  action: patch
  method: PATCH
  path: /apis/storage.k8s.io/v1/csidrivers/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: Update parts of a CSIDriver.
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
  parameters: [name.CSIDriver, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '401'
    description: Unauthorized
- id: replaceStorageV1CSIDriver
  action: put
  method: PUT
  path: /apis/storage.k8s.io/v1/csidrivers/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: Replace a CSIDriver.
  body:
    type: io.k8s.api.storage.v1.CSIDriver
    required: true
  consumes: ['*/*']
  produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
  parameters: [name.CSIDriver, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '201'
    description: Created
    type: io.k8s.api.storage.v1.CSIDriver
  - code: '401'
    description: Unauthorized
- id: watchStorageV1CSIDriverList
  action: watchlist
  method: GET
  path: /apis/storage.k8s.io/v1/watch/csidrivers
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: |-
    Watch the individual changes to a list of CSIDriver objects.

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
- id: watchStorageV1CSIDriver
  action: watch
  method: GET
  path: /apis/storage.k8s.io/v1/watch/csidrivers/{name}
  kind: {group: storage.k8s.io, version: v1, kind: CSIDriver}
  description: |-
    Watch the changes to a CSIDriver.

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
  - name.CSIDriver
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
