# Written by `apiglot adopt`, and yours to edit.
#   types: the Go type of each field, and the descriptions of its values.
#   pages: the new place of each old anchor. It is a path, `index`, or null for none.
format: 1
types:
  light.example.com/v1.LampSettings:
    paths: [light.example.com/v1/Lamp.spec]
  light.example.com/v1.Wattage:
    paths: [light.example.com/v1/Lamp.spec.watts]
    values:
      '40': Enough to read by.
pages:
  api/spec.md:
    api-reference: index
    packages: index
    lightexamplecomv1: index
    resource-types: index
    lamp: light.example.com/v1/Lamp
    lampsettings: light.example.com/v1/Lamp.spec
    wattage: light.example.com/v1/Lamp.spec.watts
