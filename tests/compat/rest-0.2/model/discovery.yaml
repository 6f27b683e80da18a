# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: get/addresses
  method: GET
  path: /addresses
  summary: List addresses
  source: ferry.yaml
  tag: Floating IPs
  responses:
  - code: '204'
    description: The addresses.
- id: post/bookings
  method: POST
  path: /bookings
  summary: Book a crossing
  body:
    type: ref("Boat")
  consumes: [application/json]
  source: ferry.yaml
  tag: Bookings
  responses:
  - code: '204'
    description: Booked.
- id: get/routes
  method: GET
  path: /routes
  summary: List routes
  source: ferry.yaml
  tag: Routes
  parameters: [fuel]
  responses:
  - code: '204'
    description: The routes.
- id: post/routes
  method: POST
  path: /routes
  summary: Add a route
  source: ferry.yaml
  tag: Routes
  responses:
  - code: '204'
    description: Added.
