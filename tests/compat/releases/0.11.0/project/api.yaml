openapi: 3.0.3
info: {title: Library, version: '1.0'}
paths:
  /loans:
    get:
      summary: List the loans
      tags: [loans]
      responses: {'204': {description: There are none.}}
