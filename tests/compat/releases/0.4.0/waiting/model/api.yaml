# yaml-language-server: $schema=.schema/api.json
format: 4
sources:
- name: kiln.yaml
  format: crd
groups:
- name: pottery.example.com
  folder: pottery
