apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lamps.light.example.com}
spec:
  group: light.example.com
  scope: Namespaced
  names: {kind: Lamp, plural: lamps}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: &s {type: object, description: A lamp gives light., properties: {
      spec: {type: object, description: What it should do., properties: {
        oil: {type: string, description: The fuel.},
        lit: {type: boolean, description: Whether it shines. Defaults to false.},
        age: {type: integer, description: Hours that it has burnt. Read-only.},
        secret: {type: string}, watts: {type: integer, description: The power.}}}}}}}
  - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: *s}}
