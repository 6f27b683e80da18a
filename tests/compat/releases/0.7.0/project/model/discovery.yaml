# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: readLog
  method: GET
  path: /logs
  description: |-
    Takes a log from the pile.

    Dry logs come first.
  servers: ['http://localhost:8080']
  produces: [application/json]
  source: api
  tag: logs
  api_type: rest
  responses:
  - code: '200'
    description: OK
    type: ref("Billet")
    content:
    - name: application/json
- id: readShed
  method: GET
  path: /shed
  servers: ['http://localhost:8080']
  produces: [application/json]
  source: api
  tag: logs
  api_type: rest
  responses:
  - code: '200'
    description: OK
    type: ref("Shed")
    content:
    - name: application/json
