# yaml-language-server: $schema=.schema/api.json
format: 6
title: Hives
sources:
- name: api
  format: openapi-v3
  title: Hives
  version: '1'
  servers:
  - url: https://hives.example.com
  - url: https://secret.example.com
    internal: true
  security_schemes:
  - name: secretKey
    type: http
    scheme: basic
    internal: true
  tags:
  - name: hives
    operations: [GET /health, POST /hives]
  - name: secret-tag
    internal: true
    operations: [GET /secret]
- name: mirror
  format: openapi-v3
  title: Hives
  version: '1'
  servers:
  - url: https://mirror.example.com
  left_out:
  - reason: second-server
    what: GET /health on https://mirror.example.com
    explanation: already defined for another server
