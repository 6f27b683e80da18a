# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Time
  type: string(date-time)
  description: |-
    Time is a wrapper around `time.Time` that is marshaled correctly to YAML and JSON. There are wrappers for many of the factory methods in the `time` package.
