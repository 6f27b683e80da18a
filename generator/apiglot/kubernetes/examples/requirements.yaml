# What kube-apiserver requires of built-in types beyond their schemas, by the last three parts of the type's name.
# tests/server/test_fragments.py tries it on a real server. The fragments of a kind that is not listed here are
# labelled as possibly incomplete.
#
#   required:  fields that are required wherever the type is used; they get the badge
#   always:    conditions that a complete object meets
#   one_of:    exactly one of these fields is set; the first is the one to suggest
#   exclusive: at most one of them is set
#   when:      the conditions that follow from another one
#   within:    more of those, for the type below a field of a certain name
#   union:     a discriminator's values, each with the field that goes with it
#   values:    valid values; the first is the one to suggest
#   keys:      the key to suggest for a map
#
# A condition is `field`, `field=value` or `!field`, and `|` separates alternatives. `field > name` stands for a field
# of that name anywhere below. `?` is something that a fragment cannot supply, so that it is labelled.

# Kinds
apps.v1.DaemonSet: {always: [spec]}
apps.v1.Deployment: {always: [spec]}
apps.v1.ReplicaSet: {always: [spec]}
apps.v1.StatefulSet: {always: [spec]}
autoscaling.v1.HorizontalPodAutoscaler: {always: [spec]}
autoscaling.v2.HorizontalPodAutoscaler: {always: [spec]}
batch.v1.CronJob: {always: [spec]}
batch.v1.Job: {always: [spec]}
core.v1.ConfigMap: {}
core.v1.Namespace: {}
core.v1.PersistentVolumeClaim: {always: [spec]}
core.v1.Pod: {always: [spec]}
core.v1.Secret: {}
core.v1.Service: {always: [spec]}
core.v1.ServiceAccount: {}
networking.v1.Ingress: {always: [spec]}
networking.v1.NetworkPolicy: {}
policy.v1.PodDisruptionBudget: {}
rbac.v1.ClusterRole: {}
rbac.v1.ClusterRoleBinding: {}
rbac.v1.Role: {}
rbac.v1.RoleBinding: {}

# Selectors
meta.v1.LabelSelectorRequirement:
  values: {operator: [In, NotIn, Exists, DoesNotExist]}
  when: &values {operator=In|operator=NotIn: [values]}
core.v1.NodeSelectorRequirement:
  values: {operator: [In]}
  when: *values
  within: {matchFields: {key: [key=metadata.name]}}

# Workloads
apps.v1.DaemonSetUpdateStrategy: &strategy
  values: {type: [RollingUpdate]}
  when: {rollingUpdate: [type=RollingUpdate]}
apps.v1.DeploymentStrategy: *strategy
apps.v1.StatefulSetUpdateStrategy: *strategy
apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy:
  values: {whenDeleted: [Retain, Delete], whenScaled: [Retain, Delete]}
batch.v1.JobTemplateSpec: {always: [spec]}
batch.v1.JobSpec:
  when:
    backoffLimitPerIndex|successPolicy: [completionMode=Indexed]
    completionMode=Indexed: [completions]
    maxFailedIndexes: [backoffLimitPerIndex]
    manualSelector|selector|podFailurePolicy: ['?']
batch.v1.PodFailurePolicyRule: {one_of: [onExitCodes, onPodConditions], values: {action: [FailJob]}}
batch.v1.PodFailurePolicyOnPodConditionsPattern: {values: {status: ['True', 'False', Unknown]}}
batch.v1.SuccessPolicyRule: {always: [succeededCount|succeededIndexes]}
scheduling.v1.WorkloadPodGroupDisruptionMode: {one_of: [single, all]}
scheduling.v1.WorkloadPodGroupSchedulingPolicy: {one_of: [basic, gang]}
scheduling.v1.WorkloadPodGroupResourceClaim: {one_of: [resourceClaimName, resourceClaimTemplateName]}
core.v1.PodTemplateSpec: {always: [spec]}

