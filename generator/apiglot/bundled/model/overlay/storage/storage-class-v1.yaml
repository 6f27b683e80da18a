example: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: fast
  provisioner: ebs.csi.aws.com
  parameters:
    type: gp3
    iops: '6000'
  allowVolumeExpansion: true
  volumeBindingMode: WaitForFirstConsumer
