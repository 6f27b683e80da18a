openapi: 3.0.3
info: {title: Hives, version: "1"}
servers:
- {url: "https://hives.example.com"}
- {url: "https://secret.example.com", x-internal: true}
tags:
- {name: hives}
- {name: secret-tag, x-internal: true}
paths:
  /health:
    get: {operationId: health, tags: [hives], responses: {"200": {description: Responses}}}
  /secret:
    get: {operationId: secret, tags: [secret-tag], x-internal: true, responses: {"200": {description: A secret.}}}
  /hives:
    post:
      operationId: addHive
      tags: [hives]
      deprecated: true
      x-sunset: "2099-01-01"
      description: |
        Adds a hive
        to the *apiary*,<br>near the others.

        1) Lift the roof.
      parameters: [{name: debug, in: query, description: A hidden switch., schema: {type: boolean}}]
      requestBody: {x-internal: true, description: A secret body., content: {text/plain: {schema: {type: string}}}}
      responses:
        "200":
          description: The new hive.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Hive"}
              examples: {trial: {x-internal: true, value: {fan: secret}}}
        "418": {x-internal: true, description: A secret response.}
components:
  securitySchemes:
    secretKey: {type: http, scheme: basic, x-internal: true}
  schemas:
    Hive:
      type: object
      required: [oil]
      properties:
        wall: {type: string, description: The wall is thick.}
        body: {type: string, description: The frame.}
        picture: {type: string, description: The frame.}
        fan: {type: string, description: The fan runs slowly.}
        glaze: {type: string, description: The color of the glaze.}
        queen_age: {type: integer, title: Queen Age, deprecated: true, x-sunset: "2099-01-01"}
        secret: {type: string, x-internal: true}
        floor: {type: string, description: The floor is flat.}
        oil: {type: string, description: The finish., deprecated: true, x-sunset: "2099-01-01"}
        stand:
          allOf:
          - oneOf: [{properties: {legs: {type: integer}}}, {properties: {rope: {type: string}}}]
          - oneOf: [{properties: {oak: {type: boolean}}}, {properties: {steel: {type: boolean}}}]
