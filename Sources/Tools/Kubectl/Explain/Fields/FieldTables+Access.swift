extension FieldTables {
  /// Users, tokens and reviews of what they may do.
  static let access = """
    # CertificateSigningRequestSpec SubjectAccessReviewSpec UserInfo
    extra | Further facts that authentication found about the user. | 身份认证得到的其他用户信息。
    uid | The user's ID, which a later user of the same name does not share. | 用户的唯一标识，以后的同名用户不会沿用。
    # UserInfo
    groups | Groups of the user. | 该用户所属的组。
    username | The name by which bindings know the user. | 用户名，角色绑定据此识别用户。
    # SelfSubjectReviewStatus
    userInfo | Who the API server takes you for. | API 服务器认定的你的身份。
    # TokenReviewSpec
    audiences | The token must be meant for one of these; by default for the API server. | 令牌的受众须是其中之一；默认为 API 服务器。
    token | The token to check. | 要检查的令牌。
    # TokenReviewStatus
    audiences | Those of the audiences asked about that the token is meant for. | 所询问的受众中，令牌适用于哪些。
    authenticated | True if the token is good. | 令牌有效时为 true。
    error | Why the check failed. | 检查失败的原因。
    user | Whom the token belongs to. | 令牌属于谁。
    # ResourceAttributes
    fieldSelector | Narrows the question to objects with these fields. | 只询问字段符合条件的对象。
    labelSelector | Narrows the question to objects with these labels. | 只询问标签符合条件的对象。
    # FieldSelectorAttributes LabelSelectorAttributes
    rawSelector | The selector as text; not together with requirements. | 文本形式的选择算符；不能与 requirements 同用。
    requirements | The selector as conditions that must all hold. | 条件列表形式的选择算符，各条件须全部成立。
    # FieldSelectorRequirement
    key | The field to look at, such as spec.nodeName. | 要查看的字段，例如 spec.nodeName。
    # SelfSubjectRulesReviewSpec
    namespace | The namespace that you ask about. | 要询问的命名空间。
    # SubjectRulesReviewStatus
    evaluationError | An error met while the rules were collected. | 收集规则时遇到的错误。
    incomplete | True if you may have rights that are not listed. | 可能还有未列出的权限时为 true。
    nonResourceRules | Your rights on paths such as /healthz. | 你对 /healthz 等路径拥有的权限。
    resourceRules | Your rights on resources. | 你对资源拥有的权限。
    # NonResourcePolicyRule NonResourceRule ResourcePolicyRule ResourceRule
    verbs | Verbs such as get; * stands for all. | 动作，例如 get；* 表示全部。
    # NonResourcePolicyRule NonResourceRule
    nonResourceURLs | Paths such as /healthz; a * at the end stands for all below. | 路径，例如 /healthz；末尾的 * 表示其下的所有路径。
    # NamedRuleWithOperations ResourcePolicyRule ResourceRule RuleWithOperations
    apiGroups | API groups; "" is the core group, * stands for all. | API 组；"" 是核心组，* 表示全部。
    resources | Resources such as pods, or parts such as pods/log; * stands for every resource. | 资源（如 pods）或子资源（如 pods/log）；* 表示所有资源。
    # NamedRuleWithOperations ResourceRule
    resourceNames | Only objects of these names; empty means all. | 仅限这些名称的对象；为空表示全部。
    """
}
