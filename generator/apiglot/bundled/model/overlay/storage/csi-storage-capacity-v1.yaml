example: |
  # The driver writes this object: how much room is left for a class in one zone.
  apiVersion: storage.k8s.io/v1
  kind: CSIStorageCapacity
  metadata:
    name: fast-zone-a
    namespace: kube-system
  storageClassName: fast
  nodeTopology:
    matchLabels:
      topology.kubernetes.io/zone: zone-a
  capacity: 500Gi
  maximumVolumeSize: 100Gi
