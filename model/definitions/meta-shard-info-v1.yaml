# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo
  description: |-
    ShardInfo describes the shard selector with which a list response was produced. If ShardInfo is present in a list response, the list is a filtered subset.
  since: '1.36'
  fields:
  - name: selector
    type: string
    required: true
    description: |-
      The shard selector string of the request. It is sent back so that clients can check which shard they have received, and can merge the responses for several shards.
