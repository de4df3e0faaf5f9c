# Users, tokens and reviews of what they may do.
- types: [CertificateSigningRequestSpec, SubjectAccessReviewSpec, UserInfo]
  fields:
    extra:
      en: Further facts that authentication found about the user.
      zh-Hans: 身份认证得到的其他用户信息。
    uid:
      en: The user's ID, which a later user of the same name does not share.
      zh-Hans: 用户的唯一标识，以后的同名用户不会沿用。
- types: [UserInfo]
  fields:
    groups:
      en: Groups of the user.
      zh-Hans: 该用户所属的组。
    username:
      en: The name by which bindings know the user.
      zh-Hans: 用户名，角色绑定据此识别用户。
- types: [SelfSubjectReviewStatus]
  fields:
    userInfo:
      en: Who the API server takes you for.
      zh-Hans: API 服务器认定的你的身份。
- types: [TokenReviewSpec]
  fields:
    audiences:
      en: The token must be meant for one of these; by default for the API server.
      zh-Hans: 令牌的受众须是其中之一；默认为 API 服务器。
    token:
      en: The token to check.
      zh-Hans: 要检查的令牌。
- types: [TokenReviewStatus]
  fields:
    audiences:
      en: Those of the audiences asked about that the token is meant for.
      zh-Hans: 所询问的受众中，令牌适用于哪些。
    authenticated:
      en: True if the token is good.
      zh-Hans: 令牌有效时为 true。
    error:
      en: Why the check failed.
      zh-Hans: 检查失败的原因。
    user:
      en: Whom the token belongs to.
      zh-Hans: 令牌属于谁。
- types: [ResourceAttributes]
  fields:
    fieldSelector:
      en: Narrows the question to objects with these fields.
      zh-Hans: 只询问字段符合条件的对象。
    labelSelector:
      en: Narrows the question to objects with these labels.
      zh-Hans: 只询问标签符合条件的对象。
- types: [FieldSelectorAttributes, LabelSelectorAttributes]
  fields:
    rawSelector:
      en: The selector as text; not together with requirements.
      zh-Hans: 文本形式的选择算符；不能与 requirements 同用。
    requirements:
      en: The selector as conditions that must all hold.
      zh-Hans: 条件列表形式的选择算符，各条件须全部成立。
- types: [FieldSelectorRequirement]
  fields:
    key:
      en: The field to look at, such as spec.nodeName.
      zh-Hans: 要查看的字段，例如 spec.nodeName。
- types: [SelfSubjectRulesReviewSpec]
  fields:
    namespace:
      en: The namespace that you ask about.
      zh-Hans: 要询问的命名空间。
- types: [SubjectRulesReviewStatus]
  fields:
    evaluationError:
      en: An error met while the rules were collected.
      zh-Hans: 收集规则时遇到的错误。
    incomplete:
      en: True if you may have rights that are not listed.
      zh-Hans: 可能还有未列出的权限时为 true。
    nonResourceRules:
      en: Your rights on paths such as /healthz.
      zh-Hans: 你对 /healthz 等路径拥有的权限。
    resourceRules:
      en: Your rights on resources.
      zh-Hans: 你对资源拥有的权限。
- types: [NonResourcePolicyRule, NonResourceRule, ResourcePolicyRule, ResourceRule]
  fields:
    verbs:
      en: Verbs such as get; * stands for all.
      zh-Hans: 动作，例如 get；* 表示全部。
- types: [NonResourcePolicyRule, NonResourceRule]
  fields:
    nonResourceURLs:
      en: Paths such as /healthz; a * at the end stands for all below.
      zh-Hans: 路径，例如 /healthz；末尾的 * 表示其下的所有路径。
- types: [NamedRuleWithOperations, ResourcePolicyRule, ResourceRule, RuleWithOperations]
  fields:
    apiGroups:
      en: API groups; "" is the core group, * stands for all.
      zh-Hans: API 组；"" 是核心组，* 表示全部。
    resources:
      en: Resources such as pods, or parts such as pods/log; * stands for every resource.
      zh-Hans: 资源（如 pods）或子资源（如 pods/log）；* 表示所有资源。
- types: [NamedRuleWithOperations, ResourceRule]
  fields:
    resourceNames:
      en: Only objects of these names; empty means all.
      zh-Hans: 仅限这些名称的对象；为空表示全部。
