openapi: 3.0.3
info: {title: Ferry API, version: "1"}
paths:
  /berths:
    get:
      tags: [Berths]
      summary: Read a berth
      responses: {"200": {description: The berth., content: {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}}
    delete: {tags: [Berths], summary: Cancel a berth, responses: {"204": {description: Cancelled.}}}
components:
  schemas:
    Berth:
      properties:
        deck: {type: integer, enum: [0, 1], x-enum-varnames: [Lower, Upper], x-enum-descriptions: [Below the cars., Above the cars.]}
