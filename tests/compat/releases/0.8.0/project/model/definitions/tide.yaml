# yaml-language-server: $schema=../.schema/definition.json
source: api
definitions:
- name: Tide
  fields:
  - name: gauge
    type: string
    description: The referent's name.
  - name: remark
    type: string
    description: A remark for sailors.
    example: The sea is calm
  - name: moon
    type: string
    description: Nobody has translated the moon.
