openapi: 3.0.3
info: {title: Loom API, version: "1"}
paths:
  /looms:
    get:
      tags: [Looms]
      summary: Read a loom
      responses: {"200": {description: The loom., content: {application/json: {schema: {$ref: "#/components/schemas/Loom"}}}}}
    delete: {tags: [Looms], summary: Scrap a loom, responses: {"204": {description: Scrapped.}}}
components:
  schemas:
    Loom:
      properties:
        name: {type: string, maxLength: 300, description: The name on the frame.}
        yarn: {type: string, enum: [wool, linen, nettle], description: What it weaves.}
