# Webhooks, admission policies and the scopes of quotas.
- types: [MutatingWebhook, ValidatingWebhook]
  fields:
    admissionReviewVersions: ["The AdmissionReview versions that the webhook accepts, in order of preference, such as v1.", "Webhook 接受的 AdmissionReview 版本，按优先顺序排列，例如 v1。"]
    failurePolicy: ["What to do if the webhook call fails: Fail (reject the request) or Ignore (allow it). Defaults to Fail.", "调用 Webhook 失败时的处理方式：Fail（拒绝请求）或 Ignore（放行）。默认为 Fail。"]
    name: ["The fully qualified name of the webhook, such as check.example.com.", "Webhook 的完全限定名称，例如 check.example.com。"]
    rules: ["The operations and resources that the webhook is called for. A request must match at least one rule.", "触发该 Webhook 的操作和资源。请求匹配任意一条规则即可。"]
    sideEffects: ["Whether the webhook has side effects: None, or NoneOnDryRun if it skips them for dry-run requests. New webhooks cannot use Some or Unknown.", "Webhook 是否有副作用：None（没有）或 NoneOnDryRun（试运行时没有）。新建的 Webhook 不能使用 Some 或 Unknown。"]
    timeoutSeconds: ["The timeout of the webhook call in seconds, from 1 to 30. After it, failurePolicy applies. Defaults to 10.", "调用 Webhook 的超时秒数，范围为 1 到 30。超时后按 failurePolicy 处理。默认为 10。"]
- types: [MutatingWebhook]
  fields:
    reinvocationPolicy: ["Whether to call the webhook again if later admission plugins modify the object: Never or IfNeeded. Defaults to Never.", "对象被后续准入插件修改后，是否再次调用该 Webhook：Never 或 IfNeeded。默认为 Never。"]
- types: [MutatingWebhook, ValidatingWebhook, WebhookConversion]
  fields:
    clientConfig: ["How the API server connects to the webhook.", "API 服务器连接 Webhook 的方式。"]
- types: [MutatingWebhook, ValidatingAdmissionPolicySpec, ValidatingWebhook]
  fields:
    matchConditions: ["CEL conditions that further filter the matched requests. A request is skipped if any condition is false. At most 64.", "用 CEL 条件进一步筛选已匹配的请求，任一条件为 false 即跳过。最多 64 条。"]
- types: [MatchResources, MutatingWebhook, ValidatingWebhook]
  fields:
    matchPolicy: ["How rules match API versions: Equivalent (also requests for the same resource through other versions) or Exact. Defaults to Equivalent.", "规则如何匹配 API 版本：Equivalent（也匹配通过其他版本访问同一资源的请求）或 Exact（精确匹配）。默认为 Equivalent。"]
    namespaceSelector: ["Matches only objects in namespaces that this label selector selects. Defaults to all namespaces.", "只匹配该标签选择器选中的命名空间中的对象。默认匹配所有命名空间。"]
    objectSelector: ["Matches only objects whose old or new version this label selector selects. Defaults to all objects.", "只匹配修改前或修改后符合该标签选择器的对象。默认匹配所有对象。"]
- types: [MatchCondition]
  fields:
    expression: ["A CEL expression that returns true for the requests to match. It can use object, oldObject, request and authorizer.", "CEL 表达式，对要匹配的请求返回 true。可以使用 object、oldObject、request 和 authorizer。"]
    name: ["The name of the condition, used in logs and errors.", "条件的名称，用于日志和错误信息。"]
- types: [MatchResources]
  fields:
    excludeResourceRules: ["The operations and resources to exclude. These rules take precedence over resourceRules.", "要排除的操作和资源，优先于 resourceRules。"]
    resourceRules: ["The operations and resources to match. A request must match at least one rule.", "要匹配的操作和资源。请求匹配任意一条规则即可。"]
