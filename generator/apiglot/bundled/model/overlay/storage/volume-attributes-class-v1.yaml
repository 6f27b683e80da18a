example: |
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttributesClass
  metadata:
    name: busy-hours
  driverName: ebs.csi.aws.com
  parameters:
    iops: '8000'
    throughput: '250'
