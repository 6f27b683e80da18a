# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    name: worker-1
  spec:
    drivers:
      - name: ebs.csi.aws.com
        nodeID: i-0123456789abcdef0
        topologyKeys:
          - topology.kubernetes.io/zone
        allocatable:
          count: 25
links:
- text: Node-specific Volume Limits
  url: https://kubernetes.io/docs/concepts/storage/storage-limits/
- text: CSINode Object
  url: https://kubernetes-csi.github.io/docs/csi-node-object.html
badges:
  CSINodeDriver.nodeID: {immutable: true}
  CSINodeDriver.topologyKeys: {immutable: true}
