# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttributesClass
  metadata:
    name: busy-hours
  driverName: ebs.csi.aws.com
  parameters:
    iops: '8000'
    throughput: '250'
links:
- text: Volume Attributes Classes
  url: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/
badges:
  VolumeAttributesClass.driverName: {immutable: true}
  VolumeAttributesClass.parameters: {required: true, immutable: true}