# Pods
core.v1.PodSpec:
  when:
    containers > volumeMounts|initContainers > volumeMounts: [volumes]
    containers > claims|initContainers > claims: [resourceClaims]
    dnsPolicy=None: [dnsConfig]
    evictionResponders: ['!schedulingGroup']
    ephemeralContainers|overhead|priority|resources > claims: ['?']
core.v1.Container:
  always: [image]
  values: {restartPolicy: [Always, OnFailure, Never]}
  when: {restartPolicyRules: [restartPolicy], volumeDevices: ['?']}
  within:
    initContainers:
      lifecycle|livenessProbe|readinessProbe|startupProbe: [restartPolicy=Always]
      restartPolicyRules: [restartPolicy=Never]
core.v1.ResourceRequirements: {keys: {requests: memory, limits: memory}}
core.v1.ContainerResizePolicy: {values: {resourceName: [cpu, memory], restartPolicy: [NotRequired, RestartContainer]}}
core.v1.ContainerRestartRule: {always: [exitCodes], values: {action: [Restart]}}
core.v1.ContainerRestartRuleOnExitCodes: {values: {operator: [In, NotIn]}}
core.v1.EnvVar: {exclusive: [value, valueFrom]}
core.v1.EnvVarSource:
  one_of: [secretKeyRef, configMapKeyRef, fieldRef, resourceFieldRef, fileKeyRef]
  when: {fileKeyRef: ['?']}
core.v1.EnvFromSource: {one_of: [configMapRef, secretRef]}
core.v1.ConfigMapEnvSource: &named {required: [name]}
core.v1.ConfigMapKeySelector: *named
core.v1.ConfigMapProjection: *named
core.v1.ConfigMapVolumeSource: *named
core.v1.SecretEnvSource: *named
core.v1.SecretKeySelector: *named
core.v1.SecretProjection: *named
core.v1.PodDNSConfigOption: *named
core.v1.LocalObjectReference: {always: [name]}
core.v1.ObjectFieldSelector: {values: {fieldPath: [metadata.name, metadata.namespace, metadata.uid]}}
core.v1.ResourceFieldSelector:
  values:
    resource: [limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory, requests.ephemeral-storage]
core.v1.ExecAction: {required: [command]}
core.v1.GRPCAction: {values: {mode: [Plaintext, TLS]}}
core.v1.HTTPGetAction: {values: {protocol: [HTTP1, HTTP2]}}
core.v1.Lifecycle: {when: {stopSignal: ['?']}}
core.v1.LifecycleHandler: {one_of: [exec, httpGet, sleep, tcpSocket]}
core.v1.Probe: {one_of: [httpGet, exec, grpc, tcpSocket]}
core.v1.AppArmorProfile: &profile
  values: {type: [RuntimeDefault]}
  union: {type: {Localhost: localhostProfile}}
core.v1.SeccompProfile: *profile
core.v1.PodSecurityContext: {values: {seLinuxChangePolicy: [MountOption, Recursive]}}
core.v1.WindowsSecurityContextOptions: {when: {hostProcess: ['?']}}
core.v1.PodAffinityTerm: {when: {matchLabelKeys|mismatchLabelKeys: [labelSelector]}}
core.v1.TopologySpreadConstraint: {when: {matchLabelKeys: [labelSelector]}}
core.v1.PodOS: {values: {name: [linux, windows]}}
core.v1.PodResourceClaim: {one_of: [resourceClaimName, resourceClaimTemplateName]}
core.v1.PodSchedulingGroup: {always: [podGroupName]}
core.v1.EvictionResponder: {values: {name: [example.com/responder]}}
core.v1.Toleration:
  always: [key|operator=Exists]
  values: {effect: [NoSchedule]}
  when: {tolerationSeconds: [effect=NoExecute]}

# Volumes
core.v1.Volume:
  one_of:
    [emptyDir, awsElasticBlockStore, azureDisk, azureFile, cephfs, cinder, configMap, csi, downwardAPI, ephemeral, fc,
     flexVolume, flocker, gcePersistentDisk, gitRepo, glusterfs, hostPath, image, iscsi, nfs, persistentVolumeClaim,
     photonPersistentDisk, portworxVolume, projected, quobyte, rbd, scaleIO, secret, storageos, vsphereVolume]
