# yaml-language-server: $schema=.schema/api.json
format: 4
title: Stock
sources:
- name: api.json
  format: openapi-v2
  title: Stock
  version: '1'
- name: crd.yaml
  format: crd
- name: shop.yaml
  format: openapi-v3
  title: Shop
  version: '1'
  description: Sells lamps.
  servers:
  - url: https://shop.example.com
    description: The live shop.
  security_schemes:
  - name: token
    type: http
    description: A token from your account.
    scheme: bearer
  tags:
  - name: orders
    description: Orders of lamps.
    operations: ['GET /orders/{id}']
groups:
- name: light.example.com
  folder: light
- name: meta
  folder: meta
- name: stock.example.com
  folder: stock
