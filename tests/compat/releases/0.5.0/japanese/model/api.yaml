# yaml-language-server: $schema=.schema/api.json
format: 5
title: 茶屋
sources:
- name: tea
  format: openapi-v3
  title: 茶屋
  version: '1.0'
  description: お茶を注文できます。
  tags:
  - name: teas
    operations: [GET /teas]
