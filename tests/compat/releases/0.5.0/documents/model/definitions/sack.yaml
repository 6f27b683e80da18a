# yaml-language-server: $schema=../.schema/definition.json
source: mill
definitions:
- name: Sack
  description: A sack of flour.
  fields:
  - name: weight
    type: integer
    description: The weight in kilograms.
  - name: owner
    type: string
    description: Nobody has translated this.
