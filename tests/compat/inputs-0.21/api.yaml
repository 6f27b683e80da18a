openapi: 3.0.3
info: {title: Cellar API, version: "1"}
paths:
  /casks:
    get:
      tags: [Casks]
      summary: Read a cask
      responses: {"200": {description: The cask., content: {application/json: {schema: {$ref: "#/components/schemas/Cask"}}}}}
    delete: {tags: [Casks], summary: Scrap a cask, responses: {"204": {description: Scrapped.}}}
components:
  schemas:
    Cask:
      properties:
        size: {type: integer, description: It holds 100 centilitres.}
        stack: {type: integer, description: A stack has 2 dozen.}
        wood: {type: string, enum: [oak, chestnut], description: What it is made of.}
