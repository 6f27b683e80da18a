openapi: 3.0.3
info: {title: Tides, version: "1"}
paths:
  /tide:
    get:
      operationId: readTide
      tags: [tides]
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Tide"}}}
components:
  schemas:
    Tide:
      type: object
      required: [height, rising]
      properties:
        height: {type: integer}
        rising: {type: boolean, default: false}
        gauge: {type: string, description: The referent's name.}
        moon: {type: string, description: The moon is full.}
