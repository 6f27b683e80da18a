# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  metadata:
    name: widget-controller
  spec:
    priorityLevelConfiguration:
      name: controllers
    matchingPrecedence: 8000
    distinguisherMethod:
      type: ByNamespace
    rules:
      - subjects:
          - kind: ServiceAccount
            serviceAccount:
              namespace: widgets
              name: controller
        resourceRules:
          - apiGroups: [example.com]
            resources:
              - widgets
              - widgets/status
            verbs: ['*']
            namespaces: ['*']
links:
- text: API Priority and Fairness
  url: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
- text: Flow control diagnostics
  url: https://kubernetes.io/docs/reference/debug-cluster/flow-control/
badges:
  FlowSchemaSpec.matchingPrecedence: {default: 1000}
