# For test_random_parts.py, which adds the texts and chooses the private parts. It has every way to use another part.
openapi: 3.1.0
info: {title: Ferries, version: "1"}
servers: [{url: "https://api.example.com"}, {url: "https://staging.example.com"}]
tags: [{name: Trips}, {name: Crew}, {name: Cargo}]
security: [{login: [trips]}, {key: []}]
paths:
  /trips:
    get:
      operationId: listTrips
      tags: [Trips]
      parameters:
        - {name: day, in: query, schema: {type: string}}
        - {name: port, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Page"}
      responses:
        "200":
          headers: {Total: {schema: {type: integer}}}
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Trip"}}}}
        "404": {$ref: "#/paths/~1rota/post/responses/404"}
        "429": {$ref: "#/components/responses/Busy"}
    post:
      operationId: bookTrip
      tags: [Trips]
      security: [{login: [trips, book]}]
      parameters: [{$ref: "#/paths/~1trips/get/parameters/1"}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                seat: {type: object, properties: {deck: {type: integer}}}
                payment: {$ref: "#/components/schemas/Payment"}
      responses:
        "201": {content: {application/json: {schema: {$ref: "#/components/schemas/Trip"}}}}
        "409": {content: {text/plain: {schema: {$ref: "#/paths/~1rota/post/responses/418/content/text~1plain/schema"}}}}
  /rota:
    post:
      operationId: planRota
      tags: [Crew]
      security: [{login: [rota]}, {badge: []}]
      parameters: [{$ref: "#/components/parameters/Page"}, {name: shift, in: header, schema: {type: string}}]
      requestBody: {$ref: "#/components/requestBodies/Rota"}
      responses:
        "200": {content: {application/json: {schema: {$ref: "#/components/schemas/Sailor"}}}}
        "404": {headers: {Hint: {schema: {type: string}}}}
        "418": {content: {text/plain: {schema: {type: string, maxLength: 80}}}}
  /cargo:
    put:
      operationId: loadCargo
      tags: [Cargo, Crew]
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Crate"}
            examples: {light: {value: {weight: 1}}, heavy: {value: {weight: 900}}}
      responses:
        "200": {content: {application/json: {schema: {type: object, properties: {bay: {type: integer}}}}}}
        "429": {$ref: "#/components/responses/Busy"}
components:
  parameters:
    Page: {name: page, in: query, schema: {type: integer}}
  requestBodies:
    Rota: {content: {application/json: {schema: {$ref: "#/components/schemas/Rota"}}}}
    Unused: {content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Sailor"}}}}}
  responses:
    Busy: {content: {application/json: {schema: {$ref: "#/components/schemas/Problem"}}}}
  securitySchemes:
    key: {type: apiKey, in: header, name: Key}
    badge: {type: http, scheme: bearer}
    login:
      type: oauth2
      flows:
        clientCredentials: {tokenUrl: "https://example.com/token", scopes: {trips: "", book: "", rota: "", spare: ""}}
  schemas:
    Trip:
      allOf:
        - type: object
          properties:
            port: {$ref: "#/components/schemas/Sailor/properties/port"}
            leg:
              type: object
              properties: {quay: {$ref: "#/components/schemas/Trip/allOf/0/properties/leg/definitions/quay"}}
              definitions:
                quay: {type: object, properties: {depth: {type: integer}}}
                buoy: {type: object, properties: {colour: {type: string}}}
        - {type: object, properties: {fuel: {type: integer}}}
    Sailor:
      type: object
      properties:
        pay: {$ref: "#/components/schemas/Sailor/$defs/Pay"}
        port: {type: string}
        cabin: {type: object, properties: {bunk: {type: integer}}}
      $defs:
        Pay: {type: object, properties: {band: {type: string}}}
        Bonus: {type: object, properties: {next: {$ref: "#/components/schemas/Sailor/$defs/Bonus"}}}
        Medal: {type: object, properties: {metal: {$ref: "#/components/schemas/Metal"}}}
    Metal: {type: string}
    Rota:
      type: object
      properties:
        cabin: {$ref: "#/components/schemas/Sailor/properties/cabin"}
        watches: {type: object, additionalProperties: {type: object, properties: {hour: {type: integer}}}}
    Payment:
      oneOf: [{$ref: "#/components/schemas/Card"}, {$ref: "#/components/schemas/Voucher"}]
      discriminator: {propertyName: method, mapping: {card: Card, voucher: "#/components/schemas/Voucher"}}
    Card: {type: object, properties: {method: {type: string}, number: {type: string}}}
    Voucher: {type: object, properties: {method: {type: string}, code: {type: string}}}
    Load: {type: object, properties: {weight: {type: integer}}}
    Crate:
      allOf:
        - {$ref: "#/components/schemas/Load"}
        - type: object
          properties:
            seal: {anyOf: [{type: object, properties: {wax: {type: string}}}, {type: "null"}]}
            label: {oneOf: [{type: string}, {type: object, properties: {text: {type: string}}}]}
    Problem: {type: object, properties: {reason: {type: string}}}
    Timetable: {type: object, properties: {season: {type: string}}}
