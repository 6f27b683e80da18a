# yaml-language-server: $schema=../.schema/resource.json
group: storage.k8s.io
version: v1
kind: CSINode
plural: csinodes
scope: Cluster
go_import: k8s.io/api/storage/v1
status_subresource: true
operations: storage
definitions:
- name: io.k8s.api.storage.v1.CSINode
  description: |-
    A CSINode holds information about all CSI drivers that are installed on a node.

    It is not necessary for CSI drivers to create the CSINode object directly. If a driver uses the sidecar container node-driver-registrar, the kubelet automatically fills in the CSINode object for the CSI driver. This is part of the registration of kubelet plugins.

    A CSINode has the same name as its node. A missing object means one of two things: no CSI drivers are available on the node, or the kubelet has an older version that does not create this object.

    A CSINode has an OwnerReference to the corresponding Node object.
  fields:
  - name: metadata
    type: ObjectMeta
    description: |-
      Standard metadata of the object.

      `metadata.name` must be the name of the Kubernetes node.
  - name: spec
    type: CSINodeSpec
    required: true
    description: The specification of the CSINode.
  - name: status
    since: '1.37'
    type: CSINodeStatus
    description: The health of the storage systems, as the CSI drivers on this node see it.
- name: CSINodeSpec
  description: Information about the specification of each CSI driver that is installed on a node.
  fields:
  - name: drivers
    type: '[]CSINodeDriver'
    required: true
    description: |-
      Information about all CSI drivers that exist on a node. The list can become empty if all drivers in it are uninstalled.
    list_type: map
    list_map_keys: [name]
    patch_strategy: merge
    patch_merge_key: name
- name: CSINodeDriver
  description: Information about the specification of a single CSI driver that is installed on a node.
  fields:
  - name: allocatable
    type: VolumeNodeResources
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
- name: VolumeNodeResources
  description: A set of resource limits that apply to the scheduling of volumes.
  fields:
  - name: count
    type: integer(int32)
    description: |-
      How many distinct volumes of this CSI driver the node can use at most. Each volume counts once, even if it is both attached and mounted, or shared by several pods on the node. If the field is not set, there is no limit.
- name: CSINodeStatus
  since: '1.37'
  description: What the CSI drivers on a node report about their storage systems.
  fields:
  - name: storageHealth
    type: '[]StorageHealth'
    description: The health reports of the drivers that are registered on the node, with at most one for each driver.
    list_type: map
    list_map_keys: [name]
    patch_strategy: merge
    patch_merge_key: name
- name: StorageHealth
  since: '1.37'
  description: The report of one CSI driver on its storage system, as seen from one node.
  fields:
  - name: healthConditions
    type: '[]StorageHealthCondition'
    description: The problems that the driver has found. The list has up to 16 items.
    list_type: atomic
  - name: name
    type: string
    required: true
    description: The driver that made the report, under the name that it has in `spec.drivers`.
- name: StorageHealthCondition
  since: '1.37'
  description: One problem that a CSI driver has with its storage system on a node.
  fields:
  - name: accessMode
    type: string
    description: The access mode of the affected volumes. If the field is not set, the problem applies to every access mode.
  - name: lastTransitionTime
    type: Time
    description: When the problem entered its current state.
  - name: message
    type: string
    description: An explanation of the problem for people, in up to 1,024 characters.
  - name: reason
    type: string
    required: true
    description: The cause as one word in CamelCase, for programs to read. It has up to 256 characters.
  - name: status
    type: string
    required: true
    description: |-
      The kind of problem: `StorageUnreachable` or `StorageDegraded`.
  - name: volumeMode
    type: string
    description: The volume mode of the affected volumes. If the field is not set, the problem applies to both volume modes.
