openapi: 3.0.3
info: {title: Lift API, version: "1"}
paths:
  /passes:
    get:
      tags: [Passes]
      summary: Read a pass
      responses: {"200": {description: The pass., content: {application/json: {schema: {$ref: "#/components/schemas/Pass.jsonld"}}}}}
    delete: {tags: [Passes], summary: Return a pass, responses: {"204": {description: Returned.}}}
components:
  schemas:
    Pass.jsonld:
      description: A pass for all lifts.
      properties:
        rides: {type: object, properties: {}, additionalProperties: {type: integer, maximum: 9}}
