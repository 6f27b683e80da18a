openapi: 3.0.3
info: {title: Hives, version: "1"}
servers:
- {url: "https://mirror.example.com"}
paths:
  /health:
    get: {operationId: health, tags: [hives], responses: {"200": {description: Responses}}}
