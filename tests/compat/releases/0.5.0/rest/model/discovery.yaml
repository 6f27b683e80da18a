# yaml-language-server: $schema=.schema/discovery.json
operations:
- id: sendParcel
  method: POST
  path: /parcels
  summary: Send a parcel
  servers: ['https://parcels.example.com/v1']
  security:
  - - scheme: token
  body:
    type: ref("Parcel")
    content:
    - name: application/json
    examples:
    - name: letter
      media_type: application/json
      description: A letter
      value:
        weight: 20
        to:
          locker: A7
    - name: box
      media_type: application/json
      description: A box
      value:
        weight: 900
        to:
          street: Mill Lane
  consumes: [application/json]
  produces: [application/xml]
  source: parcels.yaml
  tag: parcels
  other_tags: [labels]
  api_type: rest
  responses:
  - code: '201'
    description: The parcel was accepted.
    type: ref("Parcel")
    content:
    - name: application/xml
      xml_root: Parcel
    headers:
    - name: Location
      type: string
      description: The URL of the parcel.
- id: uploadLabel
  method: PUT
  path: /parcels/{id}/label
  summary: Upload a label
  servers: ['https://parcels.example.com/v1']
  security:
  - - scheme: token
  body:
    type: operations.uploadLabel.body
    content:
    - name: multipart/form-data
    encoding:
    - field: image
      media_type: multipart/form-data
      content_type: image/png
  consumes: [multipart/form-data]
  source: parcels.yaml
  tag: labels
  api_type: rest
  parameters: [id]
  responses:
  - code: '204'
    description: The label was stored.
- id: postdelivered (POST /parcels)
  method: POST
  path: delivered (POST /parcels)
  webhook: true
  summary: Report a delivery
  servers: ['{$request.body#/notify}']
  source: parcels.yaml
  tag: parcels
  api_type: rest
  responses:
  - code: '204'
    description: The report was received.
