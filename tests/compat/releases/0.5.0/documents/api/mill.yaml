# The public API of the mill.
openapi: 3.0.3
info:
  title: Mill
  version: "1.0"
  description: |
    Grinds **grain** into flour.

    - Bring your own sacks.
    - Pay in `coins`.
tags:
  - {name: sacks, description: Sacks of flour.}
paths:
  /sacks:
    get:
      operationId: listSacks
      tags: [sacks]
      summary: List the sacks  # Shown in the menu.
      responses:
        "200":
          description: The sacks in the store.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sack"}
components:
  schemas:
    Sack:
      type: object
      description: A sack of flour.
      properties:
        weight: {type: integer, description: The weight in kilograms.}
        owner: {type: string, description: Nobody has translated this.}
