# For test_feature_gates.py: valid objects, and the gated fields to add to them, one at a time.
# A path has the indexes of lists. `beside` has what the field needs to be valid.
- object:
    apiVersion: v1
    kind: Pod
    spec:
      os: {name: linux}
      containers: [{name: main, image: main, volumeMounts: [{name: a, mountPath: /a, readOnly: true}]}]
      volumes: [{name: a, emptyDir: {}}]
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}
  fields:
    - {path: spec.containers.0.lifecycle.stopSignal, value: SIGUSR1}
    - {path: spec.hostnameOverride, value: lamp}
    - path: spec.containers.0.restartPolicyRules
      value: [{action: Restart, exitCodes: {operator: In, values: [42]}}]
      beside: {spec.containers.0.restartPolicy: Never}
    - path: spec.containers.0.env.0.valueFrom.fileKeyRef
      value: {volumeName: a, path: env, key: A}
      beside: {spec.containers.0.env: [{name: A}]}
    - {path: spec.volumes.0.image, value: {reference: data}, beside: {spec.volumes: [{name: a}]}}
    - path: spec.volumes.0.projected.sources.0.podCertificate
      value: {signerName: example.org/a, keyType: ED25519, credentialBundlePath: a.pem}
      beside: {spec.volumes: [{name: a, projected: {sources: [{}]}}]}
    - path: spec.volumes.0.projected.sources.0.clusterTrustBundle
      value: {name: a, path: a.pem}
      beside: {spec.volumes: [{name: a, projected: {sources: [{}]}}]}
    - {path: spec.resources, value: {limits: {cpu: "1"}}}
    - {path: spec.hostUsers, value: false}
    - {path: spec.containers.0.securityContext.procMount, value: Unmasked, beside: {spec.hostUsers: false}}
    - {path: spec.securityContext.supplementalGroupsPolicy, value: Strict}
    - {path: spec.securityContext.seLinuxChangePolicy, value: Recursive}
    - {path: spec.containers.0.resizePolicy, value: [{resourceName: cpu, restartPolicy: RestartContainer}]}
    - {path: spec.containers.0.lifecycle.preStop.sleep, value: {seconds: 1}}
    - {path: spec.containers.0.volumeMounts.0.recursiveReadOnly, value: Enabled}
    - {path: spec.topologySpreadConstraints.0.matchLabelKeys, value: [c]}
    - {path: spec.resourceClaims, value: [{name: gpu, resourceClaimName: gpu}]}
- object:
    apiVersion: apps/v1
    kind: StatefulSet
    spec:
      selector: {matchLabels: {a: b}}
      updateStrategy: {type: RollingUpdate}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: main, image: main}]}}
  fields:
    - {path: spec.updateStrategy.rollingUpdate.maxUnavailable, value: 2}
    - {path: spec.template.spec.hostnameOverride, value: lamp}
- object:
    apiVersion: batch/v1
    kind: Job
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: main}]}}}
  fields:
    - {path: spec.managedBy, value: example.org/lamp}
    - {path: spec.podReplacementPolicy, value: Failed}
- object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  fields:
    - {path: spec.volumeAttributesClassName, value: fast}
    - path: spec.dataSourceRef.namespace
      value: other
      beside: {spec.dataSourceRef: {kind: PersistentVolumeClaim, name: a}}
- object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}
  fields:
    - {path: spec.behavior.scaleUp.tolerance, value: 50m}
- object: {apiVersion: coordination.k8s.io/v1, kind: Lease, spec: {}}
  fields:
    - {path: spec.strategy, value: OldestEmulationVersion}
    - {path: spec.preferredHolder, value: a, beside: {spec.strategy: OldestEmulationVersion}}
- object: {apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {}}
  fields:
    - {path: spec.nodeAllocatableUpdatePeriodSeconds, value: 60}
    - {path: spec.seLinuxMount, value: true}
- object: {apiVersion: resource.k8s.io/v1, kind: DeviceClass, spec: {}}
  fields:
    - {path: spec.extendedResourceName, value: example.org/gpu}
- object:
    apiVersion: resource.k8s.io/v1
    kind: ResourceClaim
    spec: {devices: {requests: [{name: a, exactly: {deviceClassName: gpu}}]}}
  fields:
    - path: spec.devices.requests.0.exactly.tolerations
      value: [{key: example.org/a, operator: Exists}]
      stored_while_off: true  # by kube-apiserver 1.34.3, which reports DRADeviceTaints as disabled
    - {path: spec.devices.requests.0.exactly.capacity, value: {requests: {memory: 1Gi}}}
    - path: spec.devices.requests.0.firstAvailable
      value: [{name: b, deviceClassName: gpu}]
      beside: {spec.devices.requests: [{name: a}]}
- object:
    apiVersion: resource.k8s.io/v1
    kind: ResourceSlice
    spec: {driver: example.org, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1}, devices: [{name: a}]}
  fields:
    - {path: spec.devices.0.taints, value: [{key: example.org/a, effect: NoSchedule}]}
    - {path: spec.devices.0.allowMultipleAllocations, value: true}
    - {path: spec.devices.0.bindsToNode, value: true}
    - {path: spec.sharedCounters, value: [{name: a, counters: {memory: {value: 1Gi}}}]}
