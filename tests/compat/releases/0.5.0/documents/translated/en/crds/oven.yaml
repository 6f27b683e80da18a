apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ovens.baking.example.com}
spec:
  group: baking.example.com
  scope: Namespaced
  names: {kind: Oven, plural: ovens}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: An oven bakes loaves.
          properties:
            spec:
              type: object
              description: The settings of the oven.
              properties:
                heat: {type: integer, description: The temperature in degrees.}