core.v1.VolumeMount:
  values:
    bindMountOptions: [noexec, nodev, nosuid]
    mountPropagation: [None]
    recursiveReadOnly: [Disabled, IfPossible, Enabled]
  exclusive: [subPath, subPathExpr]
core.v1.VolumeProjection:
  one_of: [configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle, podCertificate]
  when: {serviceAccountToken: ['?']}
core.v1.AzureDiskVolumeSource: {values: {diskURI: ['https://example.blob.core.windows.net/disks/data.vhd']}}
core.v1.ClusterTrustBundleProjection: {one_of: [name, signerName], when: {labelSelector: [signerName]}}
core.v1.PodCertificateProjection:
  always: [credentialBundlePath|keyPath|certificateChainPath]
  values: {keyType: [ECDSAP256, ECDSAP384, ECDSAP521, ED25519, RSA3072, RSA4096]}
core.v1.DownwardAPIVolumeFile: {one_of: [fieldRef, resourceFieldRef], when: {resourceFieldRef: ['?']}}
core.v1.EphemeralVolumeSource: {required: [volumeClaimTemplate]}
core.v1.FCVolumeSource: {one_of: [wwids, targetWWNs], when: {targetWWNs: [lun], lun: [targetWWNs]}}
core.v1.FlockerVolumeSource: {one_of: [datasetName, datasetUUID]}
core.v1.ImageVolumeSource: {always: [reference]}
core.v1.ISCSIVolumeSource: {when: {chapAuthDiscovery|chapAuthSession: [secretRef]}}
core.v1.ScaleIOVolumeSource: {required: [volumeName]}
core.v1.SecretVolumeSource: {required: [secretName]}
core.v1.StorageOSVolumeSource: {required: [volumeName]}
core.v1.PersistentVolumeClaimSpec:
  always: [accessModes, resources]
  values: {accessModes: [ReadWriteOnce, ReadOnlyMany, ReadWriteMany, ReadWriteOncePod]}
core.v1.TypedLocalObjectReference: {within: {dataSource: {kind: [apiGroup|kind=PersistentVolumeClaim]}}}
core.v1.TypedObjectReference: {within: {dataSourceRef: {kind: [apiGroup|kind=PersistentVolumeClaim]}}}
core.v1.VolumeResourceRequirements: {always: [requests], keys: {requests: storage, limits: storage}}

# Networking
core.v1.ServiceSpec:
  always: [ports|type=ExternalName]
  union: {type: {ExternalName: externalName}}
  when:
    allocateLoadBalancerNodePorts|healthCheckNodePort|loadBalancerClass|loadBalancerSourceRanges: [type=LoadBalancer]
    externalTrafficPolicy|ports > nodePort: [type=NodePort|type=LoadBalancer]
    healthCheckNodePort: [externalTrafficPolicy=Local]
    clusterIPs: [clusterIP]
    sessionAffinityConfig: [sessionAffinity=ClientIP]
  values: {ipFamilies: [IPv4, IPv6], trafficDistribution: [PreferClose, PreferSameZone, PreferSameNode]}
networking.v1.IngressSpec: {always: [rules|defaultBackend]}
networking.v1.IngressBackend: {one_of: [service, resource]}
networking.v1.IngressServiceBackend: {required: [port]}
networking.v1.ServiceBackendPort: {one_of: [number, name]}
networking.v1.HTTPIngressPath: {always: [path|pathType=ImplementationSpecific]}
networking.v1.NetworkPolicyPeer:
  always: [podSelector|namespaceSelector|ipBlock]
  when: {ipBlock: ['!podSelector', '!namespaceSelector']}
networking.v1.NetworkPolicyPort: {when: {endPort: [port]}}

