# yaml-language-server: $schema=../../.schema/overlay.json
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
links:
- text: Storage Classes
  url: https://kubernetes.io/docs/concepts/storage/storage-classes/
- text: Persistent Volumes
  url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
badges:
  StorageClass.reclaimPolicy: {default: Delete}
  StorageClass.volumeBindingMode: {default: Immediate}
  TopologySelectorTerm.matchLabelExpressions: {required: true}
