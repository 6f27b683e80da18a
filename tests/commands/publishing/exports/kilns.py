"""A REST document for the tests of exports."""

KILNS = """\
openapi: 3.0.3
info: {title: Kilns, version: "1", description: Book and fire the kilns of a pottery.}
tags: [{name: Shelves}, {name: Firings}, {name: Accounts}]
x-tagGroups: [{name: Workshop, tags: [Shelves, Firings]}]
paths:
  /accounts:
    get: {tags: [Accounts], summary: List the accounts, responses: {"204": {description: None yet.}}}
  /shelves/{shelf id}:
    delete:
      tags: [Shelves]
      summary: Empty a shelf
      parameters: [{name: shelf id, in: path, required: true, schema: {type: string}}]
      responses: {"204": {description: It is empty.}}
  /kilns/{kiln}/firings:
    post:
      tags: [Firings]
      summary: Start a firing
      parameters: [{name: kiln, in: path, required: true, schema: {type: string}}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                ramp: {type: object, properties: {rate: {type: integer, description: Degrees in an hour.}}}
      responses:
        "201":
          description: The firing has started.
          headers: {Location: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: "#/components/schemas/Firing"}}}
        "409":
          description: The kiln is hot.
          content: {application/json: {schema: {type: object, properties: {until: {type: string}}}}}
components:
  schemas:
    Firing:
      type: object
      properties:
        $cone: {type: object, properties: {number: {type: integer}}}
"""
