# yaml-language-server: $schema=.schema/api.json
format: 2
title: Ferry
sources:
- name: ferry.yaml
  format: openapi-v3
  title: Ferry
  version: '1'
  tags:
  - name: Routes
    description: Start here.
  left_out:
  - reason: operation-keyword
    what: x-displayName
    explanation: not supported
  - reason: operation-keyword
    what: x-tagGroups
    explanation: not supported
