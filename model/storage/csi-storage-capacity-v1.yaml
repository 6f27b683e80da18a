# yaml-language-server: $schema=../.schema/resource.json
group: storage.k8s.io
version: v1
kind: CSIStorageCapacity
plural: csistoragecapacities
scope: Namespaced
go_import: k8s.io/api/storage/v1
operations:
  extends: storage
  values:
    deleted_type: Status
    listed: the <<kind>> objects of a namespace
    watched: the <<kind>> objects of a namespace
definitions:
- name: io.k8s.api.storage.v1.CSIStorageCapacity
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
  - name: capacity
    type: Quantity
    description: |-
      The value that the CSI driver reported in its GetCapacityResponse to a GetCapacityRequest. The topology and the parameters of that request match `nodeTopology` and `storageClassName`.

      The current meaning (CSI specification 1.2) is: the capacity, in bytes, that is available in the storage from which volumes can be provisioned. If the field is not set, this information is currently not available.
  - name: maximumVolumeSize
    type: Quantity
    description: |-
      The value that the CSI driver reported in its GetCapacityResponse to a GetCapacityRequest. The topology and the parameters of that request match `nodeTopology` and `storageClassName`.

      Since CSI specification 1.4.0, the meaning is: the largest size that may be used in the field `CreateVolumeRequest.capacity_range.required_bytes` when a volume is created with the same parameters as in GetCapacityRequest. In the Kubernetes API, the corresponding value is `spec.resources.requests.storage` of a PersistentVolumeClaim.
  - name: metadata
    type: ObjectMeta
    description: |-
      Standard metadata of the object.

      The name carries no particular meaning, but it must be a DNS subdomain (dots are allowed, up to 253 characters). To rule out conflicts with other CSI drivers on the cluster, one of these is recommended: `csisc-<uuid>`, a name that is generated, or one in reverse-domain notation that ends with the driver's unique name.

      CSIStorageCapacity objects are namespaced.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: nodeTopology
    type: LabelSelector
    description: |-
      Defines the nodes that have access to the storage for which the capacity was reported. If the field is not set, no node in the cluster can access the storage. If it is empty, all nodes can access the storage.

      This field is immutable.
  - name: storageClassName
    type: string
    required: true
    description: |-
      The name of the StorageClass to which the reported capacity applies. The requirements are those for the name of a StorageClass object: it must be a DNS subdomain and must not be empty. Once that StorageClass object is gone, the CSIStorageCapacity object is obsolete, and its creator should remove it.

      This field is immutable.
