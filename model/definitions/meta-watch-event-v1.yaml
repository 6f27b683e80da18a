# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent
  kinds:
  - {version: v1, kind: WatchEvent}
  - {group: admission.k8s.io, version: v1, kind: WatchEvent}
  - {group: admission.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: admissionregistration.k8s.io, version: v1, kind: WatchEvent}
  - {group: admissionregistration.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: admissionregistration.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: apiextensions.k8s.io, version: v1, kind: WatchEvent}
  - {group: apiextensions.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: apiregistration.k8s.io, version: v1, kind: WatchEvent}
  - {group: apiregistration.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: apps, version: v1, kind: WatchEvent}
  - {group: apps, version: v1beta1, kind: WatchEvent}
  - {group: apps, version: v1beta2, kind: WatchEvent}
  - {group: authentication.k8s.io, version: v1, kind: WatchEvent}
  - {group: authentication.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: authentication.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: authorization.k8s.io, version: v1, kind: WatchEvent}
  - {group: authorization.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: authorization.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: autoscaling, version: v1, kind: WatchEvent}
  - {group: autoscaling, version: v2, kind: WatchEvent}
  - {group: batch, version: v1, kind: WatchEvent}
  - {group: batch, version: v1beta1, kind: WatchEvent}
  - {group: certificates.k8s.io, version: v1, kind: WatchEvent}
  - {group: certificates.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: certificates.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: coordination.k8s.io, version: v1, kind: WatchEvent}
  - {group: coordination.k8s.io, version: v1alpha2, kind: WatchEvent}
  - {group: coordination.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: discovery.k8s.io, version: v1, kind: WatchEvent}
  - {group: discovery.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: events.k8s.io, version: v1, kind: WatchEvent}
  - {group: events.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: extensions, version: v1beta1, kind: WatchEvent}
  - {group: flowcontrol.apiserver.k8s.io, version: v1, kind: WatchEvent}
  - {group: flowcontrol.apiserver.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: flowcontrol.apiserver.k8s.io, version: v1beta2, kind: WatchEvent}
  - {group: flowcontrol.apiserver.k8s.io, version: v1beta3, kind: WatchEvent}
  - {group: imagepolicy.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: internal.apiserver.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: lifecycle.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: networking.k8s.io, version: v1, kind: WatchEvent}
  - {group: networking.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: node.k8s.io, version: v1, kind: WatchEvent}
  - {group: node.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: node.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: policy, version: v1, kind: WatchEvent}
  - {group: policy, version: v1beta1, kind: WatchEvent}
  - {group: rbac.authorization.k8s.io, version: v1, kind: WatchEvent}
  - {group: rbac.authorization.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: rbac.authorization.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: resource.k8s.io, version: v1, kind: WatchEvent}
  - {group: resource.k8s.io, version: v1alpha3, kind: WatchEvent}
  - {group: resource.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: resource.k8s.io, version: v1beta2, kind: WatchEvent}
  - {group: scheduling.k8s.io, version: v1, kind: WatchEvent}
  - {group: scheduling.k8s.io, version: v1alpha3, kind: WatchEvent}
  - {group: scheduling.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: storage.k8s.io, version: v1, kind: WatchEvent}
  - {group: storage.k8s.io, version: v1alpha1, kind: WatchEvent}
  - {group: storage.k8s.io, version: v1beta1, kind: WatchEvent}
  - {group: storagemigration.k8s.io, version: v1, kind: WatchEvent}
  - {group: storagemigration.k8s.io, version: v1beta1, kind: WatchEvent}
  description: A WatchEvent is a single event on a watched resource.
  fields:
  - name: object
    type: io.k8s.apimachinery.pkg.runtime.RawExtension
    required: true
    # Upstream omits bookmarks here. The server marks the one after the initial events with `k8s.io/initial-events-end`.
    description: |-
      The object that the event concerns. It depends on the type of the event:

      - `ADDED` or `MODIFIED`: the new state of the object.
      - `DELETED`: the state that the object had immediately before it was deleted.
      - `BOOKMARK`: an object of the watched type in which only `metadata.resourceVersion` is set. With `sendInitialEvents`, the bookmark after the initial events also has an annotation.
      - `ERROR`: a Status is recommended. Other types may be suitable, depending on the context.
  - name: type
    type: string
    required: true
    description: 'The type of the event: `ADDED`, `MODIFIED`, `DELETED`, `BOOKMARK` or `ERROR`.'
