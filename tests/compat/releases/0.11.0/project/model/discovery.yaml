# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: get/loans
  method: GET
  path: /loans
  summary: List the loans
  source: api
  tag: loans
  api_type: rest
  responses:
  - code: '204'
    description: There are none.
