# yaml-language-server: $schema=../.schema/resource.json
group: storage.k8s.io
version: v1
kind: StorageClass
plural: storageclasses
scope: Cluster
go_import: k8s.io/api/storage/v1
operations: storage
definitions:
- name: io.k8s.api.storage.v1.StorageClass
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
