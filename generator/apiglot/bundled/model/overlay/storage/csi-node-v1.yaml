example: |
  # The kubelet writes this object when a driver registers on the node.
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
