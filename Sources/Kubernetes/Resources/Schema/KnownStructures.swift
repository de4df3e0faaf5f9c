import Tree

/// Structs of the API that the model keeps as trees: a line each, with its fields and their types (`[x]` is a list, `{x}` a map).
///
/// After the OpenAPI document of 1.32.
private enum KnownStructures {
  static let all: [String: Structure] = {
    var found: [String: Structure] = [:]
    for line in text[...].parts(between: "\n") {
      let words = line.parts(between: " ")
      guard let name = words.first.map(String.init) else { continue }
      let fields = words.dropFirst().compactMap { word -> FieldShape? in
        let parts = word.parts(between: ":")
        return parts.count == 2 ? FieldShape(String(parts[0]), shape(parts[1])) : nil
      }
      found[name] = Structure(name, .none, fields)
    }
    return found
  }()

  private static func shape(_ text: Substring) -> Shape {
    if text.first == "[" { return .list(shape(text.dropFirst().dropLast())) }
    if text.first == "{" { return .map(shape(text.dropFirst().dropLast())) }
    switch String(text) {
    case "string": return .string
    case "bool": return .bool
    case "int32": return .int32
    case "int64": return .int64
    case "quantity": return .quantity
    case "time": return .time
    case "any": return .any
    case "LabelSelector": return LabelSelector.shape
    case "LabelSelectorRequirement": return LabelSelectorRequirement.shape
    case "APIServiceReference":
      return .structure {
        let fields = all["ServiceReference"]?.fields ?? []
        return Structure("ServiceReference", .none, fields.filter { $0.name != "path" })
      }
    case "PersistentVolumeSpec": return .structure { PersistentVolumeSpec.schema.structure }
    case "Toleration": return .structure { Toleration.schema.structure }
    default: return .known(String(text))
    }
  }

