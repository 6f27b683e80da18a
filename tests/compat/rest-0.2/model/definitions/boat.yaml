# yaml-language-server: $schema=../.schema/definition.json
source: ferry.yaml
definitions:
- name: Boat
  description: A boat on the ferry.
  fields:
  - name: fuel
    type: oneOf(ref("Fuel"), Boat.fuel.option2)
  - name: id
    type: oneOf(Boat.id.option1, string(uuid))
  - name: licence
    type: oneOf(Boat.licence.Inland, Boat.licence.Openseaanydistance)
  - name: name
    type: string
    description: An edit of the model.
  - name: payment
    type: oneOf(Boat.payment.option1, Boat.payment.option2)
    other_rules:
    - discriminator:
        propertyName: by
- name: Boat.fuel.option2
  heading: Boat.fuel.option2
  type: any
  nullable: true
- name: Boat.id.option1
  heading: Boat.id.option1
  type: integer
  description: A serial number.
  minimum: 0
- name: Boat.licence.Inland
  heading: Boat.licence.Inland
  type: any
  description: |-
    Rivers only.

    Canals count as rivers.
  enum: [1]
- name: Boat.licence.Openseaanydistance
  heading: Boat.licence.Openseaanydistance
  type: any
  enum: [2]
- name: Boat.payment.option1
  heading: Boat.payment.option1
  fields:
  - name: by
    type: string
    required: true
    enum: [card]
  - name: number
    type: string
    description: The card number.
- name: Boat.payment.option2
  heading: Boat.payment.option2
  fields:
  - name: by
    type: string
    required: true
    enum: [cash]
