# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
  description: Patch gives the body of a Kubernetes PATCH request a concrete name and type.
