# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: listLoaves
  method: GET
  path: /loaves
  summary: List the loaves
  source: bakery
  tag: loaves
  api_type: rest
  responses:
  - code: '200'
    description: The loaves on the shelf.
- id: listSacks
  method: GET
  path: /sacks
  summary: List the sacks
  produces: [application/json]
  source: mill
  tag: sacks
  api_type: rest
  responses:
  - code: '200'
    description: The sacks in the store.
    type: ref("Sack")
    content:
    - name: application/json
