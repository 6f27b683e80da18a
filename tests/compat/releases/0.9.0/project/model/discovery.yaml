title: Garden
servers: [https://garden.example.com]
operations:
- id: plantSeed
  tag: Seeds
  method: POST
  path: /seeds
  body: {type: Seed}
  responses: [{code: 204}]
- id: readTide
  method: GET
  path: /tide
  produces: [application/json]
  source: api
  tag: tides
  api_type: rest
  responses:
  - code: '200'
    description: OK
    type: ref("Tide")
    content:
    - name: application/json
