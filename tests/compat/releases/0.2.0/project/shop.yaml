openapi: 3.1.0
info: {title: Shop, version: "1", description: Sells lamps.}
servers: [{url: "https://shop.example.com", description: The live shop.}]
security: [{token: []}]
tags: [{name: orders, description: Orders of lamps.}]
paths:
  /orders/{id}:
    get:
      operationId: getOrder
      tags: [orders]
      summary: Read an order
      parameters:
        - {name: id, in: path, required: true, description: The number of the order., schema: {type: integer}}
      responses:
        "200":
          description: The order.
          content: {application/json: {schema: {$ref: "#/components/schemas/Order"}, example: {count: 2}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: A token from your account.}
  schemas:
    Order:
      type: object
      description: An order of lamps.
      properties:
        count: {type: integer, minimum: 1, description: How many lamps to send.}
        note: {type: [string, "null"], description: A note for the courier.}