- types: [NamedRuleWithOperations, RuleWithOperations]
  fields:
    apiVersions: ["The API versions of the resources, such as v1. * means all versions.", "资源的 API 版本，例如 v1。* 表示全部。"]
    operations: ["The operations to match: CREATE, UPDATE, DELETE, CONNECT, or * for all.", "要匹配的操作：CREATE、UPDATE、DELETE、CONNECT，* 表示全部。"]
    scope: ["The scope of the resources to match: Cluster, Namespaced, or * for both. Defaults to *.", "要匹配的资源作用域：Cluster、Namespaced，* 表示不限。默认为 *。"]
- types: [APIServiceSpec, WebhookClientConfig]
  fields:
    caBundle: ["The PEM CA bundle that verifies the server's certificate, encoded in Base64. Defaults to the API server's system trust roots.", "用于校验服务端证书的 PEM 格式 CA 证书包，经 Base64 编码。默认使用 API 服务器所在系统的根证书。"]
- types: [WebhookClientConfig]
  fields:
    service: ["The Service of a webhook that runs in the cluster. Set either this or url.", "集群内 Webhook 的 Service。与 url 二选一。"]
    url: ["The HTTPS URL of the webhook. Set either this or service.", "Webhook 的 HTTPS URL。与 service 二选一。"]
- types: [ServiceReference]
  fields:
    name: ["The name of the Service.", "Service 的名称。"]
    namespace: ["The namespace of the Service.", "Service 所在的命名空间。"]
    path: ["The URL path to send requests to. Optional.", "请求的 URL 路径，可选。"]
    port: ["The port of the Service. Defaults to 443.", "Service 的端口。默认为 443。"]
- types: [ValidatingAdmissionPolicySpec]
  fields:
    auditAnnotations: ["CEL expressions that add annotations to the request's audit event.", "为请求的审计事件生成注解的 CEL 表达式。"]
    failurePolicy: ["What to do if the policy is misconfigured or an expression cannot be evaluated: Fail (treat it as a violation) or Ignore. Defaults to Fail.", "策略配置有误或表达式无法求值时的处理方式：Fail（视为违规）或 Ignore（忽略）。默认为 Fail。"]
    matchConstraints: ["The requests that the policy validates.", "该策略要校验的请求。"]
    paramKind: ["The kind of resource that holds the policy's parameters. If unset, the policy has none.", "保存策略参数的资源类型。未设置表示策略没有参数。"]
    validations: ["The CEL validations that a request must pass.", "请求必须通过的 CEL 校验。"]
    variables: ["Named CEL expressions that other expressions of the policy can reuse.", "具名的 CEL 表达式，可供策略中的其他表达式复用。"]
- types: [ValidatingAdmissionPolicyStatus]
  fields:
    typeChecking: ["The results of type-checking the expressions against the schemas of the matched resources.", "根据所匹配资源的模式对表达式做类型检查的结果。"]
- types: [TypeChecking]
  fields:
    expressionWarnings: ["The type-checking warnings for each expression.", "各表达式的类型检查警告。"]
- types: [ExpressionWarning]
  fields:
    fieldRef: ["The path to the expression in the policy, such as spec.validations[0].expression.", "表达式在策略中的路径，例如 spec.validations[0].expression。"]
    warning: ["The text of the warning.", "警告的内容。"]
- types: [ValidatingAdmissionPolicyBindingSpec]
  fields:
    matchResources: ["Further restricts the requests that the policy's matchConstraints match.", "在策略的 matchConstraints 基础上进一步限定请求范围。"]
    paramRef: ["The parameter objects, which the policy's expressions read as params.", "参数对象，策略的表达式通过 params 读取。"]
    policyName: ["The name of the ValidatingAdmissionPolicy to bind.", "要绑定的 ValidatingAdmissionPolicy 的名称。"]
    validationActions: ["What to do when a validation fails: Deny (reject the request), Warn (return a warning) or Audit (record it in the audit log). Deny and Warn cannot be combined.", "校验失败时的动作：Deny（拒绝请求）、Warn（返回警告）或 Audit（记入审计日志）。Deny 和 Warn 不能同时使用。"]
