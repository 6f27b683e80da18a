openapi: 3.0.3
info: {title: Kiln API, version: "1"}
paths:
  /kilns:
    get:
      tags: [Kilns]
      summary: Read a kiln
      responses: {"200": {description: The kiln., content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
    delete: {tags: [Kilns], summary: Scrap a kiln, responses: {"204": {description: Scrapped.}}}
components:
  schemas:
    Kiln:
      properties:
        name: {type: string, maxLength: 300, description: The name on the door.}
        hours: {type: integer, description: How long it burns.}
