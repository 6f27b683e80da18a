# yaml-language-server: $schema=../.schema/definition.json
source: ferry.yaml
definitions:
- name: Fuel
  type: string
  description: What the engine burns.
  default: diesel
  enum: [diesel, petrol]
