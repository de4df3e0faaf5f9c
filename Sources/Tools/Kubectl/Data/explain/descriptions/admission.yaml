# Webhooks, admission policies and the scopes of quotas.
- types: [MutatingWebhook, ValidatingWebhook]
  fields:
    admissionReviewVersions:
      en: The versions of AdmissionReview that it understands, the best first.
      zh-Hans: 它支持的 AdmissionReview 版本，优先的在前。
    failurePolicy:
      en: If the call goes wrong, Fail (the default) refuses the request and Ignore lets it pass.
      zh-Hans: 调用出错时，Fail（默认）拒绝请求，Ignore 放行。
    name:
      en: A name in the form of a domain, such as check.example.com.
      zh-Hans: 域名形式的名称，例如 check.example.com。
    rules:
      en: The requests that it is called for.
      zh-Hans: 哪些请求会调用它。
    sideEffects:
      en: None if a call changes nothing elsewhere, NoneOnDryRun if that holds for dry runs only.
      zh-Hans: 调用不改变其他东西时填 None；仅试运行时如此则填 NoneOnDryRun。
    timeoutSeconds:
      en: How long its answer is awaited, 1 to 30 seconds; 10 by default.
      zh-Hans: 等待应答的秒数，1 到 30；默认为 10。
- types: [MutatingWebhook]
  fields:
    reinvocationPolicy:
      en: IfNeeded calls it again after others have changed the object; Never by default.
      zh-Hans: IfNeeded 表示对象被其他插件修改后再次调用；默认为 Never。
- types: [MutatingWebhook, ValidatingWebhook, WebhookConversion]
  fields:
    clientConfig:
      en: How the API server reaches the webhook.
      zh-Hans: API 服务器如何连接 Webhook。
- types: [MutatingWebhook, ValidatingAdmissionPolicySpec, ValidatingWebhook]
  fields:
    matchConditions:
      en: Tests in CEL; a request for which one is false is passed over.
      zh-Hans: 用 CEL 写的条件；任一条件不成立就跳过该请求。
- types: [MatchResources, MutatingWebhook, ValidatingWebhook]
  fields:
    matchPolicy:
      en: Equivalent (the default) also covers the same resource in other API versions; Exact does not.
      zh-Hans: Equivalent（默认）也匹配同一资源的其他 API 版本；Exact 则不匹配。
    namespaceSelector:
      en: Only in namespaces with these labels; by default in all.
      zh-Hans: 仅限带有这些标签的命名空间；默认不限。
    objectSelector:
      en: Only objects that have these labels before or after the change; by default all.
      zh-Hans: 仅限修改前或修改后带有这些标签的对象；默认不限。
- types: [MatchCondition]
  fields:
    expression:
      en: A test in CEL, true for the requests that are meant.
      zh-Hans: CEL 表达式，对要处理的请求返回 true。
    name:
      en: The name of the test in logs and errors.
      zh-Hans: 该条件在日志和报错中的名称。
- types: [MatchResources]
  fields:
    excludeResourceRules:
      en: Requests that are left out even if resourceRules covers them.
      zh-Hans: 要排除的请求，即使 resourceRules 包含它们。
    resourceRules:
      en: The requests that are covered; one fitting rule is enough.
      zh-Hans: 涵盖哪些请求；符合任一规则即可。
- types: [NamedRuleWithOperations, RuleWithOperations]
  fields:
    apiVersions:
      en: Versions such as v1; * stands for all.
      zh-Hans: 版本，例如 v1；* 表示全部。
    operations:
      en: CREATE, UPDATE, DELETE, CONNECT, or * for all.
      zh-Hans: CREATE、UPDATE、DELETE、CONNECT，或用 * 表示全部。
    scope:
      en: Cluster or Namespaced resources only; by default *, both.
      zh-Hans: 仅限 Cluster 或 Namespaced 范围的资源；默认为 *，两者都包括。
- types: [APIServiceSpec, WebhookClientConfig]
  fields:
    caBundle:
      en: The CA certificates that the server is checked against, as PEM in base64.
      zh-Hans: 用来校验对方服务器的 CA 证书，为 base64 编码的 PEM。
- types: [WebhookClientConfig]
  fields:
    service:
      en: The Service of a webhook inside the cluster; not together with url.
      zh-Hans: 集群内 Webhook 的 Service；不能与 url 同用。
    url:
      en: The webhook's https address; not together with service.
      zh-Hans: Webhook 的 https 地址；不能与 service 同用。
- types: [ServiceReference]
  fields:
    name:
      en: The name of the Service.
      zh-Hans: Service 的名称。
    namespace:
      en: The namespace of the Service.
      zh-Hans: Service 所在的命名空间。
    path:
      en: The URL path that is called.
      zh-Hans: 要调用的 URL 路径。
    port:
      en: The port of the Service; 443 by default.
      zh-Hans: Service 的端口；默认为 443。
