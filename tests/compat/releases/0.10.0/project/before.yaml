apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kilns.studio.example.com}
spec:
  group: studio.example.com
  scope: Cluster
  names: {kind: Kiln, plural: kilns}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              fuel: {type: string, description: The fuel of the kiln.}
              shelves: {type: integer}
