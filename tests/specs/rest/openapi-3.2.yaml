openapi: 3.2.0
info: {title: Kiln feed, version: "1"}
servers: [{url: "https://kilns.example.com"}]
tags:
  - {name: studio, summary: Pottery studio}
  - {name: kilns, summary: Kiln control, parent: studio}
paths:
  /kilns:
    post:
      operationId: startFiring
      summary: Start a firing
      tags: [kilns]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [program], properties: {program: {type: string}, hold: {type: integer}}}
            examples:
              bisque: {summary: A slow bisque firing, dataValue: {program: slow-bisque, hold: 20}}
              glaze: {serializedValue: '{"program": "glaze"}'}
      responses: {"204": {summary: The firing has started}}
    query:
      operationId: findFirings
      summary: Find firings
      tags: [kilns]
      parameters:
        - name: cones
          in: query
          explode: false
          schema: {type: array, items: {type: integer}}
          examples: {low: {serializedValue: "cones=4,6"}}
      requestBody: {content: {application/json: {schema: {type: object, properties: {since: {type: string}}}}}}
      responses:
        "200":
          description: The matching firings.
          content:
            text/csv:
              examples:
                one: {dataValue: [{program: raku}], serializedValue: "program\nraku\n"}
    additionalOperations:
      PROPFIND:
        operationId: inspectKilns
        summary: Inspect the kilns
        tags: [kilns]
        parameters:
          - {name: selector, in: querystring, content: {application/json: {schema: {type: object}}}}
        responses:
          "207":
            description: The state of each kiln.
            content:
              application/xml:
                schema:
                  type: object
                  xml: {name: kiln}
                  properties:
                    id: {type: integer, example: 7, xml: {nodeType: attribute}}
                    state: {type: string, example: cooling, xml: {nodeType: text}}
  /kilns/feed:
    get:
      operationId: followTemperature
      summary: Follow the temperature
      tags: [kilns]
      parameters:
        - name: filter
          in: querystring
          required: true
          content:
            application/x-www-form-urlencoded:
              schema: {type: object, required: [kiln], properties: {kiln: {type: integer, example: 7}}}
      responses:
        "200":
          description: One reading at a time.
          content:
            application/jsonl:
              itemSchema:
                type: object
                properties:
                  celsius: {type: integer, example: 950, description: The temperature inside.}
            text/event-stream:
              itemSchema:
                type: object
                description: One event for each reading.
                properties:
                  event: {const: reading}
                  data: {type: string, example: "950"}
