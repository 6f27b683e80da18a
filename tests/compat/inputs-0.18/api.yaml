openapi: 3.0.3
info: {title: Sauna API, version: "1"}
paths:
  /saunas:
    get:
      tags: [Saunas]
      summary: Read a sauna
      responses: {"200": {description: The sauna., content: {application/json: {schema: {$ref: "#/components/schemas/Sauna"}}}}}
    delete: {tags: [Saunas], summary: Close a sauna, responses: {"204": {description: Closed.}}}
components:
  schemas:
    Sauna:
      properties:
        lamp: {type: boolean, description: It stays on.}
        stove: {type: boolean, description: It stays on.}
