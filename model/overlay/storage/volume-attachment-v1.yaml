# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    name: data-on-worker-1
  spec:
    attacher: ebs.csi.aws.com
    nodeName: worker-1
    source:
      persistentVolumeName: data
links:
- text: Persistent Volumes
  url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
- text: CSI external-attacher
  url: https://kubernetes-csi.github.io/docs/external-attacher.html
badges:
  VolumeAttachmentSpec.attacher: {immutable: true}
  VolumeAttachmentSpec.nodeName: {immutable: true}
  VolumeAttachmentSpec.source: {immutable: true}
