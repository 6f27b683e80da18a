apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kilns.pottery.example.com}
spec:
  group: pottery.example.com
  scope: Namespaced
  names: {kind: Kiln, plural: kilns}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: A kiln fires pottery.
        properties:
          spec:
            type: object
            description: The settings of the kiln.
            properties:
              door: {type: string, description: The door stays locked while the kiln cools.}
              fan: {type: string, description: The fan runs quietly.}
              flue: {type: string, description: The flue opens at dawn.}
              glaze: {type: string, description: The color of the glaze.}
              lid: {type: string, description: The lid must never be lifted during a firing.}
              shelf: {type: string, description: The shelf holds the cups.}
              vent: {type: string, description: The vent opens at night.}
