# yaml-language-server: $schema=../.schema/definition.json
source: api
definitions:
- name: Billet
  fields:
  - name: length
    type: integer
    description: The log is long.
  - name: owner
    type: string
    description: The referent's name.
