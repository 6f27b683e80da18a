definitions:
- name: Item
  fields:
  - {name: shelf, type: string, description: The shelf of the item.}
