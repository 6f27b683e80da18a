title: Harbour
description: The harbour rents out berths.
servers: [https://harbour.example.com]
security_schemes: [{name: token, type: http, scheme: Bearer}]
all:
  tag: Berths
  security: [token]
  parameter_groups: [place]
  responses: [{code: 401, description: The token is missing.}]
operations:
- {id: listFree, method: GET, path: /berths/free}
- {id: listTaken, method: GET, path: /berths/taken}
- {id: readHours, method: GET, path: /hours, tag: Office, security: [], drop: [401, pier]}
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
