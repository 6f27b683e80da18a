# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: storage.k8s.io/v1
  kind: CSIStorageCapacity
  metadata:
    name: fast-zone-a
    namespace: kube-system
  storageClassName: fast
  nodeTopology:
    matchLabels:
      topology.kubernetes.io/zone: a
  capacity: 500Gi
  maximumVolumeSize: 100Gi
links:
- text: Storage Capacity
  url: https://kubernetes.io/docs/concepts/storage/storage-capacity/
badges:
  CSIStorageCapacity.nodeTopology: {immutable: true}
  CSIStorageCapacity.storageClassName: {immutable: true}
