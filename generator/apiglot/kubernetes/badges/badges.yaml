# Behaviour of kube-apiserver that the descriptions of built-in kinds omit or misstate.
# tests/server/test_badges.py tries every `immutable` entry on a real server. A field that can change under some
# condition, such as a Service's clusterIP or the nodeSelector of a suspended Job, does not belong here.

# Corrections wherever the type is used, by the name after `io.k8s.api.`.
fields:
  batch.v1.JobSchedulingConfiguration.schedulingPolicy: mutable  # gang.minCount may change
  batch.v1.JobSpec.scheduling: mutable  # likewise
  core.v1.ContainerStatus.name: mutable  # through the status subresource
  core.v1.PodSpec.preemptionPolicy: no_default  # comes from the PriorityClass
  core.v1.ResourceFieldSelector.divisor: no_default  # the server stores "0"
  core.v1.ServiceSpec.allocateLoadBalancerNodePorts: no_default  # refused unless the type is LoadBalancer
  core.v1.ServiceSpec.healthCheckNodePort: mutable  # set and cleared when the type changes
  core.v1.ServiceSpec.loadBalancerClass: mutable  # likewise

# Corrections at the paths of a kind. `immutable` lists field names by their parent; "." is the top level.
kinds:
  v1 Pod:
    immutable:
      spec: &pod
        [automountServiceAccountToken, dnsConfig, dnsPolicy, enableServiceLinks, hostAliases, hostIPC, hostNetwork,
         hostPID, hostUsers, hostname, imagePullSecrets, os, priorityClassName, readinessGates, resourceClaims,
         restartPolicy, schedulerName, securityContext, serviceAccountName, setHostnameAsFQDN, shareProcessNamespace,
         subdomain, topologySpreadConstraints, volumes]
      spec.containers: &container
        [args, command, env, envFrom, imagePullPolicy, lifecycle, livenessProbe, name, ports, readinessProbe,
         securityContext, startupProbe, stdin, stdinOnce, terminationMessagePath, terminationMessagePolicy, tty,
         volumeDevices, volumeMounts, workingDir]
      spec.initContainers: *container
    # An update may change images. The resize subresource may change resources and an emptyDir's sizeLimit.
    mutable:
      - spec.containers
      - spec.containers.resources
      - spec.initContainers
      - spec.initContainers.resources
      - spec.volumes
      - status.containerStatuses.resources.claims
      - status.ephemeralContainerStatuses.resources.claims
      - status.initContainerStatuses.resources.claims
      - status.resources.claims
  v1 PersistentVolume:
    immutable: {spec: [volumeMode]}
  v1 PersistentVolumeClaim:
    immutable: {spec: [accessModes, dataSource, dataSourceRef, selector, volumeMode]}
  v1 ResourceQuota:
    immutable: {spec: [scopes]}
  v1 Secret:
    immutable: {.: [type]}
  apps/v1 ControllerRevision:
    immutable: {.: [data]}
  apps/v1 DaemonSet:
    immutable: {spec: [selector]}
  apps/v1 Deployment:
    immutable: {spec: [selector]}
  apps/v1 ReplicaSet:
    immutable: {spec: [selector]}
  apps/v1 StatefulSet:
    immutable: {spec: [podManagementPolicy, selector, serviceName, volumeClaimTemplates]}
  batch/v1 CronJob:
    no_default: [spec.jobTemplate.spec.template.spec.restartPolicy]
  batch/v1 Job:
    immutable:
      spec: [completionMode, podFailurePolicy, selector, successPolicy]
      spec.template.spec: *pod
      spec.template.spec.containers: *container
      spec.template.spec.initContainers: *container
    no_default: [spec.template.spec.restartPolicy]  # a Job refuses Always
  scheduling.k8s.io/v1 PriorityClass:
    immutable: {.: [preemptionPolicy, value]}
  storage.k8s.io/v1 StorageClass:
    immutable: {.: [parameters, provisioner, reclaimPolicy, volumeBindingMode]}
  storage.k8s.io/v1 VolumeAttachment:
    immutable: {.: [spec]}
  storage.k8s.io/v1 VolumeAttributesClass:
    immutable: {.: [parameters]}
