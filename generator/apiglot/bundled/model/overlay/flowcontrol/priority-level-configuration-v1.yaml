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
