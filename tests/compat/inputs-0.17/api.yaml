openapi: 3.0.3
info: {title: Umbrella API, version: "1"}
paths:
  /umbrellas:
    get:
      tags: [Umbrellas]
      summary: Read an umbrella
      responses: {"200": {description: The umbrella., content: {application/json: {schema: {$ref: "#/components/schemas/Umbrella"}}}}}
    delete: {tags: [Umbrellas], summary: Return an umbrella, responses: {"204": {description: Returned.}}}
components:
  schemas:
    Umbrella:
      description: An umbrella for hire.
      properties:
        size: {type: integer}
