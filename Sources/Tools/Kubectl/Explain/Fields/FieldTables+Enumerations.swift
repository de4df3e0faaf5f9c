extension FieldTables {
  /// The values of fields, as the OpenAPI document of a server of 1.32 lists them.
  static let enumerations = """
    # AppArmorProfile SeccompProfile
    type | Localhost RuntimeDefault Unconfined
    # AzureDiskVolumeSource
    cachingMode | None ReadOnly ReadWrite
    kind | Dedicated Managed Shared
    # EndpointPort IngressPortStatus PortStatus
    protocol | SCTP TCP UDP
    # HostPathVolumeSource
    type | "" BlockDevice CharDevice Directory DirectoryOrCreate File FileOrCreate Socket
    # ImageVolumeSource
    pullPolicy | Always IfNotPresent Never
    # MatchResources MutatingWebhook ValidatingWebhook
    matchPolicy | Equivalent Exact
    # ModifyVolumeStatus
    status | InProgress Infeasible Pending
    # MutatingWebhook ValidatingAdmissionPolicySpec ValidatingWebhook
    failurePolicy | Fail Ignore
    # MutatingWebhook
    reinvocationPolicy | IfNeeded Never
    # MutatingWebhook ValidatingWebhook
    sideEffects | None NoneOnDryRun Some Unknown
    # NamespaceStatus
    phase | Active Terminating
    # NodeStatus
    phase | Pending Running Terminated
    # PersistentVolumeClaimStatus
    phase | Bound Lost Pending
    # PersistentVolumeStatus
    phase | Available Bound Failed Pending Released
    # PodFailurePolicyOnExitCodesRequirement
    operator | In NotIn
    # PodFailurePolicyRule
    action | Count FailIndex FailJob Ignore
    # PodSecurityContext
    fsGroupChangePolicy | Always OnRootMismatch
    supplementalGroupsPolicy | Merge Strict
    # PodStatus
    phase | Failed Pending Running Succeeded Unknown
    qosClass | BestEffort Burstable Guaranteed
    # ScopedResourceSelectorRequirement
    operator | DoesNotExist Exists In NotIn
    scopeName | BestEffort CrossNamespacePodAffinity NotBestEffort NotTerminating PriorityClass \
      Terminating
    # SecurityContext
    procMount | Default Unmasked
    # ServiceSpec
    externalTrafficPolicy | Cluster Local
    internalTrafficPolicy | Cluster Local
    ipFamilyPolicy | PreferDualStack RequireDualStack SingleStack
    # Toleration
    effect | NoExecute NoSchedule PreferNoSchedule
    # TopologySpreadConstraint
    nodeAffinityPolicy | Honor Ignore
    nodeTaintsPolicy | Honor Ignore
    # ValidationRule
    reason | FieldValueDuplicate FieldValueForbidden FieldValueInvalid FieldValueRequired
    # VolumeMount
    mountPropagation | Bidirectional HostToContainer None
    """
}
