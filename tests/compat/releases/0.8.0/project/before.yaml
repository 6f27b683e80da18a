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
      required: [height]
      properties:
        height: {type: integer}
        gauge: {type: string, description: The referent's name.}
        remark: {type: string, description: A remark for sailors., example: The sea is calm}
        moon: {type: string, description: Nobody has translated the moon.}
