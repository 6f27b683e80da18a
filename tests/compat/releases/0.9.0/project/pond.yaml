apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ponds.garden.example.com}
spec:
  group: garden.example.com
  scope: Cluster
  names: {kind: Pond, plural: ponds}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          width: {type: integer}
          liner: {type: string, enum: [Clay, Rubber]}
          depth: {type: integer}
