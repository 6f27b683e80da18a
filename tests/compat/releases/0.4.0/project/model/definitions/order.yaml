# yaml-language-server: $schema=../.schema/definition.json
source: shop.yaml
definitions:
- name: Order
  description: An order of lamps.
  fields:
  - name: count
    type: integer
    description: How many lamps to send.
    minimum: 1
  - name: note
    type: string
    description: A note for the courier.
    nullable: true
