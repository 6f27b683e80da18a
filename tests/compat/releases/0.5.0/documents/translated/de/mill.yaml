# The public API of the mill.
openapi: 3.0.3
info:
  title: Ü Mill
  version: "1.0"
  description: |
    Ü Grinds **grain** into flour.

    - Ü Bring your own sacks.
    - Ü Pay in `coins`.
tags:
  - {name: sacks, description: "Ü Sacks of flour.", "x-displayName": "Ü sacks"}
paths:
  /sacks:
    get:
      operationId: listSacks
      tags: [sacks]
      summary: Ü List the sacks  # Shown in the menu.
      responses:
        "200":
          description: Ü The sacks in the store.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sack"}
components:
  schemas:
    Sack:
      type: object
      description: Ü A sack of flour.
      properties:
        weight: {type: integer, description: "Ü The weight in kilograms."}
        owner: {type: string, description: Nobody has translated this.}
