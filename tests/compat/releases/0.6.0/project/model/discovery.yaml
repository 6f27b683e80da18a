# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: health
  method: GET
  path: /health
  servers: ['https://hives.example.com', 'https://secret.example.com']
  source: api
  tag: hives
  api_type: rest
  responses:
  - code: '200'
    description: Responses
- id: addHive
  method: POST
  path: /hives
  description: |-
    Adds a hive
    to the *apiary*,<br>near the others.

    1) Lift the roof.
  deprecated: true
  sunset: '2099-01-01'
  servers: ['https://hives.example.com', 'https://secret.example.com']
  body:
    type: string
    description: A secret body.
    content:
    - name: text/plain
    internal: true
  consumes: [text/plain]
  produces: [application/json]
  source: api
  tag: hives
  api_type: rest
  parameters: [debug]
  responses:
  - code: '200'
    description: The new hive.
    type: ref("Hive")
    content:
    - name: application/json
    examples:
    - name: trial
      media_type: application/json
      value:
        fan: secret
      internal: true
  - code: '418'
    description: A secret response.
    internal: true
- id: secret
  method: GET
  path: /secret
  internal: true
  servers: ['https://hives.example.com', 'https://secret.example.com']
  source: api
  tag: secret-tag
  api_type: rest
  responses:
  - code: '200'
    description: A secret.
