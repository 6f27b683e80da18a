# yaml-language-server: $schema=.schema/api.json
format: 5
sources:
- name: kiln.yaml
  format: crd
groups:
- name: pottery.example.com
  folder: pottery
