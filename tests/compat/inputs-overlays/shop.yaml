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
      parameters:
        - {name: id, in: path, required: true, schema: {type: integer}}
      responses:
        "200":
          description: The order.
          content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}
  /orders:
    post:
      operationId: placeOrder
      tags: [orders]
      summary: Place an order
      parameters:
        - {name: shelf, in: query, description: The shelf., schema: {type: string}}
      requestBody:
        content: {application/json: {schema: {$ref: "#/components/schemas/Order"}, example: {count: 2}}}
      responses:
        "200":
          description: The order.
          content: {application/json: {schema: {$ref: "#/components/schemas/Order"}, example: {count: 3}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: A token from your account.}
    key: {type: apiKey, in: header, name: X-Key}
  schemas:
    Order:
      type: object
      description: An order of lamps.
      properties:
        count: {type: integer, description: How many lamps to send.}
        note: {type: string, description: A note for the courier.}
