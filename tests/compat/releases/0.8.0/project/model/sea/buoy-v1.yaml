group: sea.example.com
version: v1
kind: Buoy
plural: buoys
scope: Cluster
operations:
  extends: standard
  change: {list: {parameters: [fieldSelector.buoy]}}
links:
- {text: Mooring a buoy, url: "https://example.com/mooring"}
definitions:
- name: Buoy
  fields:
  - {name: depth, type: integer, default: 12, description: The depth below the keel.}
