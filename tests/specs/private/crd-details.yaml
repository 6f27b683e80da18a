# See openapi.yaml. These marks stand outside the schemas of CRDs.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lamps.light.example.com}
spec:
  group: light.example.com
  scope: Namespaced
  names: {kind: Lamp, plural: lamps}
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: [{name: Zqcolumn, type: integer, jsonPath: .watts, x-internal: true}]
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-validations: [{rule: self.watts > 0, message: zqruletext, x-internal: true}]
          properties: {watts: {type: integer, description: The okpublic power.}}
    - {name: zqversion, served: true, schema: {openAPIV3Schema: {type: object, description: zqtext.}}, x-internal: true}
    - {name: zqunserved, served: false, schema: {openAPIV3Schema: {type: object}}, x-internal: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: zqkinds.light.example.com}
x-internal: true
spec:
  group: light.example.com
  scope: Namespaced
  names: {kind: Zqkind, plural: zqkinds}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, description: zqtext.}}}]
---
apiVersion: apiextensions.crossplane.io/v2
kind: CompositeResourceDefinition
metadata: {name: zqcomposites.light.example.com}
spec:
  group: light.example.com
  names: {kind: Zqcomposite, plural: zqcomposites}
  versions: [{name: v1, served: true, referenceable: true, schema: {openAPIV3Schema: {type: object, x-internal: true}}}]
---
openapi: 3.1.0
info: {title: zqtitle, version: "1", x-internal: true}
paths: {/zqpath: {get: {summary: zqsummary, responses: {"204": {description: Done.}}}}}
