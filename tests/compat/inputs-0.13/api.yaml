openapi: 3.0.3
info: {title: Tram API, version: '1.0'}
paths:
  /stops:
    get: {summary: List the stops, tags: [Stops], responses: {'204': {description: There are none.}}}
    delete: {summary: Close all stops, tags: [Stops], responses: {'204': {description: Done.}}}
