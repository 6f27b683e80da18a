openapi: 3.0.3
info: {title: 茶屋, version: "1.0", description: お茶を注文できます。}
paths:
  /teas:
    get:
      operationId: listTeas
      summary: お茶の一覧を取得する
      responses:
        "200":
          description: 在庫のあるお茶です。
          content: {application/json: {schema: {$ref: "#/components/schemas/Tea"}}}
components:
  schemas:
    Tea:
      type: object
      description: 店で売るお茶です。
      properties:
        origin: {type: string, description: 茶葉の産地です。}
