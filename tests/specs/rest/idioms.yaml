openapi: 3.1.0
info: {title: Ferry, version: "1"}
x-tagGroups:
- {name: Travel, tags: [Routes, Bookings]}
tags:
- {name: Routes, description: Start here.}
- {name: Floating IPs}
- {name: Bookings, x-displayName: 1. Your bookings}
paths:
  /routes:
    post: {tags: [Routes], summary: Add a route, responses: {"204": {description: Added.}}}
    get:
      tags: [Routes]
      summary: List routes
      parameters: [{name: fuel, in: query, schema: {$ref: "#/components/schemas/Fuel"}}]
      responses: {"204": {description: The routes.}}
  /addresses:
    get: {tags: [Floating IPs], summary: List addresses, responses: {"204": {description: The addresses.}}}
  /bookings:
    post:
      tags: [Bookings]
      summary: Book a crossing
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Boat"}}}}
      responses: {"204": {description: Booked.}}
components:
  schemas:
    Fuel: {type: string, enum: [diesel, petrol], default: diesel, description: What the engine burns.}
    Boat:
      type: object
      description: A boat on the ferry.
      properties:
        name: {type: string, description: The name on the hull.}
        fuel:
          anyOf: [{$ref: "#/components/schemas/Fuel"}, {nullable: true}]
        licence:
          oneOf:
          - {const: 1, title: Inland, description: "Rivers only.\n\nCanals count as rivers."}
          - {const: 2, title: "Open sea: any distance"}
        id:
          anyOf: [{type: integer, minimum: 0, description: A serial number.}, {type: string, format: uuid}]
        payment:
          discriminator: {propertyName: by}
          oneOf:
          - {type: object, required: [by], properties: {by: {const: card}, number: {type: string, description: The card number.}}}
          - {type: object, required: [by], properties: {by: {const: cash}}}
