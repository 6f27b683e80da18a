openapi: 3.0.3
info: {title: Locker API, version: "1"}
servers: [{url: "https://lockers.example.com"}]
paths:
  /lockers:
    get:
      tags: [Lockers]
      summary: Read a locker
      responses: {"200": {description: The locker., content: {application/json: {schema: {$ref: "#/components/schemas/Locker"}}}}}
    delete: {tags: [Lockers], summary: Release a locker, responses: {"204": {description: Released.}}}
components:
  schemas:
    Locker:
      properties:
        bags: {type: integer, description: The maximum number of bags inside.}
        size: {type: string, enum: [small, large], description: The size of the locker.}
