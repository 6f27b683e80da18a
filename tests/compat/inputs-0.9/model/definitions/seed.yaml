definitions:
- name: Seed
  fields:
  - {name: variety, type: string, description: The name on the packet.}
  - {name: age, type: integer, description: The age in years.}
