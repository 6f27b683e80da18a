openapi: 3.1.0
info: {title: Parcels, version: "1.0", description: Sends parcels.}
servers: [{url: "https://parcels.example.com/v1", description: The live service.}]
security: [{token: []}]
tags: [{name: parcels, description: Parcels on their way.}, {name: labels, description: Printed labels.}]
paths:
  /parcels:
    post:
      operationId: sendParcel
      tags: [parcels, labels]
      summary: Send a parcel
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Parcel"}
            examples:
              letter: {summary: A letter, value: {weight: 20, to: {locker: A7}}}
              box: {summary: A box, value: {weight: 900, to: {street: Mill Lane}}}
      responses:
        "201":
          description: The parcel was accepted.
          headers: {Location: {description: The URL of the parcel., schema: {type: string}}}
          content: {application/xml: {schema: {$ref: "#/components/schemas/Parcel"}}}
      callbacks:
        delivered:
          "{$request.body#/notify}":
            post: {summary: Report a delivery, responses: {"204": {description: The report was received.}}}
  /parcels/{id}/label:
    put:
      operationId: uploadLabel
      tags: [labels]
      summary: Upload a label
      parameters:
        - {name: id, in: path, required: true, description: The number of the parcel., schema: {type: integer}}
      requestBody:
        content:
          multipart/form-data:
            schema:
              type: object
              required: [image]
              properties: {image: {type: string, format: binary, description: A picture of the label.}}
            encoding: {image: {contentType: image/png}}
      responses: {"204": {description: The label was stored.}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: A token from your account.}
  schemas:
    Parcel:
      type: object
      description: Something to deliver.
      xml: {name: parcel}
      required: [weight]
      properties:
        weight: {type: integer, minimum: 1, description: The weight in grams.}
        notify: {type: string, description: Where to report the delivery.}
        to:
          description: The destination.
          oneOf: [{$ref: "#/components/schemas/Locker"}, {$ref: "#/components/schemas/Address"}]
    Locker:
      type: object
      required: [locker]
      properties: {locker: {type: string, description: The code on its door.}}
    Address:
      type: object
      required: [street]
      properties: {street: {type: string, description: The street and the house.}}
