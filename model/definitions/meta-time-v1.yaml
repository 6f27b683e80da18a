# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Time
  type: string(date-time)
  description: |-
    A date and time in RFC 3339 format, such as `2026-03-01T09:30:00Z`.
