openapi: 3.0.3
info: {title: Farm, version: "1.0"}
paths:
  /fields:
    get:
      operationId: listFields
      responses: {"204": {description: Done.}}
  /harvests:
    get:
      operationId: listHarvests
      responses: {"204": {description: Done.}}
  /barns:
    get:
      operationId: listBarns
      responses: {"200": {description: Done.}}
  /tractors:
    get:
      operationId: listTractors
      responses: {"200": {description: Done.}}
