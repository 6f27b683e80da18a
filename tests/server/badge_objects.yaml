# Objects for test_badges.py. They are no examples: they only contain the parent of every field that has a badge.
parts:
  - &http {httpGet: {port: 80}}
  - &limit {containerName: main, resource: limits.cpu}
  - &downward
    items: [{path: a, fieldRef: {fieldPath: metadata.name}}, {path: b, resourceFieldRef: *limit}]
  - &owners [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "1"}]
  - &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - &container
    name: main
    image: example.com/main:1
    env:
      - {name: A}
      - {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      - {name: C, valueFrom: {resourceFieldRef: *limit}}
    envFrom: [{configMapRef: {name: a}}]
    ports: [{containerPort: 80}]
    resources: {limits: {cpu: "1"}, claims: [{name: gpu}]}
    livenessProbe: *http
    readinessProbe: *http
    startupProbe: *http
    lifecycle: {postStart: *http, preStop: *http}
    securityContext: {runAsUser: 1}
    volumeMounts: [{name: a, mountPath: /a}]
  - &devices
    restartPolicy: Never
    containers: [{name: main, image: main, volumeDevices: [{name: a, devicePath: /a}]}]
    initContainers: [{name: init, image: main, volumeDevices: [{name: a, devicePath: /a}]}]
    volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]
  - &pod
    containers: [*container]
    initContainers: [{<<: *container, name: sidecar, restartPolicy: Always, ports: [{containerPort: 81}]}]
    dnsConfig: {searches: [example.com]}
    hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
    imagePullSecrets: [{name: a}]
    os: {name: linux}
    priorityClassName: system-cluster-critical
    readinessGates: [{conditionType: a}]
    resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
    securityContext: {runAsUser: 1}
    tolerations: [{key: a}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]
    volumes:
      - {name: a, configMap: {name: a}}
      - {name: b, secret: {secretName: a}}
      - {name: c, downwardAPI: *downward}
      - {name: d, projected: {sources: [{downwardAPI: *downward}]}}
      - {name: e, hostPath: {path: /a}}
      - {name: f, csi: {driver: example.com}}
      - {name: g, nfs: &nfs {server: a, path: /a}}
      - {name: h, azureDisk: &azure {diskName: a, diskURI: "https://example.com/a"}}
      - {name: i, cephfs: &cephfs {monitors: [a]}}
      - {name: j, gcePersistentDisk: &gce {pdName: a}}
      - {name: k, glusterfs: &gluster {endpoints: a, path: a}}
      - {name: l, iscsi: &iscsi {targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0}}
      - {name: m, quobyte: &quobyte {registry: "a:1", volume: a}}
      - {name: o, rbd: &rbd {monitors: [a], image: a}}
      - {name: p, scaleIO: &scaleio {gateway: a, system: a, volumeName: a, secretRef: {name: a}}}
  - &template {metadata: {labels: &labels {app: a, tier: a}, ownerReferences: *owners}, spec: *pod}
  - &workload {selector: {matchLabels: *labels}, template: *template}
  - &job
    template: {<<: *template, spec: {<<: *pod, restartPolicy: Never}}
    completions: 2
    completionMode: Indexed
    backoffLimitPerIndex: 1
    managedBy: example.com/a
    successPolicy: {rules: [{succeededCount: 1}]}
    podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}

metadata: {ownerReferences: *owners}

objects:
  v1 Pod: [spec: *pod, spec: *devices]
  v1 PodTemplate: [template: *template]
  v1 ReplicationController: [spec: {template: *template}]
  apps/v1 ReplicaSet: [spec: *workload]
  apps/v1 Deployment: [spec: {<<: *workload, strategy: {rollingUpdate: {}}}]
  apps/v1 DaemonSet: [spec: {<<: *workload, updateStrategy: {rollingUpdate: {}}}]
  apps/v1 StatefulSet:
    - spec:
        <<: *workload
        ordinals: {}
        updateStrategy: {rollingUpdate: {}}
        volumeClaimTemplates: [{metadata: {name: data, ownerReferences: *owners}, spec: *claim}]
  # Suspended, because that allows the most changes.
  batch/v1 Job:
    - spec: {<<: *job, suspend: true, manualSelector: true, selector: {matchLabels: *labels}}
    - spec: {suspend: true, completions: 1, manualSelector: true, <<: *workload, template: {<<: *template, spec: *devices}}
  batch/v1 CronJob: [spec: {schedule: "@daily", jobTemplate: {metadata: {ownerReferences: *owners}, spec: *job}}]
  v1 Service:
    - spec: {ports: [{port: 80}]}
    - spec: {ports: [{port: 80}], sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {}}}
  v1 PersistentVolumeClaim:
    - spec: {<<: *claim, selector: {matchLabels: *labels}, dataSource: {kind: PersistentVolumeClaim, name: a}}
    - spec: {<<: *claim, dataSourceRef: {apiGroup: example.com, kind: Backup, name: a}}
  v1 PersistentVolume:
    - spec: {<<: &volume {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}, nfs: *nfs}
    - spec: {<<: *volume, azureDisk: *azure}
    - spec: {<<: *volume, cephfs: *cephfs}
    - spec: {<<: *volume, csi: &csi {driver: example.com, volumeHandle: a}}
    - spec: {<<: *volume, gcePersistentDisk: *gce}
    - spec: {<<: *volume, glusterfs: *gluster}
    - spec: {<<: *volume, hostPath: {path: /a}}
    - spec: {<<: *volume, iscsi: *iscsi}
    - spec: {<<: *volume, quobyte: *quobyte}
    - spec: {<<: *volume, rbd: *rbd}
    - spec: {<<: *volume, scaleIO: *scaleio}
  v1 ResourceQuota: [spec: {scopes: [Terminating]}]
  v1 Secret: [{}]
  apps/v1 ControllerRevision: [{revision: 1, data: {a: b}}]
  scheduling.k8s.io/v1 PriorityClass: [value: 1]
  storage.k8s.io/v1 CSIDriver: [spec: {volumeLifecycleModes: [Ephemeral]}]
  storage.k8s.io/v1 CSINode: [spec: {drivers: []}]
  storage.k8s.io/v1 CSIStorageCapacity: [{storageClassName: a, nodeTopology: {matchLabels: *labels}}]
  storage.k8s.io/v1 StorageClass: [{provisioner: example.com/a, parameters: {a: b}}]
  storage.k8s.io/v1 VolumeAttachment:
    - spec: {attacher: a, nodeName: a, source: {inlineVolumeSpec: {accessModes: [ReadWriteOnce], csi: *csi}}}
  storage.k8s.io/v1 VolumeAttributesClass: [{driverName: a, parameters: {a: b}}]
  flowcontrol.apiserver.k8s.io/v1 FlowSchema: [spec: {priorityLevelConfiguration: {name: global-default}}]
  flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration:
    - spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}
    - {metadata: {name: exempt}, spec: {type: Exempt, exempt: {}}}