# Autoscaling
autoscaling.v2.MetricSpec:
  exclusive: [resource, containerResource, external, object, pods]
  union:
    type: {Resource: resource, ContainerResource: containerResource, External: external, Object: object, Pods: pods}
  values: {type: [Resource, ContainerResource, External, Object, Pods]}
autoscaling.v2.MetricTarget:
  exclusive: [averageValue, averageUtilization, value]
  union: {type: {AverageValue: averageValue, Utilization: averageUtilization, Value: value}}
  values: {type: [AverageValue, Utilization, Value]}
  within:
    containerResource: {value: ['?']}
    external: {averageUtilization: ['?']}
    object: {averageUtilization: ['?']}
    pods: {averageUtilization|value: ['?']}
    resource: {value: ['?']}
autoscaling.v2.ContainerResourceMetricSource: &measured {values: {name: [cpu, memory]}}
autoscaling.v2.ResourceMetricSource: *measured
autoscaling.v2.HPAScalingRules: {values: {selectPolicy: [Max, Min, Disabled]}}
autoscaling.v2.HPAScalingPolicy: {values: {type: [Pods, Percent]}}
policy.v1.PodDisruptionBudgetSpec: {exclusive: [minAvailable, maxUnavailable]}

# Access control
rbac.v1.PolicyRule:
  one_of: [resources, nonResourceURLs]
  when: {resources: [apiGroups], apiGroups|resourceNames: [resources]}
rbac.v1.AggregationRule: {required: [clusterRoleSelectors]}
rbac.v1.Subject:
  values: {kind: [ServiceAccount, User, Group], apiGroup: [rbac.authorization.k8s.io]}
  when: {apiGroup: [kind=User|kind=Group], kind=ServiceAccount: [namespace], namespace: [kind=ServiceAccount]}

# Storage and flow control
flowcontrol.v1.FlowSchema: {always: [spec]}
flowcontrol.v1.PriorityLevelConfiguration: {always: [spec]}
storage.v1.CSIDriver: {}
storage.v1.CSINode: {}
storage.v1.CSIStorageCapacity: {}
storage.v1.StorageClass:
  values: {reclaimPolicy: [Delete, Retain], volumeBindingMode: [Immediate, WaitForFirstConsumer]}
storage.v1.VolumeAttachment: {}
storage.v1.VolumeAttributesClass: {always: [parameters]}
storage.v1.VolumeAttachmentSource:
  one_of: [persistentVolumeName, inlineVolumeSpec]
  # An inline volume has rules of its own, unlike those of a PersistentVolume.
  when: {inlineVolumeSpec: ['?']}
storage.v1.CSIDriverSpec:
  values: {fsGroupPolicy: [File, None, ReadWriteOnceWithFSType], volumeLifecycleModes: [Persistent, Ephemeral]}
  when: {serviceAccountTokenInSecrets: [tokenRequests]}
core.v1.TopologySelectorTerm: {always: [matchLabelExpressions]}
flowcontrol.v1.FlowDistinguisherMethod: {values: {type: [ByUser, ByNamespace]}}
flowcontrol.v1.PolicyRulesWithSubjects: {always: [resourceRules|nonResourceRules]}
flowcontrol.v1.ResourcePolicyRule: {always: [namespaces|clusterScope=true]}
flowcontrol.v1.Subject:
  values: {kind: [ServiceAccount, User, Group]}
  union: {kind: {ServiceAccount: serviceAccount, User: user, Group: group}}
flowcontrol.v1.PriorityLevelConfigurationSpec:
  values: {type: [Limited, Exempt]}
  union: {type: {Limited: limited}}
  # Only the level named `exempt` can have that type.
  when: {exempt: [type=Exempt, '?']}
flowcontrol.v1.LimitedPriorityLevelConfiguration: {always: [limitResponse]}
flowcontrol.v1.LimitResponse:
  values: {type: [Queue, Reject]}
  union: {type: {Queue: queuing}}
flowcontrol.v1.NonResourcePolicyRule: {values: {verbs: [get], nonResourceURLs: [/healthz]}}
