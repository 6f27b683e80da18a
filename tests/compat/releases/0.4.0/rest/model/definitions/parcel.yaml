# yaml-language-server: $schema=../.schema/definition.json
source: parcels.yaml
definitions:
- name: Parcel
  description: Something to deliver.
  xml:
    name: parcel
  fields:
  - name: weight
    type: integer
    required: true
    description: The weight in grams.
    minimum: 1
  - name: notify
    type: string
    description: Where to report the delivery.
  - name: to
    type: oneOf(ref("Locker"), ref("Address"))
    description: The destination.
