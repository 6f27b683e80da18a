openapi: 3.0.3
info: {title: "Teahouse", version: "1.0", description: "You can order tea."}
paths:
  /teas:
    get:
      operationId: listTeas
      summary: List the teas
      responses:
        "200":
          description: The teas in stock.
          content: {application/json: {schema: {$ref: "#/components/schemas/Tea"}}}
components:
  schemas:
    Tea:
      type: object
      description: A tea that the shop sells.
      properties:
        origin: {type: string, description: "Where the leaves grew."}
