# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: getOrder
  method: GET
  path: /orders/{id}
  summary: Read an order
  servers: ['https://shop.example.com']
  security:
  - - scheme: token
  produces: [application/json]
  source: shop.yaml
  tag: orders
  parameters: [id]
  responses:
  - code: '200'
    description: The order.
    type: ref("Order")
    content:
    - name: application/json
    examples:
    - media_type: application/json
      value:
        count: 2
