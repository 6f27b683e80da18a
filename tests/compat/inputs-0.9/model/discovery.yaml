title: Garden
servers: [https://garden.example.com]
operations:
- id: plantSeed
  tag: Seeds
  method: POST
  path: /seeds
  body: {type: Seed}
  responses: [{code: 204}]
