openapi: 3.0.3
info: {title: Stoves, version: "1"}
servers:
- {url: "http://localhost:8080"}
paths:
  /logs:
    get:
      operationId: readLog
      tags: [logs]
      description: |
        Takes a log from the pile.

        Dry logs come first.
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Log"}}}
  /shed:
    get:
      operationId: readShed
      tags: [logs]
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}
components:
  schemas:
    Log:
      type: object
      required: [bark]
      properties:
        length: {type: integer, description: The log is short.}
        owner: {type: string, description: The referent's name.}
        bark: {type: string}
    Shed:
      type: object
      x-internal: true
      properties:
        roof: {type: string, description: The roof keeps the rain out.}
    Unused:
      type: object
      x-internal: true
      description: A secret type.
