# The values of fields, as the OpenAPI document of a server of 1.32 lists them.
- types: [AppArmorProfile, SeccompProfile]
  fields:
    type: [Localhost, RuntimeDefault, Unconfined]
- types: [AzureDiskVolumeSource]
  fields:
    cachingMode: [None, ReadOnly, ReadWrite]
    kind: [Dedicated, Managed, Shared]
- types: [EndpointPort, IngressPortStatus, PortStatus]
  fields:
    protocol: [SCTP, TCP, UDP]
- types: [HostPathVolumeSource]
  fields:
    type: ["", BlockDevice, CharDevice, Directory, DirectoryOrCreate, File, FileOrCreate, Socket]
- types: [ImageVolumeSource]
  fields:
    pullPolicy: [Always, IfNotPresent, Never]
- types: [MatchResources, MutatingWebhook, ValidatingWebhook]
  fields:
    matchPolicy: [Equivalent, Exact]
- types: [ModifyVolumeStatus]
  fields:
    status: [InProgress, Infeasible, Pending]
- types: [MutatingWebhook, ValidatingAdmissionPolicySpec, ValidatingWebhook]
  fields:
    failurePolicy: [Fail, Ignore]
- types: [MutatingWebhook]
  fields:
    reinvocationPolicy: [IfNeeded, Never]
- types: [MutatingWebhook, ValidatingWebhook]
  fields:
    sideEffects: [None, NoneOnDryRun, Some, Unknown]
- types: [NamespaceStatus]
  fields:
    phase: [Active, Terminating]
- types: [NodeStatus]
  fields:
    phase: [Pending, Running, Terminated]
- types: [PersistentVolumeClaimStatus]
  fields:
    phase: [Bound, Lost, Pending]
- types: [PersistentVolumeStatus]
  fields:
    phase: [Available, Bound, Failed, Pending, Released]
- types: [PodFailurePolicyOnExitCodesRequirement]
  fields:
    operator: [In, NotIn]
- types: [PodFailurePolicyRule]
  fields:
    action: [Count, FailIndex, FailJob, Ignore]
- types: [PodSecurityContext]
  fields:
    fsGroupChangePolicy: [Always, OnRootMismatch]
    supplementalGroupsPolicy: [Merge, Strict]
- types: [PodStatus]
  fields:
    phase: [Failed, Pending, Running, Succeeded, Unknown]
    qosClass: [BestEffort, Burstable, Guaranteed]
- types: [ScopedResourceSelectorRequirement]
  fields:
    operator: [DoesNotExist, Exists, In, NotIn]
    scopeName: [BestEffort, CrossNamespacePodAffinity, NotBestEffort, NotTerminating, PriorityClass,
      Terminating]
- types: [SecurityContext]
  fields:
    procMount: [Default, Unmasked]
- types: [ServiceSpec]
  fields:
    externalTrafficPolicy: [Cluster, Local]
    internalTrafficPolicy: [Cluster, Local]
    ipFamilyPolicy: [PreferDualStack, RequireDualStack, SingleStack]
- types: [Toleration]
  fields:
    effect: [NoExecute, NoSchedule, PreferNoSchedule]
- types: [TopologySpreadConstraint]
  fields:
    nodeAffinityPolicy: [Honor, Ignore]
    nodeTaintsPolicy: [Honor, Ignore]
- types: [ValidationRule]
  fields:
    reason: [FieldValueDuplicate, FieldValueForbidden, FieldValueInvalid, FieldValueRequired]
- types: [VolumeMount]
  fields:
    mountPropagation: [Bidirectional, HostToContainer, None]
