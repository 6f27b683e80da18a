# yaml-language-server: $schema=../.schema/definition.json
source: api
definitions:
- name: Shed
  internal: true
  fields:
  - name: roof
    type: string
    description: The roof keeps the rain out.
