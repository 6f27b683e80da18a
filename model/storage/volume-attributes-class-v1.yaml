# yaml-language-server: $schema=../.schema/resource.json
group: storage.k8s.io
version: v1
kind: VolumeAttributesClass
plural: volumeattributesclasses
scope: Cluster
go_import: k8s.io/api/storage/v1
operations: storage
definitions:
- name: io.k8s.api.storage.v1.VolumeAttributesClass
  since: '1.34'
  description: |-
    A VolumeAttributesClass specifies mutable volume attributes that the CSI driver defines. The class can be specified when PersistentVolumeClaims are provisioned dynamically. After provisioning, it can be changed in the PersistentVolumeClaim spec.
  fields:
  - name: driverName
    type: string
    required: true
    description: |-
      The name of the CSI driver.

      This field is immutable.
  - name: parameters
    type: map[string]string
    description: |-
      The volume attributes that the CSI driver defines. Their values are opaque to Kubernetes, which passes them directly to the CSI driver. The storage provider behind the driver supports changes of these attributes for a volume that exists already. However, the `parameters` field itself cannot be changed. To start an update of a volume, a new VolumeAttributesClass with new parameters should be created. The PersistentVolumeClaim should then be updated so that it references the new VolumeAttributesClass.

      The field is required and must hold at least one key/value pair. Keys cannot be empty. There can be at most 512 parameters, with a cumulative size of at most 256K. If invalid parameters are rejected by the CSI driver, the target PersistentVolumeClaim is set to the state `Infeasible` in the `modifyVolumeStatus` field.

      This field is immutable.