- types: [ValidatingAdmissionPolicySpec]
  fields:
    auditAnnotations:
      en: Notes that the policy adds to the audit log.
      zh-Hans: 该策略写入审计日志的注解。
    failurePolicy:
      en: If the policy cannot be evaluated, Fail (the default) counts that as a violation and Ignore does not.
      zh-Hans: 策略无法求值时，Fail（默认）视为违规，Ignore 则忽略。
    matchConstraints:
      en: The requests that the policy checks.
      zh-Hans: 该策略检查哪些请求。
    paramKind:
      en: The kind of object that holds its parameters.
      zh-Hans: 存放策略参数的对象类别。
    validations:
      en: The tests that a request must pass.
      zh-Hans: 请求必须通过的检查。
    variables:
      en: Named expressions for use in the others.
      zh-Hans: 具名的表达式，供其他表达式引用。
- types: [ValidatingAdmissionPolicyStatus]
  fields:
    typeChecking:
      en: The result of comparing the expressions with the kinds' fields.
      zh-Hans: 对照各类别的字段检查表达式类型的结果。
- types: [TypeChecking]
  fields:
    expressionWarnings:
      en: The expressions whose types seem wrong.
      zh-Hans: 类型可能有误的表达式。
- types: [ExpressionWarning]
  fields:
    fieldRef:
      en: Where the expression stands in the policy.
      zh-Hans: 表达式在策略中的位置。
    warning:
      en: The fault that was found.
      zh-Hans: 发现的问题。
- types: [ValidatingAdmissionPolicyBindingSpec]
  fields:
    matchResources:
      en: Narrows the requests that the policy checks.
      zh-Hans: 进一步缩小策略所检查的请求范围。
    paramRef:
      en: The objects that the policy reads as params.
      zh-Hans: 策略通过 params 读取的对象。
    policyName:
      en: The policy that is put into force.
      zh-Hans: 要使其生效的策略。
    validationActions:
      en: On a violation, Deny refuses, Warn tells the client and Audit logs it.
      zh-Hans: 违规时，Deny 拒绝请求，Warn 警告客户端，Audit 记入审计日志。
- types: [ParamKind]
  fields:
    apiVersion:
      en: The group and version of the parameter objects.
      zh-Hans: 参数对象的组与版本。
    kind:
      en: The kind of the parameter objects, such as ConfigMap.
      zh-Hans: 参数对象的类别，例如 ConfigMap。
- types: [ParamRef]
  fields:
    name:
      en: One parameter object by name; not together with selector.
      zh-Hans: 按名称指定一个参数对象；不能与 selector 同用。
    namespace:
      en: Where to look; by default in the request's namespace.
      zh-Hans: 在哪个命名空间查找；默认为请求所在的命名空间。
    parameterNotFoundAction:
      en: If none is found, Allow lets the request pass and Deny leaves it to failurePolicy.
      zh-Hans: 找不到参数时，Allow 放行，Deny 交由 failurePolicy 处理。
    selector:
      en: Parameter objects by label; the request must pass with each.
      zh-Hans: 按标签选择参数对象；请求须对每个对象都通过检查。
- types: [Validation]
  fields:
    expression:
      en: A test in CEL that must be true, such as object.spec.replicas < 5.
      zh-Hans: 必须成立的 CEL 表达式，例如 object.spec.replicas < 5。
    reason:
      en: The reason in the refusal, such as Forbidden; Invalid by default.
      zh-Hans: 拒绝时给出的原因，例如 Forbidden；默认为 Invalid。
- types: [Validation, ValidationRule]
  fields:
    message:
      en: The text that the client gets if the test fails.
      zh-Hans: 检查不通过时返回给客户端的文字。
    messageExpression:
      en: CEL that makes the text of a failure; it wins over message.
      zh-Hans: 生成失败提示的 CEL 表达式；优先于 message。
- types: [Variable]
  fields:
    expression:
      en: CEL that gives the value.
      zh-Hans: 计算变量值的 CEL 表达式。
    name:
      en: Other expressions read it as variables.NAME.
      zh-Hans: 其他表达式以 variables.名称 引用它。
- types: [AuditAnnotation]
  fields:
    key:
      en: The note's key, which follows the policy's name in the log.
      zh-Hans: 注解的键，在日志中接在策略名称之后。
    valueExpression:
      en: CEL that gives the note's text; null or "" writes none.
      zh-Hans: 生成注解内容的 CEL 表达式；结果为 null 或 "" 则不写入。
- types: [ScopeSelector]
  fields:
    matchExpressions:
      en: Conditions that must all hold for the quota to count an object.
      zh-Hans: 这些条件全部成立，对象才计入配额。
- types: [ScopedResourceSelectorRequirement]
  fields:
    scopeName:
      en: The property of pods that is looked at.
      zh-Hans: 依据 Pod 的哪种特征来判断。