  private static let text = """
    APIServiceCondition lastTransitionTime:time message:string reason:string status:string \
      type:string
    APIServiceSpec caBundle:string group:string groupPriorityMinimum:int32 \
      insecureSkipTLSVerify:bool service:APIServiceReference version:string versionPriority:int32
    APIServiceStatus conditions:[APIServiceCondition]
    AWSElasticBlockStoreVolumeSource fsType:string partition:int32 readOnly:bool volumeID:string
    AttachedVolume devicePath:string name:string
    AuditAnnotation key:string valueExpression:string
    AzureDiskVolumeSource cachingMode:string diskName:string diskURI:string fsType:string \
      kind:string readOnly:bool
    AzureFilePersistentVolumeSource readOnly:bool secretName:string secretNamespace:string \
      shareName:string
    CSIDriverSpec attachRequired:bool fsGroupPolicy:string podInfoOnMount:bool \
      requiresRepublish:bool seLinuxMount:bool storageCapacity:bool tokenRequests:[TokenRequest] \
      volumeLifecycleModes:[string]
    CSINodeDriver allocatable:VolumeNodeResources name:string nodeID:string \
      topologyKeys:[string]
    CSINodeSpec drivers:[CSINodeDriver]
    CSIPersistentVolumeSource controllerExpandSecretRef:SecretReference \
      controllerPublishSecretRef:SecretReference driver:string fsType:string \
      nodeExpandSecretRef:SecretReference nodePublishSecretRef:SecretReference \
      nodeStageSecretRef:SecretReference readOnly:bool volumeAttributes:{string} \
      volumeHandle:string
    CephFSPersistentVolumeSource monitors:[string] path:string readOnly:bool secretFile:string \
      secretRef:SecretReference user:string
    CinderPersistentVolumeSource fsType:string readOnly:bool secretRef:SecretReference \
      volumeID:string
    ComponentCondition error:string message:string status:string type:string
    Condition lastTransitionTime:time message:string observedGeneration:int64 reason:string \
      status:string type:string
    ConfigMapNodeConfigSource kubeletConfigKey:string name:string namespace:string \
      resourceVersion:string uid:string
    ContainerResourceMetricSource container:string name:string target:MetricTarget
    ContainerResourceMetricStatus container:string current:MetricValueStatus name:string
    ContainerUser linux:LinuxContainerUser
    CrossVersionObjectReference apiVersion:string kind:string name:string
    CustomResourceConversion strategy:string webhook:WebhookConversion
    CustomResourceSubresourceScale labelSelectorPath:string specReplicasPath:string \
      statusReplicasPath:string
    CustomResourceSubresources scale:CustomResourceSubresourceScale status:any
    CustomResourceValidation openAPIV3Schema:JSONSchemaProps
    DaemonEndpoint Port:int32
    EndpointHints forZones:[ForZone]
    EventSeries count:int32 lastObservedTime:time
    ExemptPriorityLevelConfiguration lendablePercent:int32 nominalConcurrencyShares:int32
    ExpressionWarning fieldRef:string warning:string
    ExternalDocumentation description:string url:string
    ExternalMetricSource metric:MetricIdentifier target:MetricTarget
    ExternalMetricStatus current:MetricValueStatus metric:MetricIdentifier
    FCVolumeSource fsType:string lun:int32 readOnly:bool targetWWNs:[string] wwids:[string]
    FieldSelectorAttributes rawSelector:string requirements:[FieldSelectorRequirement]
    FieldSelectorRequirement key:string operator:string values:[string]
    FlexPersistentVolumeSource driver:string fsType:string options:{string} readOnly:bool \
      secretRef:SecretReference
    FlockerVolumeSource datasetName:string datasetUUID:string
    FlowDistinguisherMethod type:string
    FlowSchemaCondition lastTransitionTime:time message:string reason:string status:string \
      type:string
    FlowSchemaSpec distinguisherMethod:FlowDistinguisherMethod matchingPrecedence:int32 \
      priorityLevelConfiguration:PriorityLevelConfigurationReference \
      rules:[PolicyRulesWithSubjects]
    FlowSchemaStatus conditions:[FlowSchemaCondition]
    ForZone name:string
    GCEPersistentDiskVolumeSource fsType:string partition:int32 pdName:string readOnly:bool
    GRPCAction port:int32 service:string
    GlusterfsPersistentVolumeSource endpoints:string endpointsNamespace:string path:string \
      readOnly:bool
    GroupSubject name:string
    HostPathVolumeSource path:string type:string
    ISCSIPersistentVolumeSource chapAuthDiscovery:bool chapAuthSession:bool fsType:string \
      initiatorName:string iqn:string iscsiInterface:string lun:int32 portals:[string] \
      readOnly:bool secretRef:SecretReference targetPortal:string
    HostIP ip:string
    IngressClassParametersReference apiGroup:string kind:string name:string namespace:string \
      scope:string
    IngressLoadBalancerIngress hostname:string ip:string ports:[IngressPortStatus]
    IngressLoadBalancerStatus ingress:[IngressLoadBalancerIngress]
    IngressPortStatus error:string port:int32 protocol:string
    JSONSchemaProps $ref:string $schema:string additionalItems:any additionalProperties:any \
      allOf:[JSONSchemaProps] anyOf:[JSONSchemaProps] default:any definitions:{JSONSchemaProps} \
      dependencies:{any} description:string enum:[any] example:any exclusiveMaximum:bool \
      exclusiveMinimum:bool externalDocs:ExternalDocumentation format:string id:string items:any \
      maxItems:int64 maxLength:int64 maxProperties:int64 maximum:any minItems:int64 \
      minLength:int64 minProperties:int64 minimum:any multipleOf:any not:JSONSchemaProps \
      nullable:bool oneOf:[JSONSchemaProps] pattern:string patternProperties:{JSONSchemaProps} \
      properties:{JSONSchemaProps} required:[string] title:string type:string uniqueItems:bool \
      x-kubernetes-embedded-resource:bool x-kubernetes-int-or-string:bool \
      x-kubernetes-list-map-keys:[string] x-kubernetes-list-type:string \
      x-kubernetes-map-type:string x-kubernetes-preserve-unknown-fields:bool \
      x-kubernetes-validations:[ValidationRule]
    LabelSelectorAttributes rawSelector:string requirements:[LabelSelectorRequirement]
    LimitResponse queuing:QueuingConfiguration type:string
    LimitedPriorityLevelConfiguration borrowingLimitPercent:int32 lendablePercent:int32 \
      limitResponse:LimitResponse nominalConcurrencyShares:int32
    LinuxContainerUser gid:int64 supplementalGroups:[int64] uid:int64
    LoadBalancerIngress hostname:string ip:string ipMode:string ports:[PortStatus]
    LoadBalancerStatus ingress:[LoadBalancerIngress]
    LocalObjectReference name:string
    LocalVolumeSource fsType:string path:string
    MatchCondition expression:string name:string
    MatchResources excludeResourceRules:[NamedRuleWithOperations] matchPolicy:string \
      namespaceSelector:LabelSelector objectSelector:LabelSelector \
      resourceRules:[NamedRuleWithOperations]
    MetricIdentifier name:string selector:LabelSelector
    MetricSpec containerResource:ContainerResourceMetricSource external:ExternalMetricSource \
      object:ObjectMetricSource pods:PodsMetricSource resource:ResourceMetricSource type:string
    MetricStatus containerResource:ContainerResourceMetricStatus external:ExternalMetricStatus \
      object:ObjectMetricStatus pods:PodsMetricStatus resource:ResourceMetricStatus type:string
    MetricTarget averageUtilization:int32 averageValue:quantity type:string value:quantity
    MetricValueStatus averageUtilization:int32 averageValue:quantity value:quantity
    ModifyVolumeStatus status:string targetVolumeAttributesClassName:string
    MutatingWebhook admissionReviewVersions:[string] clientConfig:WebhookClientConfig \
      failurePolicy:string matchConditions:[MatchCondition] matchPolicy:string name:string \
      namespaceSelector:LabelSelector objectSelector:LabelSelector reinvocationPolicy:string \
      rules:[RuleWithOperations] sideEffects:string timeoutSeconds:int32
    NFSVolumeSource path:string readOnly:bool server:string
    NamedRuleWithOperations apiGroups:[string] apiVersions:[string] operations:[string] \
      resourceNames:[string] resources:[string] scope:string
    NodeConfigSource configMap:ConfigMapNodeConfigSource
    NodeConfigStatus active:NodeConfigSource assigned:NodeConfigSource error:string \
      lastKnownGood:NodeConfigSource
    NodeDaemonEndpoints kubeletEndpoint:DaemonEndpoint
    NodeFeatures supplementalGroupsPolicy:bool
    NodeRuntimeHandler features:NodeRuntimeHandlerFeatures name:string
    NodeRuntimeHandlerFeatures recursiveReadOnlyMounts:bool userNamespaces:bool
    NonResourcePolicyRule nonResourceURLs:[string] verbs:[string]
    NonResourceRule nonResourceURLs:[string] verbs:[string]
    ObjectMetricSource describedObject:CrossVersionObjectReference metric:MetricIdentifier \
      target:MetricTarget
    ObjectMetricStatus current:MetricValueStatus describedObject:CrossVersionObjectReference \
      metric:MetricIdentifier
    ObjectReference apiVersion:string fieldPath:string kind:string name:string namespace:string \
      resourceVersion:string uid:string
    Overhead podFixed:{quantity}
    ParamKind apiVersion:string kind:string
    ParamRef name:string namespace:string parameterNotFoundAction:string selector:LabelSelector
    PersistentVolumeClaimCondition type:string status:string lastProbeTime:time \
      lastTransitionTime:time reason:string message:string
    PhotonPersistentDiskVolumeSource fsType:string pdID:string
    PodFailurePolicy rules:[PodFailurePolicyRule]
    PodFailurePolicyOnExitCodesRequirement containerName:string operator:string values:[int32]
    PodFailurePolicyOnPodConditionsPattern status:string type:string
    PodFailurePolicyRule action:string onExitCodes:PodFailurePolicyOnExitCodesRequirement \
      onPodConditions:[PodFailurePolicyOnPodConditionsPattern]
    PodResourceClaim name:string resourceClaimName:string resourceClaimTemplateName:string
    PodResourceClaimStatus name:string resourceClaimName:string
    PodsMetricSource metric:MetricIdentifier target:MetricTarget
    PodsMetricStatus current:MetricValueStatus metric:MetricIdentifier
    PolicyRulesWithSubjects nonResourceRules:[NonResourcePolicyRule] \
      resourceRules:[ResourcePolicyRule] subjects:[Subject]
    PortStatus error:string port:int32 protocol:string
    PortworxVolumeSource fsType:string readOnly:bool volumeID:string
    PriorityLevelConfigurationCondition lastTransitionTime:time message:string reason:string \
      status:string type:string
    PriorityLevelConfigurationReference name:string
    PriorityLevelConfigurationSpec exempt:ExemptPriorityLevelConfiguration \
      limited:LimitedPriorityLevelConfiguration type:string
    PriorityLevelConfigurationStatus conditions:[PriorityLevelConfigurationCondition]
    QueuingConfiguration handSize:int32 queueLengthLimit:int32 queues:int32
    QuobyteVolumeSource group:string readOnly:bool registry:string tenant:string user:string \
      volume:string
    RBDPersistentVolumeSource fsType:string image:string keyring:string monitors:[string] \
      pool:string readOnly:bool secretRef:SecretReference user:string
    ResourceHealth health:string resourceID:string
    ResourceMetricSource name:string target:MetricTarget
    ResourceMetricStatus current:MetricValueStatus name:string
    ResourcePolicyRule apiGroups:[string] clusterScope:bool namespaces:[string] \
      resources:[string] verbs:[string]
    ResourceRule apiGroups:[string] resourceNames:[string] resources:[string] verbs:[string]
    ResourceStatus name:string resources:[ResourceHealth]
    RuleWithOperations apiGroups:[string] apiVersions:[string] operations:[string] \
      resources:[string] scope:string
    ScaleIOPersistentVolumeSource fsType:string gateway:string protectionDomain:string \
      readOnly:bool secretRef:SecretReference sslEnabled:bool storageMode:string \
      storagePool:string system:string volumeName:string
    Scheduling nodeSelector:{string} tolerations:[Toleration]
    ScopeSelector matchExpressions:[ScopedResourceSelectorRequirement]
    ScopedResourceSelectorRequirement operator:string scopeName:string values:[string]
    SecretReference name:string namespace:string
    SelfSubjectReviewStatus userInfo:UserInfo
    SelfSubjectRulesReviewSpec namespace:string
    ServiceAccountSubject name:string namespace:string
    ServiceReference name:string namespace:string path:string port:int32
    StorageOSPersistentVolumeSource fsType:string readOnly:bool secretRef:ObjectReference \
      volumeName:string volumeNamespace:string
    Subject group:GroupSubject kind:string serviceAccount:ServiceAccountSubject user:UserSubject
    SubjectRulesReviewStatus evaluationError:string incomplete:bool \
      nonResourceRules:[NonResourceRule] resourceRules:[ResourceRule]
    SuccessPolicy rules:[SuccessPolicyRule]
    SuccessPolicyRule succeededCount:int32 succeededIndexes:string
    TokenRequest audience:string expirationSeconds:int64
    TokenReviewSpec audiences:[string] token:string
    TokenReviewStatus audiences:[string] authenticated:bool error:string user:UserInfo
    TopologySelectorLabelRequirement key:string values:[string]
    TopologySelectorTerm matchLabelExpressions:[TopologySelectorLabelRequirement]
    TypeChecking expressionWarnings:[ExpressionWarning]
    TypedLocalObjectReference apiGroup:string kind:string name:string
    TypedObjectReference apiGroup:string kind:string name:string namespace:string
    UserInfo extra:{[string]} groups:[string] uid:string username:string
    UserSubject name:string
    ValidatingAdmissionPolicyBindingSpec matchResources:MatchResources paramRef:ParamRef \
      policyName:string validationActions:[string]
    ValidatingAdmissionPolicySpec auditAnnotations:[AuditAnnotation] failurePolicy:string \
      matchConditions:[MatchCondition] matchConstraints:MatchResources paramKind:ParamKind \
      validations:[Validation] variables:[Variable]
    ValidatingAdmissionPolicyStatus conditions:[Condition] observedGeneration:int64 \
      typeChecking:TypeChecking
    ValidatingWebhook admissionReviewVersions:[string] clientConfig:WebhookClientConfig \
      failurePolicy:string matchConditions:[MatchCondition] matchPolicy:string name:string \
      namespaceSelector:LabelSelector objectSelector:LabelSelector rules:[RuleWithOperations] \
      sideEffects:string timeoutSeconds:int32
    Validation expression:string message:string messageExpression:string reason:string
    ValidationRule fieldPath:string message:string messageExpression:string optionalOldSelf:bool \
      reason:string rule:string
    Variable expression:string name:string
    VolumeAttachmentSource inlineVolumeSpec:PersistentVolumeSpec persistentVolumeName:string
    VolumeAttachmentSpec attacher:string nodeName:string source:VolumeAttachmentSource
    VolumeAttachmentStatus attachError:VolumeError attached:bool attachmentMetadata:{string} \
      detachError:VolumeError
    VolumeError message:string time:time
    VolumeNodeResources count:int32
    VolumeMountStatus mountPath:string name:string readOnly:bool recursiveReadOnly:string
    VsphereVirtualDiskVolumeSource fsType:string storagePolicyID:string storagePolicyName:string \
      volumePath:string
    WebhookClientConfig caBundle:string service:ServiceReference url:string
    WebhookConversion clientConfig:WebhookClientConfig conversionReviewVersions:[string]
    """
}

extension Shape {
  /// A struct of the API by the name of its Go type.
  static func known(_ name: String) -> Shape {
    .structure { KnownStructures.all[name] ?? Structure(name, .none, []) }
  }
}
