# Examples of the built-in kinds. tests/server/test_examples.py sends each to an API server.
# Start each with apiVersion and kind. A comment `also` lists other versions that take the same manifest.
---
apiVersion: v1
kind: Binding
metadata:
  name: shop-0  # an existing pod that has no node yet
target:
  apiVersion: v1
  kind: Node
  name: worker-1
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  greeting: Welcome
  shop.properties: |
    currency=EUR
    page.size=20
---
apiVersion: v1
kind: Endpoints
metadata:
  name: database
subsets:
  - addresses:
      - ip: 192.0.2.10
    ports:
      - port: 5432
---
apiVersion: v1
kind: Event
metadata:
  name: shop-backup
  namespace: default
involvedObject:
  apiVersion: v1
  kind: Pod
  namespace: default
  name: shop
type: Normal
reason: BackupCompleted
message: Saved 3 volumes.
---
apiVersion: v1
kind: LimitRange
metadata:
  name: containers
spec:
  limits:
    - type: Container
      default:
        memory: 256Mi
      defaultRequest:
        cpu: 100m
        memory: 128Mi
---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels:
    pod-security.kubernetes.io/enforce: baseline
---
apiVersion: v1
kind: Node
metadata:
  name: worker-1
  labels:
    topology.kubernetes.io/zone: zone-a
spec:
  taints:
    - key: example.com/dedicated
      value: database
      effect: NoSchedule
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: archive
spec:
  capacity:
    storage: 100Gi
  accessModes:
    - ReadWriteMany
  persistentVolumeReclaimPolicy: Retain
  nfs:
    server: files.example.com
    path: /archive
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
spec:
  accessModes:
    - ReadWriteOnce
  storageClassName: fast
  resources:
    requests:
      storage: 10Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels:
    app: shop
spec:
  containers:
    - name: web
      image: nginx:1.29
      ports:
        - containerPort: 80
      resources:
        requests:
          cpu: 100m
          memory: 128Mi
        limits:
          memory: 256Mi
---
apiVersion: v1
kind: PodTemplate
metadata:
  name: shop
template:
  metadata:
    labels:
      app: shop
  spec:
    containers:
      - name: web
        image: nginx:1.29
---
apiVersion: v1
kind: ReplicationController
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: team
spec:
  hard:
    requests.cpu: '8'
    requests.memory: 16Gi
    pods: '40'
---
apiVersion: v1
kind: Secret
metadata:
  name: database
type: kubernetes.io/basic-auth
stringData:
  username: shop
  password: change-me
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: controller
automountServiceAccountToken: false
---
apiVersion: admissionregistration.k8s.io/v1  # also v1beta1 v1alpha1
kind: MutatingAdmissionPolicy
metadata:
  name: team-label
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deployments]
  failurePolicy: Fail
  reinvocationPolicy: Never
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: 'Object{metadata: Object.metadata{labels: {"team": "shop"}}}'
---
apiVersion: admissionregistration.k8s.io/v1  # also v1beta1 v1alpha1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: team-label
spec:
  policyName: team-label
  matchResources:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: shop-defaults
webhooks:
  - name: defaults.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
    rules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deployments]
    clientConfig:
      # Add caBundle: the base64-encoded certificate of the CA that the service uses.
      service:
        namespace: webhooks
        name: shop-defaults
        path: /mutate
---
apiVersion: admissionregistration.k8s.io/v1  # also v1beta1
kind: ValidatingAdmissionPolicy
metadata:
  name: replicas
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deployments]
  validations:
    - expression: object.spec.replicas <= 20
      message: A Deployment may have at most 20 replicas.
