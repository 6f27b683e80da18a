# yaml-language-server: $schema=../.schema/resource.json
group: storage.k8s.io
version: v1
kind: CSINode
plural: csinodes
scope: Cluster
go_import: k8s.io/api/storage/v1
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
