# yaml-language-server: $schema=.schema/api.json
format: 8
title: Tides
sources:
- name: api
  format: openapi-v3
  title: Tides
  version: '1'
  tags:
  - name: tides
    operations: [GET /tide]
- name: buoy
  format: crd
groups:
- name: sea.example.com
  folder: sea
operation_order: path