- types: [ParamKind]
  fields:
    apiVersion: ["The API version of the parameter resource, as GROUP/VERSION.", "参数资源的 API 版本，格式为 GROUP/VERSION。"]
    kind: ["The kind of the parameter resource, such as ConfigMap.", "参数资源的 kind，例如 ConfigMap。"]
- types: [ParamRef]
  fields:
    name: ["The name of the parameter object. Set either this or selector.", "参数对象的名称。与 selector 二选一。"]
    namespace: ["The namespace of the parameter objects. For a namespaced kind, it defaults to the namespace of the request.", "参数对象所在的命名空间。对于命名空间级资源，默认为请求的命名空间。"]
    parameterNotFoundAction: ["What to do if no parameter object is found: Allow (pass the validation) or Deny (apply the policy's failurePolicy).", "找不到参数对象时的处理方式：Allow（视为校验通过）或 Deny（按策略的 failurePolicy 处理）。"]
    selector: ["Selects parameter objects by label. The request must pass the policy with each of them. Set either this or name.", "按标签选择参数对象，请求必须对每个参数对象都通过校验。与 name 二选一。"]
- types: [Validation]
  fields:
    expression: ["A CEL expression that must be true for the request to be valid, such as object.spec.replicas < 5.", "CEL 表达式，结果为 true 时校验通过，例如 object.spec.replicas < 5。"]
    reason: ["The reason to return if the validation fails: Unauthorized, Forbidden, Invalid or RequestEntityTooLarge. Defaults to Invalid.", "校验失败时返回的原因：Unauthorized、Forbidden、Invalid 或 RequestEntityTooLarge。默认为 Invalid。"]
- types: [Validation, ValidationRule]
  fields:
    message: ["The message to return if the validation fails.", "校验失败时返回的消息。"]
    messageExpression: ["A CEL expression that produces the failure message. It takes precedence over message.", "生成失败消息的 CEL 表达式，优先于 message。"]
- types: [Variable]
  fields:
    expression: ["The CEL expression that computes the variable's value.", "计算变量值的 CEL 表达式。"]
    name: ["The name of the variable. Other expressions refer to it as variables.NAME.", "变量的名称。其他表达式通过 variables.NAME 引用。"]
- types: [AuditAnnotation]
  fields:
    key: ["The key of the audit annotation. The audit event has it as POLICY_NAME/KEY.", "审计注解的键。在审计事件中记为 POLICY_NAME/KEY。"]
    valueExpression: ["The CEL expression that produces the annotation's value. If it returns null or \"\", no annotation is added.", "生成注解值的 CEL 表达式。结果为 null 或 \"\" 时不添加注解。"]
- types: [ScopeSelector]
  fields:
    matchExpressions: ["The scope requirements. An object counts toward the quota only if it meets all of them.", "作用域条件。对象满足全部条件才计入配额。"]
- types: [ScopedResourceSelectorRequirement]
  fields:
    scopeName: ["The scope that the requirement applies to: BestEffort, NotBestEffort, Terminating, NotTerminating, PriorityClass or CrossNamespacePodAffinity.", "该条件针对的作用域：BestEffort、NotBestEffort、Terminating、NotTerminating、PriorityClass 或 CrossNamespacePodAffinity。"]
- types: [MutatingWebhookConfiguration, ValidatingWebhookConfiguration]
  fields:
    webhooks: ["The webhooks and the requests that they match.", "Webhook 列表及各自匹配的请求。"]
- types: [ValidatingAdmissionPolicy]
  fields:
    spec: ["The requests to match and the validations to run.", "要匹配的请求和要执行的校验。"]
- types: [ValidatingAdmissionPolicyBinding]
  fields:
    spec: ["The policy, its parameters and the resources that it applies to.", "策略、参数及其适用的资源。"]
