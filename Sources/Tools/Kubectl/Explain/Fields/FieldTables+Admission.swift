extension FieldTables {
  /// Webhooks, admission policies and the scopes of quotas.
  static let admission = """
    # MutatingWebhook ValidatingWebhook
    admissionReviewVersions | The versions of AdmissionReview that it understands, the best first. | 它支持的 AdmissionReview 版本，优先的在前。
    failurePolicy | If the call goes wrong, Fail (the default) refuses the request and Ignore lets it pass. | 调用出错时，Fail（默认）拒绝请求，Ignore 放行。
    name | A name in the form of a domain, such as check.example.com. | 域名形式的名称，例如 check.example.com。
    rules | The requests that it is called for. | 哪些请求会调用它。
    sideEffects | None if a call changes nothing elsewhere, NoneOnDryRun if that holds for dry runs only. | 调用不改变其他东西时填 None；仅试运行时如此则填 NoneOnDryRun。
    timeoutSeconds | How long its answer is awaited, 1 to 30 seconds; 10 by default. | 等待应答的秒数，1 到 30；默认为 10。
    # MutatingWebhook
    reinvocationPolicy | IfNeeded calls it again after others have changed the object; Never by default. | IfNeeded 表示对象被其他插件修改后再次调用；默认为 Never。
    # MutatingWebhook ValidatingWebhook WebhookConversion
    clientConfig | How the API server reaches the webhook. | API 服务器如何连接 Webhook。
    # MutatingWebhook ValidatingAdmissionPolicySpec ValidatingWebhook
    matchConditions | Tests in CEL; a request for which one is false is passed over. | 用 CEL 写的条件；任一条件不成立就跳过该请求。
    # MatchResources MutatingWebhook ValidatingWebhook
    matchPolicy | Equivalent (the default) also covers the same resource in other API versions; Exact does not. | Equivalent（默认）也匹配同一资源的其他 API 版本；Exact 则不匹配。
    namespaceSelector | Only in namespaces with these labels; by default in all. | 仅限带有这些标签的命名空间；默认不限。
    objectSelector | Only objects that have these labels before or after the change; by default all. | 仅限修改前或修改后带有这些标签的对象；默认不限。
    # MatchCondition
    expression | A test in CEL, true for the requests that are meant. | CEL 表达式，对要处理的请求返回 true。
    name | The name of the test in logs and errors. | 该条件在日志和报错中的名称。
    # MatchResources
    excludeResourceRules | Requests that are left out even if resourceRules covers them. | 要排除的请求，即使 resourceRules 包含它们。
    resourceRules | The requests that are covered; one fitting rule is enough. | 涵盖哪些请求；符合任一规则即可。
    # NamedRuleWithOperations RuleWithOperations
    apiVersions | Versions such as v1; * stands for all. | 版本，例如 v1；* 表示全部。
    operations | CREATE, UPDATE, DELETE, CONNECT, or * for all. | CREATE、UPDATE、DELETE、CONNECT，或用 * 表示全部。
    scope | Cluster or Namespaced resources only; by default *, both. | 仅限 Cluster 或 Namespaced 范围的资源；默认为 *，两者都包括。
    # APIServiceSpec WebhookClientConfig
    caBundle | The CA certificates that the server is checked against, as PEM in base64. | 用来校验对方服务器的 CA 证书，为 base64 编码的 PEM。
    # WebhookClientConfig
    service | The Service of a webhook inside the cluster; not together with url. | 集群内 Webhook 的 Service；不能与 url 同用。
    url | The webhook's https address; not together with service. | Webhook 的 https 地址；不能与 service 同用。
    # ServiceReference
    name | The name of the Service. | Service 的名称。
    namespace | The namespace of the Service. | Service 所在的命名空间。
    path | The URL path that is called. | 要调用的 URL 路径。
    port | The port of the Service; 443 by default. | Service 的端口；默认为 443。
    # ValidatingAdmissionPolicySpec
    auditAnnotations | Notes that the policy adds to the audit log. | 该策略写入审计日志的注解。
    failurePolicy | If the policy cannot be evaluated, Fail (the default) counts that as a violation and Ignore does not. | 策略无法求值时，Fail（默认）视为违规，Ignore 则忽略。
    matchConstraints | The requests that the policy checks. | 该策略检查哪些请求。
    paramKind | The kind of object that holds its parameters. | 存放策略参数的对象类别。
    validations | The tests that a request must pass. | 请求必须通过的检查。
    variables | Named expressions for use in the others. | 具名的表达式，供其他表达式引用。
    # ValidatingAdmissionPolicyStatus
    typeChecking | The result of comparing the expressions with the kinds' fields. | 对照各类别的字段检查表达式类型的结果。
    # TypeChecking
    expressionWarnings | The expressions whose types seem wrong. | 类型可能有误的表达式。
    # ExpressionWarning
    fieldRef | Where the expression stands in the policy. | 表达式在策略中的位置。
    warning | The fault that was found. | 发现的问题。
    # ValidatingAdmissionPolicyBindingSpec
    matchResources | Narrows the requests that the policy checks. | 进一步缩小策略所检查的请求范围。
    paramRef | The objects that the policy reads as params. | 策略通过 params 读取的对象。
    policyName | The policy that is put into force. | 要使其生效的策略。
    validationActions | On a violation, Deny refuses, Warn tells the client and Audit logs it. | 违规时，Deny 拒绝请求，Warn 警告客户端，Audit 记入审计日志。
    # ParamKind
    apiVersion | The group and version of the parameter objects. | 参数对象的组与版本。
    kind | The kind of the parameter objects, such as ConfigMap. | 参数对象的类别，例如 ConfigMap。
    # ParamRef
    name | One parameter object by name; not together with selector. | 按名称指定一个参数对象；不能与 selector 同用。
    namespace | Where to look; by default in the request's namespace. | 在哪个命名空间查找；默认为请求所在的命名空间。
    parameterNotFoundAction | If none is found, Allow lets the request pass and Deny leaves it to failurePolicy. | 找不到参数时，Allow 放行，Deny 交由 failurePolicy 处理。
    selector | Parameter objects by label; the request must pass with each. | 按标签选择参数对象；请求须对每个对象都通过检查。
    # Validation
    expression | A test in CEL that must be true, such as object.spec.replicas < 5. | 必须成立的 CEL 表达式，例如 object.spec.replicas < 5。
    reason | The reason in the refusal, such as Forbidden; Invalid by default. | 拒绝时给出的原因，例如 Forbidden；默认为 Invalid。
    # Validation ValidationRule
    message | The text that the client gets if the test fails. | 检查不通过时返回给客户端的文字。
    messageExpression | CEL that makes the text of a failure; it wins over message. | 生成失败提示的 CEL 表达式；优先于 message。
    # Variable
    expression | CEL that gives the value. | 计算变量值的 CEL 表达式。
    name | Other expressions read it as variables.NAME. | 其他表达式以 variables.名称 引用它。
    # AuditAnnotation
    key | The note's key, which follows the policy's name in the log. | 注解的键，在日志中接在策略名称之后。
    valueExpression | CEL that gives the note's text; null or "" writes none. | 生成注解内容的 CEL 表达式；结果为 null 或 "" 则不写入。
    # ScopeSelector
    matchExpressions | Conditions that must all hold for the quota to count an object. | 这些条件全部成立，对象才计入配额。
    # ScopedResourceSelectorRequirement
    scopeName | The property of pods that is looked at. | 依据 Pod 的哪种特征来判断。
    """
}
