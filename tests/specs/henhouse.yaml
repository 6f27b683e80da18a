openapi: 3.0.3
info: {title: Henhouse, version: "1", description: Keeps track of the hens and their eggs.}
externalDocs: {description: The handbook of the farm., url: "https://example.com/handbook"}
servers: [{url: "https://api.example.com", description: The only server}]
security: [{key: []}]
tags:
- name: hens
  x-displayName: Laying hens
  description: The birds that lay eggs.
  externalDocs: {description: How hens are kept, url: "https://example.com/hens"}
paths:
  /hens:
    get:
      operationId: list_hens
      tags: [hens]
      description: Manage the hens of the farm.
      parameters:
      - {name: page_size, in: query, description: How many to return., schema: {type: integer, title: Page Size}}
      responses:
        "200":
          description: All of them.
          headers:
            X-Total: {description: How many there are., schema: {type: integer, title: X-Total}}
          content:
            application/json:
              schema: {type: array, title: Response List Hens, items: {$ref: "#/components/schemas/Hen"}}
    post:
      operationId: adopt_hen
      tags: [hens, Daily chores]
      description: Manage the hens of the farm.
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Hen"}
      responses:
        "201":
          description: It has moved in.
          content:
            application/json:
              schema: {type: object, properties: {perch_no: {type: integer, title: Perch No}}}
  /eggs:
    get:
      tags: [Daily chores]
      description: Count the eggs. Cracked ones are left out.
      responses: {"204": {description: There are none.}}
    delete:
      tags: [Daily chores]
      summary: Collect the eggs
      responses: {"204": {description: The nests are empty.}}
components:
  securitySchemes:
    key: {type: apiKey, in: header, name: X-Key, description: The key of the gate.}
  schemas:
    Hen:
      type: object
      title: Hen
      description: A bird of the farm.
      externalDocs: {description: Breeds and their needs, url: "https://example.com/breeds"}
      properties:
        body_weight: {type: number, title: Body Weight, description: In grams.}
        nick: {type: string, title: What the children call it}
        home_nest: {type: object, title: Home Nest, properties: {row_no: {type: integer, title: Row No}}}
