# yaml-language-server: $schema=../.schema/definition.json
source: api
definitions:
- name: Hive
  fields:
  - name: body
    type: string
    description: The frame.
  - name: picture
    type: string
    description: The frame.
  - name: fan
    type: string
    description: The fan runs quietly.
  - name: glaze
    type: string
    description: The color of the glaze.
  - name: queen_age
    type: integer
    title: Queen Age
    deprecated: true
    sunset: '2099-01-01'
  - name: secret
    type: string
    internal: true
  - name: floor
    type: string
    description: The floor is flat.
  - name: wall
    type: string
    description: The wall is thick.
  - name: stand
    type: Hive.stand
- name: Hive.stand
  heading: Hive.stand
  type: oneOf(Hive.stand.option1, Hive.stand.option2)
  bases: [Hive.stand.choice2]
  other_rules:
  - oneOf:
    - properties:
        oak:
          type: boolean
    - properties:
        steel:
          type: boolean
- name: Hive.stand.option1
  heading: Hive.stand.option1
  fields:
  - name: legs
    type: integer
- name: Hive.stand.option2
  heading: Hive.stand.option2
  fields:
  - name: rope
    type: string
- name: Hive.stand.choice2
  heading: Hive.stand.choice2
  type: oneOf(Hive.stand.choice2.option1, Hive.stand.choice2.option2)
- name: Hive.stand.choice2.option1
  heading: Hive.stand.choice2.option1
  fields:
  - name: oak
    type: boolean
- name: Hive.stand.choice2.option2
  heading: Hive.stand.choice2.option2
  fields:
  - name: steel
    type: boolean
