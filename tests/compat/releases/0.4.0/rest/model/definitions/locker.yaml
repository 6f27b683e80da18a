# yaml-language-server: $schema=../.schema/definition.json
source: parcels.yaml
definitions:
- name: Locker
  fields:
  - name: locker
    type: string
    required: true
    description: The code on its door.
