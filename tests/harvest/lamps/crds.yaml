apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lamps.lights.example.org}
spec:
  group: lights.example.org
  scope: Namespaced
  names: {kind: Lamp, plural: lamps}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Lamp lights one room.
          type: object
          properties:
            spec:
              type: object
              properties:
                mode: {type: string, enum: [Warm, Cold], description: The colour of the light.}
                fallbacks: {type: array, items: {type: string, enum: [Warm, Cold]}, description: Other colours.}
                level: {type: integer, description: The dimmer position.}
                tls:
                  type: object
                  description: Secures the connection to the bridge.
                  properties:
                    insecure: {type: boolean, description: Skips verification.}
                    name: {type: string, description: The name of a Secret.}
            status:
              type: object
              properties:
                bulbs:
                  type: object
                  description: The bulbs in each state.
                  additionalProperties: {type: integer}
