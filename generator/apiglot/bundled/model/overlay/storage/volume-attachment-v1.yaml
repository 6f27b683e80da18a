example: |
  # Kubernetes writes this object to have a volume attached to a node.
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    name: data-on-worker-1
  spec:
    attacher: ebs.csi.aws.com
    nodeName: worker-1
    source:
      persistentVolumeName: data
