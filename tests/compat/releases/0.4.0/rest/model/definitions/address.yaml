# yaml-language-server: $schema=../.schema/definition.json
source: parcels.yaml
definitions:
- name: Address
  fields:
  - name: street
    type: string
    required: true
    description: The street and the house.
