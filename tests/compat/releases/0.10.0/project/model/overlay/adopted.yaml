# Written by `apiglot adopt`, and yours to edit.
#   types: the Go type of each field, its comment where the CRDs lack that, and the descriptions of its values.
#   pages: the new place of each old anchor. It is a path, `index`, or null for none.
format: 2
types:
  studio.example.com/v1.Fuel:
    description: Fuel cannot change during a firing.
    paths: [studio.example.com/v1/Kiln.spec.fuel]
  studio.example.com/v1.KilnSpec:
    paths: [studio.example.com/v1/Kiln.spec]
pages:
  old/api.md:
    api-reference: index
    packages: index
    studioexamplecomv1: index
    resource-types: index
    kiln: studio.example.com/v1/Kiln
    kilnspec: studio.example.com/v1/Kiln.spec
    fuel: studio.example.com/v1/Kiln.spec.fuel
