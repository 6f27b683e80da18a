# yaml-language-server: $schema=../.schema/resource.json
group: stock.example.com
version: v1
kind: Bulb
plural: bulbs
scope: Cluster
source: api.json
definitions:
- name: com.example.stock.v1.Bulb
  kinds:
  - {group: stock.example.com, version: v1, kind: Bulb}
  description: An edit of the model.
  fields:
  - name: apiVersion
    type: string
  - name: kind
    type: string
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
  - name: watts
    type: integer
operations:
- id: readBulb
  action: get
  method: GET
  path: /apis/stock.example.com/v1/bulbs/{name}
  kind: {group: stock.example.com, version: v1, kind: Bulb}
  responses:
  - code: '200'
    description: OK
    type: com.example.stock.v1.Bulb
