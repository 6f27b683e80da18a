definitions:
- name: Firing
  fields:
  - {name: heat, type: integer, description: The heat in degrees.}
  - {name: pin, type: string, write_only: true, description: The code of the door.}
