# Each private name, text and value has a word that starts with `zq`. Every output must keep the word `okpublic`.
openapi: 3.1.0
info:
  title: Shop
  version: "1"
  contact: {name: zqcontact, email: zqmail@example.com, x-internal: true}
  license: {name: zqlicense, x-internal: true}
  x-logo: {url: "https://example.com/zqlogo.png", x-internal: true}
externalDocs: {url: "https://zqapidocs.example.com", x-internal: true}
servers:
  - url: https://api.example.com
  - {url: "https://zqserver.example.com", description: zqservertext, x-internal: true}
  - url: https://{zqvariable}.example.com
    variables: {zqvariable: {default: zqvariabledefault, x-internal: true}}
tags:
  - {name: Orders, externalDocs: {url: "https://zqtagdocs.example.com", x-internal: true}}
  - {name: zqtag, description: zqtagtext., x-internal: true}
x-tagGroups:
  - {name: Shop, tags: [Orders]}
  - {name: zqgroup, tags: [zqgrouptag], x-internal: true}
security: [{key: []}, {zqscheme: []}, {login: []}]
paths:
  /orders:
    post:
      operationId: makeOrder
      summary: Order okpublic
      tags: [Orders]
      externalDocs: {url: "https://zqdocs.example.com", description: zqdocstext, x-internal: true}
      x-badges: [{name: Beta}, {name: zqbadge, x-internal: true}]
      x-codeSamples:
        - {lang: Go, label: zqsamplelabel, source: zqsamplecode, x-internal: true}
        - {lang: C, source: order()}
      parameters:
        - {name: zqparameter, in: query, description: zqparametertext., schema: {enum: [zqparameterenum]}, x-internal: true}
        - {name: zqfilter, in: query, content: {application/json: {schema: {type: object}, x-internal: true}}}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Order"}
            examples:
              plain: {summary: Plain, value: {id: a, zqfield: zqfieldvalue}}
              zqexample: {summary: zqexampletext, value: {id: zqexamplevalue}, x-internal: true}
          text/zqmedia: {schema: {$ref: "#/components/schemas/Zqmediatype"}, example: zqmediaexample, x-internal: true}
      responses:
        "200":
          description: Fine.
          content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}
          headers: {zqheader: {description: zqheadertext., schema: {type: string}, x-internal: true}}
          links: {zqlink: {operationId: makeOrder, description: zqlinktext, x-internal: true}}
        "418": {description: zqresponsetext., x-internal: true}
      callbacks:
        done: {$ref: "#/components/callbacks/zqsharedcallback"}
        zqcallback:
          x-internal: true
          "{$request.body#/zqcallbackurl}": {post: {summary: zqcallbacksummary, responses: {"204": {description: Done.}}}}
  /pay:
    post:
      summary: Pay
      tags: [Orders]
      requestBody:
        content:
          application/json:
            schema:
              oneOf: [{$ref: "#/components/schemas/Card"}, {$ref: "#/components/schemas/Zqsubtype"}]
              discriminator: {propertyName: method}
            examples:
              zqsubtypeexample: {summary: zqsubtypetext, value: {method: Zqsubtype}}
              card: {value: {method: Card}}
      responses: {"204": {description: Done.}}
  /receipts:
    post:
      summary: Upload
      tags: [Orders]
      requestBody:
        content:
          multipart/form-data:
            schema: {type: object, properties: {scan: {type: string}}}
            encoding: {scan: {contentType: image/zqencoding, x-internal: true}}
      responses:
        "200":
          description: Fine.
          content:
            application/json:
              schema:
                oneOf: [{$ref: "#/components/schemas/Card"}, {$ref: "#/components/schemas/Order"}]
                discriminator: {propertyName: method, mapping: {zqchoice: Card}, x-internal: true}
  /zqoperation:
    get:
      operationId: zqoperationid
      summary: zqoperationsummary
      tags: [zqoperationtag]
      responses:
        "200": {description: zqreply., content: {application/json: {schema: {$ref: "#/components/schemas/Zqorphan"}}}}
      x-internal: true
  /zqpath: {get: {summary: zqpathsummary, responses: {"204": {description: Done.}}}, x-internal: true}
  /zqtagged: {get: {summary: zqtaggedsummary, tags: [zqtag], responses: {"204": {description: Done.}}}}
  /zqgrouped: {get: {summary: zqgroupedsummary, tags: [zqgrouptag], responses: {"204": {description: Done.}}}}
webhooks:
  zqhook: {post: {summary: zqhooksummary, responses: {"204": {description: Done.}}, x-internal: true}}
components:
  callbacks:
    zqsharedcallback:
      x-internal: true
      "{$request.body#/url}": {post: {summary: zqsharedsummary, responses: {"204": {description: Done.}}}}
  securitySchemes:
    key: {type: http, scheme: bearer}
    zqscheme: {type: apiKey, in: header, name: zqschemeheader, description: zqschemetext., x-internal: true}
    login:
      type: oauth2
      flows:
        clientCredentials: {tokenUrl: "https://example.com/token", scopes: {}}
        password: {tokenUrl: "https://example.com/zqflow", scopes: {zqscope: zqscopetext}, x-internal: true}
  schemas:
    Order:
      type: object
      description: An okpublic order.
      externalDocs: {url: "https://zqtypedocs.example.com", x-internal: true}
      required: [id, zqfield]
      dependentRequired: {zqfield: [id]}
      properties:
        id: {type: string, xml: {name: zqelement, x-internal: true}}
        zqfield: {type: string, title: zqtitle, description: zqtext., default: zqdefault, pattern: ^zq|zqpattern, x-internal: true}
        state: {oneOf: [{const: open}, {const: zqconstant, description: zqconstanttext, x-internal: true}], examples: [zqconstant]}
        size: {oneOf: [{const: s}, {const: m}, {const: zqsize, x-internal: true}], default: zqsize}
        payer: {oneOf: [{type: string}, {$ref: "#/components/schemas/Zqalternative", x-internal: true}]}
    Card: {type: object, properties: {method: {type: string}}}
    Zqsubtype: {type: object, properties: {method: {type: string}}, x-internal: true}
    Zqalternative: {type: object, properties: {zqalternativefield: {type: string}}}
    Zqmediatype: {type: object, description: zqmediatypetext., properties: {zqmediatypefield: {type: string}}}
    Zqorphan: {type: object, description: zqorphantext., properties: {zqorphanfield: {type: string}}}
    Zqtype: {type: object, description: zqtypetext., properties: {zqtypefield: {type: string}}, x-internal: true}
