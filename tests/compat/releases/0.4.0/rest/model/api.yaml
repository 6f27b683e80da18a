# yaml-language-server: $schema=.schema/api.json
format: 4
title: Parcels
sources:
- name: parcels.yaml
  format: openapi-v3
  title: Parcels
  version: '1.0'
  description: Sends parcels.
  servers:
  - url: https://parcels.example.com/v1
    description: The live service.
  security_schemes:
  - name: token
    type: http
    description: A token from your account.
    scheme: bearer
  tags:
  - name: parcels
    description: Parcels on their way.
    operations: [POST /parcels, POST delivered (POST /parcels)]
  - name: labels
    description: Printed labels.
    operations: [POST /parcels, 'PUT /parcels/{id}/label']
