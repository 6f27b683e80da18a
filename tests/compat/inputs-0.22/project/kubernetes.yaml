swagger: "2.0"
info: {title: Kubernetes, version: v1.37.0}
paths:
  /apis/demo.k8s.io/v1/ovens/{name}:
    get:
      operationId: readDemoV1Oven
      x-kubernetes-action: get
      x-kubernetes-group-version-kind: {group: demo.k8s.io, version: v1, kind: Oven}
      parameters: [{name: name, in: path, type: string, required: true}]
      responses: {"200": {description: OK, schema: {$ref: "#/definitions/io.k8s.api.demo.v1.Oven"}}}
definitions:
  io.k8s.api.demo.v1.Oven:
    type: object
    x-kubernetes-group-version-kind: [{group: demo.k8s.io, version: v1, kind: Oven}]
    properties:
      apiVersion: {type: string}
      kind: {type: string}
      cleaned: {type: string, description: The time of the last change.}
      heated: {type: string, description: The time of the last change.}
      door: {type: string, description: "The door of the oven. More info: https://example.org/doors"}
