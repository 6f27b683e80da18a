# yaml-language-server: $schema=.schema/parameters.json
parameters:
- key: fuel
  name: fuel
  in: query
  type: ref("Fuel")