---
apiVersion: admissionregistration.k8s.io/v1  # also v1beta1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: replicas
spec:
  policyName: replicas
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: shop-policy
webhooks:
  - name: policy.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
    rules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deployments]
    clientConfig:
      # Add caBundle: the base64-encoded certificate of the CA that the service uses.
      service:
        namespace: webhooks
        name: shop-policy
        path: /validate
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Widget
    plural: widgets
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                size:
                  type: integer
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1.reports.example.com
spec:
  group: reports.example.com
  version: v1
  groupPriorityMinimum: 1000
  versionPriority: 10
  # Add caBundle: the base64-encoded certificate of the CA that the service uses.
  service:
    namespace: reports
    name: api
    port: 443
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: shop-1
revision: 1
data:
  spec:
    template:
      metadata:
        labels:
          app: shop
      spec:
        containers:
          - name: web
            image: nginx:1.29
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: log-agent
spec:
  selector:
    matchLabels:
      app: log-agent
  template:
    metadata:
      labels:
        app: log-agent
    spec:
      containers:
        - name: agent
          image: registry.example.com/log-agent:1.4
          volumeMounts:
            - name: logs
              mountPath: /var/log
              readOnly: true
      volumes:
        - name: logs
          hostPath:
            path: /var/log
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: web
          image: nginx:1.29
          ports:
            - containerPort: 80
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
spec:
  serviceName: cache
  replicas: 3
  selector:
    matchLabels:
      app: cache
  template:
    metadata:
      labels:
        app: cache
    spec:
      containers:
        - name: web
          image: nginx:1.29
          volumeMounts:
            - name: data
              mountPath: /var/cache/nginx
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
apiVersion: authentication.k8s.io/v1  # also v1beta1
kind: SelfSubjectReview
---
apiVersion: authentication.k8s.io/v1
kind: TokenReview
spec:
  token: the-token-to-verify
  audiences: [shop]
---
apiVersion: authorization.k8s.io/v1
kind: LocalSubjectAccessReview
metadata:
  namespace: default
spec:
  user: mary
  resourceAttributes:
    namespace: default
    verb: list
    group: apps
    resource: deployments
---
apiVersion: authorization.k8s.io/v1
kind: SelfSubjectAccessReview
spec:
  resourceAttributes:
    namespace: default
    verb: list
    group: apps
    resource: deployments
---
apiVersion: authorization.k8s.io/v1
kind: SelfSubjectRulesReview
spec:
  namespace: default
---
apiVersion: authorization.k8s.io/v1
kind: SubjectAccessReview
spec:
  user: mary
  groups: [developers]
  resourceAttributes:
    namespace: default
    verb: list
    group: apps
    resource: deployments
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 2
  maxReplicas: 10
  targetCPUUtilizationPercentage: 70
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: report
spec:
  schedule: 30 6 * * 1-5
  timeZone: Europe/Kyiv
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: report
              image: registry.example.com/report:2.0
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: registry.example.com/shop:1.7
          args: [migrate]
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: mary
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  expirationSeconds: 86400
  # Replace with your own: openssl req -new -key mary.key -subj /CN=mary | openssl base64 -A
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHT01FSUNBUUF3RHpFTk1Bc0dBMVVFQXd3RWJXRnllVEFxTUFVR0F5dGxjQU1oQU1BcGRlaDNNdnRpZTVCZwpIbng3bXhPQ0JOZExxZU5KUC9JbWZ4UVBuOWd6b0FBd0JRWURLMlZ3QTBFQWZNRDlVZDdHSWRSVmdiam81TEtwCmt5TFlYUjh3K0oyL2g4UzlGODVNL0hKQVBRaGd4N21wdFoycWVmVTg4OTl2WWw1enRoTURQRUFHeXZ4ZlJaVTEKQlE9PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
---
apiVersion: certificates.k8s.io/v1  # also v1beta1 v1alpha1
kind: ClusterTrustBundle
metadata:
  name: example.com:shop:roots  # starts with the signer's name, with a colon for the slash
spec:
  signerName: example.com/shop
  # Replace with the certificates of your own CAs.
  trustBundle: |
    -----BEGIN CERTIFICATE-----
    MIIBBDCBt6ADAgECAgEBMAUGAytlcDASMRAwDgYDVQQDDAdzaG9wLWNhMB4XDTI2
    MTIyNjA5MTk1NFoXDTM2MTIyMzA5MTk1NFowEjEQMA4GA1UEAwwHc2hvcC1jYTAq
    MAUGAytlcAMhAHLt6qG1u6x6g2xAeZ9IgrTx8zikLSAjNZ0no8kAYPAWozIwMDAP
    BgNVHRMBAf8EBTADAQH/MB0GA1UdDgQWBBRJt8DgVdEndDEh4SHO8zi5gnkWODAF
    BgMrZXADQQDe6VYJG0H8t5/7sJZbmdJnXNVQkYr/Ld0EZYpngaGD7tYtmujGdH/p
    mbhyf5Z06lRsXcvX9fQNNz3X8pK9FPQM
    -----END CERTIFICATE-----
