# yaml-language-server: $schema=.schema/api.json
format: 7
title: Stoves
sources:
- name: api
  format: openapi-v3
  title: Stoves
  version: '1'
  servers:
  - url: http://localhost:8080
  tags:
  - name: logs
    operations: [GET /logs, GET /shed]
groups:
- name: heat.example.com
  folder: heat
former:
- stem: definitions/log
  type: Log
