# yaml-language-server: $schema=.schema/api.json
format: 9
title: Tides
sources:
- name: api
  format: openapi-v3
  title: Tides
  version: '1'
  tags:
  - name: tides
    operations: [GET /tide]
- name: pond
  format: crd
groups:
- name: garden.example.com
  folder: garden
