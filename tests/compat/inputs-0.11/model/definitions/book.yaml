definitions:
- name: Book
  type: Item
  fields:
  - {name: pages, type: integer, description: The number of pages.}
