# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
source: api.json
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
  fields:
  - name: name
    type: string
    description: Its name.
