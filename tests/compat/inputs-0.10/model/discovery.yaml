title: Pottery
version: '2.0'
license: {name: MIT License, identifier: MIT}
contact: {name: The studio, email: studio@example.com}
terms_of_service: https://example.com/terms
servers: [https://pottery.example.com]
tags:
- {name: firings, title: Firings, description: 'Read [the safety rules](guides/safety.md) first.'}
tag_groups: [{name: Studio, tags: [firings]}]
operations:
- id: FiringsController_startFiring
  tag: firings
  method: POST
  path: /firings
  body: {type: GlazeFiring}
  responses: [{code: 204}]