---
apiVersion: certificates.k8s.io/v1  # also v1beta1
kind: PodCertificateRequest
# The kubelet writes this object for a pod that has a projected podCertificate volume.
metadata:
  name: shop-0-client
spec:
  signerName: example.com/shop
  podName: shop-0
  podUID: 3f6c1a52-8d47-4b0e-9a31-c5e27d90b614
  serviceAccountName: shop
  serviceAccountUID: b81e07d4-25c9-4f63-8e5a-6d1f4a3c7920
  nodeName: worker-1
  nodeUID: 5a94e3c8-71b2-4d06-b7f4-0e8c62d1a935
  maxExpirationSeconds: 86400
  stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAXqTgG1UTajzTW4mpxr1wfWfdfkb0TWmiQatlpClNDQugADAFBgMrZXADQQA1nrFnmZ/BgAaJLGHTSlLxyJflfSPjtP10sa2YekC0mdZ7uWQMktbP5mEXZ83j0CIef9/Bj0Ojrk2eG5Y0G9kJ
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: shop-leader
spec:
  holderIdentity: shop-0
  leaseDurationSeconds: 15
  renewTime: '2026-01-31T12:00:00.000000Z'
---
apiVersion: coordination.k8s.io/v1beta1  # also v1alpha2
kind: LeaseCandidate
metadata:
  name: shop-0
spec:
  leaseName: shop-leader
  binaryVersion: 1.7.0
  emulationVersion: 1.7.0
  strategy: OldestEmulationVersion
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: database-1
  labels:
    kubernetes.io/service-name: database
addressType: IPv4
ports:
  - port: 5432
endpoints:
  - addresses: [192.0.2.10]
---
apiVersion: events.k8s.io/v1
kind: Event
metadata:
  name: shop-backup
  namespace: default
eventTime: '2026-01-31T12:00:00.000000Z'
regarding:
  apiVersion: v1
  kind: Pod
  namespace: default
  name: shop
type: Normal
action: Backup
reason: BackupCompleted
note: Saved 3 volumes.
reportingController: example.com/backup
reportingInstance: backup-0
---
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
---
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
---
apiVersion: networking.k8s.io/v1  # also v1beta1
kind: IPAddress
metadata:
  name: 10.96.0.50
spec:
  parentRef:
    resource: services
    namespace: default
    name: shop
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
spec:
  ingressClassName: public
  rules:
    - host: shop.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: shop
                port:
                  number: 80
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: public
spec:
  controller: example.com/ingress-controller
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: database
spec:
  podSelector:
    matchLabels:
      app: database
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: shop
      ports:
        - port: 5432
---
apiVersion: networking.k8s.io/v1  # also v1beta1
kind: ServiceCIDR
metadata:
  name: extra-services
