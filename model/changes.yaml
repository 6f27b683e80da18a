# yaml-language-server: $schema=.schema/changes.json
releases:
- name: '1.36'
  base: '1.35'
  changes:
  - rule: field-added
    level: info
    type: io.k8s.api.storage.v1.CSIDriverSpec
    field: preventPodSchedulingIfMissing
    label: CSIDriverSpec.preventPodSchedulingIfMissing
    page: io.k8s.api.storage.v1.CSIDriver
    kind: storage.k8s.io/v1 CSIDriver
    revision: boolean
    used_by: 1
  - rule: description-changed
    level: note
    type: io.k8s.api.storage.v1.CSIDriverSpec
    field: nodeAllocatableUpdatePeriodSeconds
    label: CSIDriverSpec.nodeAllocatableUpdatePeriodSeconds
    page: io.k8s.api.storage.v1.CSIDriver
    kind: storage.k8s.io/v1 CSIDriver
    base: This is a beta feature. It requires the `MutableCSINodeAllocatableCount` feature gate.
    revision: Requires the `MutableCSINodeAllocatableCount` feature gate.
    used_by: 1
  - rule: description-changed
    level: note
    type: io.k8s.api.storage.v1.VolumeError
    field: errorCode
    label: VolumeError.errorCode
    page: io.k8s.api.storage.v1.VolumeAttachment
    kind: storage.k8s.io/v1 VolumeAttachment
    base: |-
      This beta field requires the `MutableCSINodeAllocatableCount` feature gate: it can be set only if the gate is enabled.
    revision: |-
      This field requires the `MutableCSINodeAllocatableCount` feature gate: it can be set only if the gate is enabled.
    used_by: 1
  - rule: field-added
    level: info
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta
    field: shardInfo
    label: ListMeta.shardInfo
    page: io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta
    revision: io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo
    used_by: 8
  - rule: parameter-added
    level: info
    label: query shardSelector
    revision: string
    used_by: 34
- name: '1.35'
  base: '1.34'
  changes:
  - rule: field-added
    level: info
    type: io.k8s.api.storage.v1.CSIDriverSpec
    field: serviceAccountTokenInSecrets
    label: CSIDriverSpec.serviceAccountTokenInSecrets
    page: io.k8s.api.storage.v1.CSIDriver
    kind: storage.k8s.io/v1 CSIDriver
    revision: boolean
    used_by: 1
  - rule: list-type-withdrawn
    level: note
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
    field: details
    label: Status.details
    page: io.k8s.apimachinery.pkg.apis.meta.v1.Status
    base: atomic
    used_by: 8
- name: '1.34'
  base: '1.33'
  changes:
  - rule: kind-added
    level: info
    type: io.k8s.api.storage.v1.VolumeAttributesClass
    label: VolumeAttributesClass
    page: io.k8s.api.storage.v1.VolumeAttributesClass
    kind: storage.k8s.io/v1 VolumeAttributesClass
    used_by: 1
  - rule: enum-published
    level: note
    type: io.k8s.api.storage.v1.StorageClass
    field: reclaimPolicy
    label: StorageClass.reclaimPolicy
    page: io.k8s.api.storage.v1.StorageClass
    kind: storage.k8s.io/v1 StorageClass
    revision: '"Delete", "Recycle", "Retain"'
    used_by: 1
  - rule: enum-published
    level: note
    type: io.k8s.api.storage.v1.StorageClass
    field: volumeBindingMode
    label: StorageClass.volumeBindingMode
    page: io.k8s.api.storage.v1.StorageClass
    kind: storage.k8s.io/v1 StorageClass
    revision: '"Immediate", "WaitForFirstConsumer"'
    used_by: 1
- name: '1.33'
  base: '1.32'
  changes:
  - rule: field-added
    level: info
    type: io.k8s.api.storage.v1.CSIDriverSpec
    field: nodeAllocatableUpdatePeriodSeconds
    label: CSIDriverSpec.nodeAllocatableUpdatePeriodSeconds
    page: io.k8s.api.storage.v1.CSIDriver
    kind: storage.k8s.io/v1 CSIDriver
    revision: integer(int64)
    used_by: 1
  - rule: field-added
    level: info
    type: io.k8s.api.storage.v1.VolumeError
    field: errorCode
    label: VolumeError.errorCode
    page: io.k8s.api.storage.v1.VolumeAttachment
    kind: storage.k8s.io/v1 VolumeAttachment
    revision: integer(int32)
    used_by: 1
