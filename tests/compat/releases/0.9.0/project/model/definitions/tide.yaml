# yaml-language-server: $schema=../.schema/definition.json
source: api
definitions:
- name: Tide
  fields:
  - name: rising
    type: boolean
    required: true
  - name: gauge
    type: string
    description: The referent's name.
  - name: moon
    type: string
    description: The moon is never full.
