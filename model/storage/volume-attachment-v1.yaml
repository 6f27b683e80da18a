# yaml-language-server: $schema=../.schema/resource.json
group: storage.k8s.io
version: v1
kind: VolumeAttachment
plural: volumeattachments
scope: Cluster
go_import: k8s.io/api/storage/v1
status_subresource: true
operations: storage
definitions:
- name: io.k8s.api.storage.v1.VolumeAttachment
  description: |-
    A VolumeAttachment captures the intent to attach the specified volume to the specified node, or to detach it from that node.

    VolumeAttachment objects are not namespaced.
  fields:
  - name: spec
    type: VolumeAttachmentSpec
    required: true
    description: |-
      The specification of the desired behavior when the volume is attached or detached.

      Set by the system.
  - name: status
    type: VolumeAttachmentStatus
    description: |-
      The status of the VolumeAttachment request. Set by the entity that completes the attach or detach operation, that is, by the external-attacher.
- name: VolumeAttachmentSpec
  description: The specification of a VolumeAttachment request.
  fields:
  - name: attacher
    type: string
    required: true
    description: |-
      Which volume driver MUST carry out this request. Use the name that its `GetPluginName()` call reports.
  - name: nodeName
    type: string
    required: true
    description: The node to which the volume should be attached.
  - name: source
    type: VolumeAttachmentSource
    required: true
    description: The volume that should be attached.
- name: VolumeAttachmentStatus
  description: The status of a VolumeAttachment request.
  fields:
  - name: attachError
    type: VolumeError
    description: |-
      The last error that occurred during the attach operation, if any.

      This field must be set only by the entity that completes the attach operation, that is, by the external-attacher.
  - name: attached
    type: boolean
    required: true
    description: |-
      Whether the volume has been attached successfully.

      This field must be set only by the entity that completes the attach operation, that is, by the external-attacher.
  - name: attachmentMetadata
    type: map[string]string
    description: |-
      The information, if any, that the attach operation returned on success. It must be passed into the subsequent calls of `WaitForAttach` or `Mount`.

      This field must be set only by the entity that completes the attach operation, that is, by the external-attacher.
  - name: detachError
    type: VolumeError
    description: |-
      The last error that occurred during the detach operation, if any.

      This field must be set only by the entity that completes the detach operation, that is, by the external-attacher.
- name: VolumeAttachmentSource
  description: |-
    A volume that should be attached. At present, only PersistentVolumes can be attached with the external-attacher. Inline volumes in pods may also be allowed in the future. Exactly one of `inlineVolumeSpec` and `persistentVolumeName` must be set.
  fields:
  - name: inlineVolumeSpec
    type: io.k8s.api.core.v1.PersistentVolumeSpec
    description: |-
      All the information that is needed to attach a PersistentVolume that the inline VolumeSource of a pod defines. It consists of the fields of this VolumeSource, translated to a PersistentVolumeSpec. The field is populated only for the `CSIMigration` feature.

      This field is beta.

      Only servers on which the `CSIMigration` feature is enabled honor this field.
  - name: persistentVolumeName
    type: string
    description: The name of the PersistentVolume to attach.
- name: VolumeError
  description: An error that occurred during a volume operation.
  fields:
  - name: errorCode
    since: '1.33'
    type: integer(int32)
    description: |-
      A numeric gRPC code that represents the error that occurred during an attach or detach operation.

      This field requires the `MutableCSINodeAllocatableCount` feature gate: it can be set only if the gate is enabled.
  - name: message
    type: string
    description: |-
      The error that occurred during an attach or detach operation. The string may be logged. For this reason, it should not contain sensitive information.
  - name: time
    type: Time
    description: The time at which the error occurred.
