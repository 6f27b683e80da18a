# yaml-language-server: $schema=.schema/parameters.json
parameters:
- key: debug
  name: debug
  in: query
  type: boolean
  description: A hidden switch.
