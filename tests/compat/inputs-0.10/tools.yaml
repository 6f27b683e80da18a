apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: wheels.studio.example.com}
spec:
  group: studio.example.com
  scope: Cluster
  names: {kind: Wheel, plural: wheels}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: sieves.studio.example.com}
spec:
  group: studio.example.com
  scope: Cluster
  names: {kind: Sieve, plural: sieves}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
