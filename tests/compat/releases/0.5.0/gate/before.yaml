openapi: 3.0.3
info: {title: Farm, version: "1.0"}
paths:
  /fields:
    get:
      operationId: listFields
      parameters: [{name: season, in: query, schema: {type: string}}]
      responses: {"200": {description: Done.}}
  /harvests:
    get:
      operationId: listHarvests
      parameters: [{name: season, in: query, schema: {type: string}}]
      responses: {"200": {description: Done.}}
  /barns:
    get:
      operationId: listBarns
      responses: {"200": {description: Done.}}
  /tractors:
    get:
      operationId: listTractors
      responses: {"200": {description: Done.}}
