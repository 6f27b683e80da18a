example: |
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  metadata:
    name: widget-controller
  spec:
    priorityLevelConfiguration:
      name: controllers
    matchingPrecedence: 800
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
            resources: [widgets, widgets/status]
            verbs: ['*']
            namespaces: ['*']
            clusterScope: true
