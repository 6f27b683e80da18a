# See openapi.yaml. These are the files of a hand-written model, by stem. `hide` can name each of the parts too.
discovery:
  title: Library
  servers: ["https://example.com"]
  all: {produces: [application/json]}
  operations:
    - summary: List okpublic
      tag: Books
      method: GET
      path: /books
      parameters: [zqparameter]
      responses: [{code: 200, description: Fine., type: Book}]
    - {summary: zqsummary, tag: Books, method: GET, path: /zqoperation, responses: [{code: 204, description: zqreply.}], internal: true}
parameters:
  parameters: [{key: zqparameter, name: zqparameter, in: query, type: string, description: zqtext., internal: true}]
definitions/book:
  definitions:
    - name: Book
      description: An okpublic book.
      example: {id: a, zqfield: zqenum}
      fields:
        - {name: id, type: string}
        - {name: zqfield, type: string, description: zqtext., enum: [zqenum, zqdefault], default: zqdefault, internal: true}
