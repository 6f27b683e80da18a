# yaml-language-server: $schema=../../.schema/overlay.json
example: |
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  metadata:
    name: controllers
  spec:
    type: Limited
    limited:
      nominalConcurrencyShares: 20
      limitResponse:
        type: Queue
        queuing:
          queues: 64
          handSize: 6
          queueLengthLimit: 50
links:
- text: API Priority and Fairness
  url: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
- text: Flow control diagnostics
  url: https://kubernetes.io/docs/reference/debug-cluster/flow-control/
badges:
  ExemptPriorityLevelConfiguration.lendablePercent: {default: 0}
  ExemptPriorityLevelConfiguration.nominalConcurrencyShares: {default: 0}
  LimitedPriorityLevelConfiguration.lendablePercent: {default: 0}
  LimitedPriorityLevelConfiguration.nominalConcurrencyShares: {default: 30}
  QueuingConfiguration.handSize: {default: 8}
  QueuingConfiguration.queueLengthLimit: {default: 50}
  QueuingConfiguration.queues: {default: 64}
