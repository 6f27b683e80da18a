openapi: 3.0.3
info: {title: Dairy API, version: "1"}
servers: [{url: "https://dairy.example.com"}]
paths:
  /cheeses:
    get:
      tags: [Cheeses]
      summary: Read a cheese
      parameters: [{name: slices, in: query, schema: {type: integer}, description: The maximum number of slices to return.}]
      responses: {"200": {description: The cheese., content: {application/json: {schema: {$ref: "#/components/schemas/Cheese"}}}}}
    delete: {tags: [Cheeses], summary: Discard a cheese, responses: {"204": {description: Discarded.}}}
components:
  schemas:
    Cheese:
      properties:
        milk: {type: string, description: What it is made from. The label names the farm.}
        weight: {type: integer, description: The weight includes the rind.}
