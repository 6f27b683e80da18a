# yaml-language-server: $schema=.schema/changes.json
releases:
- name: '1.1'
  base: '1.0'
  changes:
  - rule: field-removed
    level: error
    type: com.example.light.v1.Lamp.spec
    field: oil
    label: Lamp.spec.oil
    page: com.example.light.v1.Lamp
    kind: light.example.com/v1 Lamp
    base: string
    used_by: 1
  - rule: field-removed
    level: error
    type: com.example.light.v2.Lamp.spec
    field: oil
    label: Lamp.spec.oil
    page: com.example.light.v2.Lamp
    kind: light.example.com/v2 Lamp
    base: string
    used_by: 1