spec:
  cidrs: [10.112.0.0/20]
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: sandboxed
handler: runsc
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app: shop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: read-nodes
rules:
  - apiGroups: ['']
    resources: [nodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: monitoring-reads-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: read-nodes
subjects:
  - kind: ServiceAccount
    namespace: monitoring
    name: agent
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: read-config
rules:
  - apiGroups: ['']
    resources: [configmaps]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: developers-read-config
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: read-config
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: developers
---
apiVersion: resource.k8s.io/v1  # also v1beta2 v1beta1
kind: DeviceClass
metadata:
  name: gpu.example.com
spec:
  selectors:
    - cel:
        expression: device.driver == "gpu.example.com"
---
apiVersion: resource.k8s.io/v1  # also v1beta2 v1alpha3
kind: DeviceTaintRule
metadata:
  name: worker-1-maintenance
spec:
  deviceSelector:
    driver: gpu.example.com
    pool: worker-1
  taint:
    key: example.com/maintenance
    effect: NoSchedule
---
apiVersion: resource.k8s.io/v1  # also v1beta2
kind: ResourceClaim
metadata:
  name: shared-gpu
spec:
  devices:
    requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.example.com
---
apiVersion: resource.k8s.io/v1beta1
kind: ResourceClaim
metadata:
  name: shared-gpu
spec:
  devices:
    requests:
      - name: gpu
        deviceClassName: gpu.example.com
---
apiVersion: resource.k8s.io/v1  # also v1beta2
kind: ResourceClaimTemplate
metadata:
  name: one-gpu
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly:
            deviceClassName: gpu.example.com
---
apiVersion: resource.k8s.io/v1beta1
kind: ResourceClaimTemplate
metadata:
  name: one-gpu
spec:
  spec:
    devices:
      requests:
        - name: gpu
          deviceClassName: gpu.example.com
---
apiVersion: resource.k8s.io/v1  # also v1beta2
kind: ResourceSlice
metadata:
  name: worker-1-gpus
spec:
  driver: gpu.example.com
  nodeName: worker-1
  pool:
    name: worker-1
    generation: 1
    resourceSliceCount: 1
  devices:
    - name: gpu-0
      capacity:
        memory:
          value: 16Gi
---
apiVersion: resource.k8s.io/v1beta1
kind: ResourceSlice
metadata:
  name: worker-1-gpus
spec:
  driver: gpu.example.com
  nodeName: worker-1
  pool:
    name: worker-1
    generation: 1
    resourceSliceCount: 1
  devices:
    - name: gpu-0
      basic:
        capacity:
          memory:
            value: 16Gi
---
apiVersion: scheduling.k8s.io/v1beta1  # also v1alpha3
kind: CompositePodGroup
metadata:
  name: training
spec:
  workloadRef:
    workloadName: training
    templateName: all-roles
  schedulingPolicy:
    gang:
      minGroupCount: 2
---
apiVersion: scheduling.k8s.io/v1beta1  # also v1alpha3 v1alpha2
kind: PodGroup
metadata:
  name: training-workers  # pods join the group through spec.schedulingGroup.podGroupName
spec:
  schedulingPolicy:
    gang:
      minCount: 4
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: important
value: 100000
description: For customer-facing services.
---
apiVersion: scheduling.k8s.io/v1beta1  # also v1alpha3 v1alpha2
kind: Workload
metadata:
  name: training
spec:
  podGroupTemplates:
    - name: workers
      schedulingPolicy:
        gang:
          minCount: 4
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: ebs.csi.aws.com
spec:
  attachRequired: true
  podInfoOnMount: false
  fsGroupPolicy: File
  volumeLifecycleModes:
    - Persistent
---
apiVersion: storage.k8s.io/v1
kind: CSINode
# The kubelet writes this object when a driver registers on the node.
metadata:
  name: worker-1
spec:
  drivers:
    - name: ebs.csi.aws.com
      nodeID: i-0123456789abcdef0
      topologyKeys:
        - topology.kubernetes.io/zone
      allocatable:
        count: 25
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
# The driver writes this object: how much room is left for a class in one zone.
metadata:
  name: fast-zone-a
  namespace: kube-system
storageClassName: fast
nodeTopology:
  matchLabels:
    topology.kubernetes.io/zone: zone-a
capacity: 500Gi
maximumVolumeSize: 100Gi
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
provisioner: ebs.csi.aws.com
parameters:
  type: gp3
  iops: '6000'
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
# Kubernetes writes this object to have a volume attached to a node.
metadata:
  name: data-on-worker-1
spec:
  attacher: ebs.csi.aws.com
  nodeName: worker-1
  source:
    persistentVolumeName: data
---
apiVersion: storage.k8s.io/v1  # also v1beta1 v1alpha1
kind: VolumeAttributesClass
metadata:
  name: busy-hours
driverName: ebs.csi.aws.com
parameters:
  iops: '8000'
  throughput: '250'
---
apiVersion: storagemigration.k8s.io/v1  # also v1beta1
kind: StorageVersionMigration
metadata:
  name: deployments
spec:
  resource:
    group: apps
    resource: deployments
