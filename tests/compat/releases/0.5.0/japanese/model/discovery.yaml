# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: listTeas
  method: GET
  path: /teas
  summary: お茶の一覧を取得する
  produces: [application/json]
  source: tea
  tag: teas
  api_type: rest
  responses:
  - code: '200'
    description: 在庫のあるお茶です。
    type: ref("Tea")
    content:
    - name: application/json
