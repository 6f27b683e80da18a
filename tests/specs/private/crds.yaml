# See openapi.yaml. `hide` can name each of these parts too.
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
      additionalPrinterColumns:
        - {name: Zqcolumn, type: string, jsonPath: .spec.zqfield, description: zqcolumntext}
        - {name: Watts, type: integer, jsonPath: .spec.watts}
      selectableFields: [{jsonPath: .spec.zqfield}]
      subresources: {scale: {specReplicasPath: .spec.zqreplicas, statusReplicasPath: .status.count}}
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-validations: [{rule: "self.spec.zqobject.zqchild != 'zqrootvalue'", message: zqrootruletext}]
          properties:
            spec:
              type: object
              description: An okpublic lamp.
              required: [zqreplicas]
              not: {properties: {zqfield: {enum: [zqrawvalue]}}, required: [zqfield]}
              x-kubernetes-validations:
                - {rule: "!has(self.zqfield) || self.zqfield != 'zqrulevalue'", message: zqruletext}
                - {rule: self.watts > 0}
              properties:
                watts: {type: integer, description: The okpublic power.}
                zqfield: {type: string, description: zqtext., enum: [zqenum, zqdefault], default: zqdefault, x-internal: true}
                zqobject: {type: object, properties: {zqchild: {type: string, pattern: zqpattern}}, x-internal: true}
                zqreplicas: {type: integer, x-internal: true}
                bulbs:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [id, zqkey]
                  items:
                    type: object
                    required: [id]
                    properties:
                      id: {type: string}
                      zqkey: {type: string, default: zqkeydefault, x-internal: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: zqkinds.light.example.com}
spec:
  group: light.example.com
  scope: Namespaced
  names: {kind: Zqkind, plural: zqkinds}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, description: zqkindtext., x-internal: true}}
