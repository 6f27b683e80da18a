# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    name: ebs.csi.aws.com
  spec:
    attachRequired: true
    podInfoOnMount: false
    fsGroupPolicy: File
    volumeLifecycleModes:
      - Persistent
links:
- text: CSI volumes
  url: https://kubernetes.io/docs/concepts/storage/volumes/#csi
- text: CSIDriver Object
  url: https://kubernetes-csi.github.io/docs/csi-driver-object.html
badges:
  CSIDriverSpec.attachRequired: {default: true, immutable: true}
  CSIDriverSpec.fsGroupPolicy: {default: ReadWriteOnceWithFSType}
  CSIDriverSpec.podInfoOnMount: {default: false}
  CSIDriverSpec.preventPodSchedulingIfMissing: {default: false}
  CSIDriverSpec.requiresRepublish: {default: false}
  CSIDriverSpec.seLinuxMount: {default: false}
  CSIDriverSpec.storageCapacity: {default: false}
  CSIDriverSpec.volumeLifecycleModes: {default: [Persistent], immutable: true}
