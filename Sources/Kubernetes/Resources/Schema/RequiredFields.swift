/// The fields that a struct of the API cannot do without, by the name of its Go type; after the OpenAPI document of 1.32.
///
/// A row that begins with an API version holds for that version alone, and has the last word there.
private enum RequiredFields {
  static let all: [String: [String]] = {
    var found: [String: [String]] = [:]
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ").map(String.init)
      if let name = words.first { found[name] = Array(words.dropFirst()) }
    }
    return found
  }()

  private static let text = """
    APIServiceCondition status type
    APIServiceSpec groupPriorityMinimum versionPriority
    AWSElasticBlockStoreVolumeSource volumeID
    AppArmorProfile type
    AttachedVolume devicePath name
    AuditAnnotation key valueExpression
    AzureDiskVolumeSource diskName diskURI
    AzureFilePersistentVolumeSource secretName shareName
    AzureFileVolumeSource secretName shareName
    Binding target
    CSIDriver spec
    CSINode spec
    CSINodeDriver name nodeID
    CSINodeSpec drivers
    CSIPersistentVolumeSource driver volumeHandle
    CSIStorageCapacity storageClassName
    CSIVolumeSource driver
    CephFSPersistentVolumeSource monitors
    CephFSVolumeSource monitors
    CertificateSigningRequest spec
    CertificateSigningRequestCondition status type
    CertificateSigningRequestSpec request signerName
    CinderPersistentVolumeSource volumeID
    CinderVolumeSource volumeID
    ClusterRoleBinding roleRef
    ClusterTrustBundleProjection path
    ComponentCondition status type
    Condition lastTransitionTime message reason status type
    ConfigMapKeySelector key
    ConfigMapNodeConfigSource kubeletConfigKey name namespace
    Container name
    ContainerPort containerPort
    ContainerResizePolicy resourceName restartPolicy
    ContainerResourceMetricSource container name target
    ContainerResourceMetricStatus container current name
    ContainerStateTerminated exitCode
    ContainerStatus image imageID name ready restartCount
    ControllerRevision revision
    CronJobSpec jobTemplate schedule
    CrossVersionObjectReference kind name
    CustomResourceColumnDefinition jsonPath name type
    CustomResourceConversion strategy
    CustomResourceDefinition spec
    CustomResourceDefinitionNames kind plural
    CustomResourceDefinitionSpec group names scope versions
    CustomResourceDefinitionVersion name served storage
    CustomResourceSubresourceScale specReplicasPath statusReplicasPath
    DaemonEndpoint Port
    DaemonSetCondition status type
    DaemonSetSpec selector template
    DaemonSetStatus currentNumberScheduled desiredNumberScheduled numberMisscheduled numberReady
    DeploymentCondition status type
    DeploymentSpec selector template
    DownwardAPIVolumeFile path
    Endpoint addresses
    EndpointAddress ip
    EndpointPort port
    EndpointSlice addressType endpoints
    EnvVar name
    EphemeralContainer name
    Event involvedObject metadata
    EventSeries count lastObservedTime
    ExpressionWarning fieldRef warning
    ExternalMetricSource metric target
    ExternalMetricStatus current metric
    FieldSelectorRequirement key operator
    FlexPersistentVolumeSource driver
    FlexVolumeSource driver
    FlowDistinguisherMethod type
    FlowSchemaSpec priorityLevelConfiguration
    ForZone name
    GCEPersistentDiskVolumeSource pdName
    GRPCAction port
    GitRepoVolumeSource repository
    GlusterfsPersistentVolumeSource endpoints path
    GlusterfsVolumeSource endpoints path
    GroupSubject name
    HPAScalingPolicy periodSeconds type value
    HTTPGetAction port
    HTTPHeader name value
    HTTPIngressPath backend pathType
    HTTPIngressRuleValue paths
    HorizontalPodAutoscalerCondition status type
    HorizontalPodAutoscalerSpec maxReplicas scaleTargetRef
    HorizontalPodAutoscalerStatus desiredReplicas
    HostAlias ip
    HostIP ip
    HostPathVolumeSource path
    IPBlock cidr
    ISCSIPersistentVolumeSource iqn lun targetPortal
    ISCSIVolumeSource iqn lun targetPortal
    IngressClassParametersReference kind name
    IngressPortStatus port protocol
    IngressServiceBackend name
    JobCondition status type
    JobSpec template
    KeyToPath key path
    LabelSelectorRequirement key operator
    LimitRangeItem type
    LimitRangeSpec limits
    LimitResponse type
    LinuxContainerUser gid uid
    LocalSubjectAccessReview spec
    LocalVolumeSource path
    MatchCondition expression name
    MetricIdentifier name
    MetricSpec type
    MetricStatus type
    MetricTarget type
    ModifyVolumeStatus status
    MutatingWebhook admissionReviewVersions clientConfig name sideEffects
    NFSVolumeSource path server
    NamespaceCondition status type
    NetworkPolicySpec podSelector
    NodeAddress address type
    NodeCondition status type
    NodeSelector nodeSelectorTerms
    NodeSelectorRequirement key operator
    NodeSystemInfo architecture bootID containerRuntimeVersion kernelVersion kubeProxyVersion \
      kubeletVersion machineID operatingSystem osImage systemUUID
    NonResourcePolicyRule nonResourceURLs verbs
    NonResourceRule verbs
    ObjectFieldSelector fieldPath
    ObjectMetricSource describedObject metric target
    ObjectMetricStatus current describedObject metric
    OwnerReference apiVersion kind name uid
    PersistentVolumeClaimCondition status type
    PersistentVolumeClaimTemplate spec
    PersistentVolumeClaimVolumeSource claimName
    PhotonPersistentDiskVolumeSource pdID
    PodAffinityTerm topologyKey
    PodCondition status type
    PodDisruptionBudgetStatus currentHealthy desiredHealthy disruptionsAllowed expectedPods
    PodFailurePolicy rules
    PodFailurePolicyOnExitCodesRequirement operator values
    PodFailurePolicyOnPodConditionsPattern status type
    PodFailurePolicyRule action
    PodIP ip
    PodOS name
    PodReadinessGate conditionType
    PodResourceClaim name
    PodResourceClaimStatus name
    PodSchedulingGate name
    PodSpec containers
    PodsMetricSource metric target
    PodsMetricStatus current metric
    PolicyRule verbs
    PolicyRulesWithSubjects subjects
    PortStatus port protocol
    PortworxVolumeSource volumeID
    PreferredSchedulingTerm preference weight
    PriorityClass value
    PriorityLevelConfigurationReference name
    PriorityLevelConfigurationSpec type
    QuobyteVolumeSource registry volume
    RBDPersistentVolumeSource image monitors
    RBDVolumeSource image monitors
    ReplicaSetCondition status type
    ReplicaSetSpec selector
    ReplicaSetStatus replicas
    ReplicationControllerCondition status type
    ReplicationControllerStatus replicas
    ResourceClaim name
    ResourceFieldSelector resource
    ResourceHealth resourceID
    ResourceMetricSource name target
    ResourceMetricStatus current name
    ResourcePolicyRule apiGroups resources verbs
    ResourceRule verbs
    ResourceStatus name
    RoleBinding roleRef
    RoleRef apiGroup kind name
    RuntimeClass handler
    ScaleIOPersistentVolumeSource gateway secretRef system
    ScaleIOVolumeSource gateway secretRef system
    ScaleStatus replicas
    ScopedResourceSelectorRequirement operator scopeName
    SeccompProfile type
    SecretKeySelector key
    SelectableField jsonPath
    SelfSubjectAccessReview spec
    SelfSubjectRulesReview spec
    ServiceAccountSubject name namespace
    ServiceAccountTokenProjection path
    ServicePort port
    ServiceReference name namespace
    SleepAction seconds
    StatefulSetCondition status type
    StatefulSetSpec selector serviceName template
    StatefulSetStatus replicas
    StorageClass provisioner
    Subject kind name
    SubjectAccessReview spec
    SubjectAccessReviewStatus allowed
    SubjectRulesReviewStatus incomplete nonResourceRules resourceRules
    SuccessPolicy rules
    Sysctl name value
    TCPSocketAction port
    Taint effect key
    TokenRequest audience
    TokenReview spec
    TopologySelectorLabelRequirement key values
    TopologySpreadConstraint maxSkew topologyKey whenUnsatisfiable
    TypedLocalObjectReference kind name
    TypedObjectReference kind name
    UserSubject name
    ValidatingWebhook admissionReviewVersions clientConfig name sideEffects
    Validation expression
    ValidationRule rule
    Variable expression name
    Volume name
    VolumeAttachment spec
    VolumeAttachmentSpec attacher nodeName source
    VolumeAttachmentStatus attached
    VolumeDevice devicePath name
    VolumeMount mountPath name
    VolumeMountStatus mountPath name
    VsphereVirtualDiskVolumeSource volumePath
    WebhookConversion conversionReviewVersions
    WeightedPodAffinityTerm podAffinityTerm weight
    apiextensions.k8s.io/v1.CustomResourceDefinitionCondition status type
    apiregistration.k8s.io/v1.ServiceReference
    autoscaling/v1.HorizontalPodAutoscalerStatus currentReplicas desiredReplicas
    discovery.k8s.io/v1.EndpointPort
    events.k8s.io/v1.Event eventTime
    v1.EventSeries
    """
}

extension Structure {
  /// True when `explain` marks a field `-required-`.
  public func requires(_ field: FieldShape, in apiVersion: String) -> Bool {
    if let own = RequiredFields.all[apiVersion + "." + name] { return own.contains(field.name) }
    return field.required || RequiredFields.all[name]?.contains(field.name) == true
  }
}
