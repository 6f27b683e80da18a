# yaml-language-server: $schema=../.schema/definition.json
slug: upload-label-body
source: parcels.yaml
definitions:
- name: operations.uploadLabel.body
  heading: uploadLabel.body
  fields:
  - name: image
    type: string(binary)
    required: true
    description: A picture of the label.
