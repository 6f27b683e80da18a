openapi: 3.0.3
info: {title: Ferry API, version: "1.0", description: "Book a crossing from `{{ port }}`.\n\n::: tip"}
tags: [{name: Tickets}, {name: "Boats {{ port }}"}]
paths:
  /tickets:
    post:
      tags: [Tickets]
      operationId: buyTicket
      summary: Buy a ticket
      description: |
        Prints `{{ .Name }}`, {{ port }}, `[[ port ]]`, `${#seats}` and `{{ git_revision_date_localized }}`.

        ::: ferry

        ```python exec="on"
        {% include-markdown "parts/port.md" %}
        {{ read_csv('ports.csv') }}
        ```
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Ticket'}}}}
      responses: {"201": {description: The ticket., content: {application/json: {schema: {$ref: '#/components/schemas/Ticket'}}}}}
  /boats:
    get:
      tags: ["Boats {{ port }}"]
      operationId: listBoats
      summary: List boats
      parameters: [{name: limit, in: query, description: The most boats to return., schema: {type: integer}}]
      responses: {"200": {description: The boats.}}
components:
  schemas:
    Ticket: {type: object, description: One crossing., properties: {seat: {type: string, description: The seat.}}}
