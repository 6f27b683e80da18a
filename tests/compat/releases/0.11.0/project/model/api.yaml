# yaml-language-server: $schema=.schema/api.json
format: 10
title: Library
sources:
- name: api
  format: openapi-v3
  title: Library
  version: '1.0'
  tags:
  - name: loans
    operations: [GET /loans]
  keeps_zero_defaults: true
