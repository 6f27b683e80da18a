group: garden.example.com
version: v1
kind: Pond
plural: ponds
scope: Cluster
operations: standard
links:
- {text: Digging a pond, url: "https://example.com/digging"}
definitions:
- name: Pond
  fields:
  - {name: width, type: integer, description: The width in metres.}
  - name: liner
    type: string
    description: The material that holds the water.
    enum: [{value: Clay, description: A layer of puddled clay.}, Rubber]
  - {name: depth, type: integer, description: The depth in metres.}
