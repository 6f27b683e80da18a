# yaml-language-server: $schema=.schema/parameters.json
parameters:
- key: id
  name: id
  in: path
  type: integer
  required: true
  description: The number of the parcel.
