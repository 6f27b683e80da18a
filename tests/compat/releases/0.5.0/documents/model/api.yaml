# yaml-language-server: $schema=.schema/api.json
format: 5
title: Bakery
sources:
- name: bakery
  format: openapi-v2
  title: Bakery
  version: '1.0'
  description: Bakes bread.
  tags:
  - name: loaves
    operations: [GET /loaves]
- name: crds
  format: crd
- name: mill
  format: openapi-v3
  title: Mill
  version: '1.0'
  description: |-
    Grinds **grain** into flour.

    - Bring your own sacks.
    - Pay in `coins`.
  tags:
  - name: sacks
    description: Sacks of flour.
    operations: [GET /sacks]
groups:
- name: baking.example.com
  folder: baking
