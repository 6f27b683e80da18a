# yaml-language-server: $schema=.schema/api.json
format: 1
title: Stock
sources:
- name: api.json
  format: openapi-v2
  title: Stock
  version: '1'
- name: crd.yaml
  format: crd
groups:
- name: light.example.com
  folder: light
- name: meta
  folder: meta
- name: stock.example.com
  folder: stock
