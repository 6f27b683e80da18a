openapi: 3.0.3
info: {title: Locker API, version: 1.10}
paths:
  /lockers:
    get:
      tags: [Lockers]
      summary: Read a locker
      responses: {"200": {description: The locker., content: {application/json: {schema: {$ref: "#/components/schemas/Locker"}}}}}
    delete: {tags: [Lockers], summary: Free a locker, responses: {"204": {description: Freed.}}}
components:
  schemas:
    Locker:
      description: A locker at the station.
      properties:
        size: {type: integer}
