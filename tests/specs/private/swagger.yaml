# See openapi.yaml. `hide` can name each of these parts too.
swagger: "2.0"
info: {title: Shop, version: "1"}
host: api.example.com
paths:
  /orders:
    post:
      summary: Order okpublic
      parameters:
        - {name: zqparameter, in: query, type: string, description: zqparametertext., enum: [zqenum], x-internal: true}
        - {name: zqform, in: formData, type: string, description: zqformtext., x-internal: true}
        - {name: note, in: formData, type: string}
      responses:
        "200":
          description: Fine.
          schema: {$ref: "#/definitions/Order"}
          examples: {application/json: {id: a, zqfield: zqfieldvalue}}
  /zqoperation:
    get:
      summary: zqoperationsummary
      responses: {"200": {description: zqreply., schema: {$ref: "#/definitions/Zqorphan"}}}
      x-internal: true
definitions:
  Order:
    type: object
    required: [zqfield]
    properties:
      id: {type: string}
      zqfield: {type: string, title: zqtitle, description: zqtext., default: zqdefault, pattern: ^zq|zqpattern, x-internal: true}
  Zqorphan: {type: object, description: zqorphantext., properties: {zqorphanfield: {type: string}}}
  Zqtype: {type: object, description: zqtypetext., properties: {zqtypefield: {type: string}}, x-internal: true}
