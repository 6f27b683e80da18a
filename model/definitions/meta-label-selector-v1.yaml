# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector
  description: |-
    A label selector is a query over the labels of a set of resources. The results of `matchLabels` and `matchExpressions` are combined with AND. An empty selector matches all objects. A null selector matches no objects.
  map_type: atomic
  fields:
  - name: matchExpressions
    type: '[]io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement'
    description: The label selector requirements. They are combined with AND.
    list_type: atomic
  - name: matchLabels
    type: map[string]string
    description: |-
      A map of `{key,value}` pairs. Each pair is equivalent to an entry of `matchExpressions` with `key` as the key field, the operator `In`, and an array of values that contains only `value`. The requirements are combined with AND.
