# yaml-language-server: $schema=.schema/api.json
format: 10
sources:
- name: api
  format: crd
- name: wheels
  format: crd
  left_out:
  - reason: not-selected
    what: kinds
    explanation: not selected by --only
groups:
- name: studio.example.com
  folder: studio
