# RBAC, certificate requests, and reviews of tokens and access.
- types: [CertificateSigningRequestSpec, SubjectAccessReviewSpec, UserInfo]
  fields:
    extra: ["Additional attributes of the user, provided by the authenticator.", "认证模块提供的用户附加属性。"]
    uid: ["The user's unique ID. A later user with the same name has a different one.", "用户的唯一标识。之后创建的同名用户会有不同的 UID。"]
- types: [UserInfo]
  fields:
    groups: ["The groups that the user belongs to.", "用户所属的用户组。"]
    username: ["The user name, which role bindings refer to.", "用户名，角色绑定通过该名称引用用户。"]
- types: [SelfSubjectReviewStatus]
  fields:
    userInfo: ["The attributes of the user who made the request.", "发起请求的用户的身份信息。"]
- types: [TokenReviewSpec]
  fields:
    audiences: ["The audiences to accept. The token must be intended for at least one. Defaults to the API server's audience.", "可接受的受众，令牌必须适用于其中至少一个。默认为 API 服务器的受众。"]
    token: ["The bearer token to authenticate.", "要认证的 Bearer 令牌。"]
- types: [TokenReviewStatus]
  fields:
    audiences: ["The requested audiences that the token is valid for.", "请求的受众中，该令牌适用的那些。"]
    authenticated: ["Whether the token is valid and belongs to a known user.", "令牌是否有效且属于已知用户。"]
    error: ["Why the token could not be checked.", "无法校验令牌的原因。"]
    user: ["The user that the token belongs to.", "令牌对应的用户。"]
- types: [ResourceAttributes]
  fields:
    group: ["The API group of the resource. Empty is the core group, and * means all groups.", "资源所属的 API 组。为空表示核心组，* 表示全部。"]
    name: ["The name of the object. Empty means all objects.", "对象的名称。为空表示所有对象。"]
    namespace: ["The namespace of the request. Empty means all namespaces, or a cluster-scoped resource.", "请求的命名空间。为空表示所有命名空间或集群级资源。"]
    resource: ["The resource type, such as pods. * means all types.", "资源类型，例如 pods。* 表示全部。"]
    subresource: ["The subresource, such as log. Empty means none.", "子资源，例如 log。为空表示不涉及子资源。"]
    verb: ["The API verb, such as get, list, watch, create, update or delete. * means all verbs.", "API 动词，例如 get、list、watch、create、update、delete。* 表示全部。"]
    version: ["The API version of the resource. * means all versions.", "资源的 API 版本。* 表示全部。"]
    fieldSelector: ["Limits the check to objects that match a field selector.", "只检查对匹配字段选择器的对象的访问权限。"]
    labelSelector: ["Limits the check to objects that match a label selector.", "只检查对匹配标签选择器的对象的访问权限。"]
- types: [FieldSelectorAttributes, LabelSelectorAttributes]
  fields:
    rawSelector: ["The selector as a query string. Cannot be combined with requirements.", "字符串形式的选择器。不能与 requirements 同时设置。"]
    requirements: ["The selector as a list of requirements, all of which must be met. Cannot be combined with rawSelector.", "条件列表形式的选择器，各条件必须全部满足。不能与 rawSelector 同时设置。"]
- types: [FieldSelectorRequirement]
  fields:
    key: ["The field that the requirement applies to, such as spec.nodeName.", "该条件针对的字段，例如 spec.nodeName。"]
- types: [SelfSubjectRulesReviewSpec]
  fields:
    namespace: ["The namespace for which to list the rules.", "要列出其中权限规则的命名空间。"]
- types: [SubjectRulesReviewStatus]
  fields:
    evaluationError: ["An error that occurred during rule evaluation. The lists may be incomplete.", "计算规则时发生的错误。此时列表可能不完整。"]
    incomplete: ["Whether the lists are incomplete, usually because an authorizer cannot list its rules.", "列表是否不完整。通常是因为某个鉴权模块不支持列出规则。"]
    nonResourceRules: ["The actions that the user can perform on non-resource URLs, such as /healthz.", "用户可以对非资源 URL（如 /healthz）执行的操作。"]
    resourceRules: ["The actions that the user can perform on resources.", "用户可以对资源执行的操作。"]
- types: [NonResourcePolicyRule, NonResourceRule, ResourcePolicyRule, ResourceRule]
  fields:
    verbs: ["The verbs that the rule covers, such as get. * means all verbs.", "规则涵盖的动词，例如 get。* 表示全部。"]
- types: [NonResourcePolicyRule, NonResourceRule]
  fields:
    nonResourceURLs: ["Non-resource URL paths, such as /healthz. A trailing /* matches all paths below, and * matches all paths.", "非资源 URL 路径，例如 /healthz。末尾的 /* 匹配其下的所有路径，* 匹配全部路径。"]
- types: [NamedRuleWithOperations, ResourcePolicyRule, ResourceRule, RuleWithOperations]
  fields:
    apiGroups: ["The API groups of the resources. \"\" is the core group, and * means all groups.", "资源所属的 API 组。\"\" 表示核心组，* 表示全部。"]
    resources: ["The resource types, such as pods, or subresources, such as pods/log. * means all resources.", "资源类型（如 pods）或子资源（如 pods/log）。* 表示所有资源。"]
- types: [NamedRuleWithOperations, ResourceRule]
  fields:
    resourceNames: ["Restricts the rule to objects with these names. Empty means all objects.", "把规则限定到指定名称的对象。为空表示所有对象。"]
- types: [SelfSubjectAccessReviewSpec, SubjectAccessReviewSpec]
  fields:
    nonResourceAttributes: ["The non-resource request to check, such as GET /healthz. Set either this or resourceAttributes.", "要检查的非资源请求，例如 GET /healthz。与 resourceAttributes 二选一。"]
    resourceAttributes: ["The resource request to check. Set either this or nonResourceAttributes.", "要检查的资源请求。与 nonResourceAttributes 二选一。"]
- types: [SubjectAccessReviewSpec]
  fields:
    groups: ["The groups whose access is checked.", "要检查其权限的用户组。"]
    user: ["The user whose access is checked.", "要检查其权限的用户。"]
- types: [NonResourceAttributes]
  fields:
    path: ["The URL path of the request, such as /healthz.", "请求的 URL 路径，例如 /healthz。"]
    verb: ["The HTTP method in lowercase, such as get.", "小写的 HTTP 方法，例如 get。"]
- types: [SubjectAccessReviewStatus]
  fields:
    allowed: ["Whether the action is allowed.", "该操作是否被允许。"]
    denied: ["Whether an authorizer explicitly denied the action. If allowed and denied are both false, no authorizer had an opinion.", "该操作是否被鉴权模块明确拒绝。allowed 和 denied 都为 false 表示没有鉴权模块给出结论。"]
    evaluationError: ["An error that occurred during authorization. A decision may still have been reached.", "鉴权过程中发生的错误。即使出错，仍可能得出结论。"]
    reason: ["Why the action was allowed or denied.", "允许或拒绝的原因。"]
- types: [LocalSubjectAccessReview, SelfSubjectAccessReview, SubjectAccessReview]
  fields:
    spec: ["The request to authorize.", "要鉴权的请求。"]
    status: ["The authorization decision, filled in by the API server.", "鉴权结果，由 API 服务器填写。"]
- types: [SelfSubjectRulesReview]
  fields:
    spec: ["The namespace to evaluate.", "要查询的命名空间。"]
    status: ["The actions that the user can perform, filled in by the API server.", "用户可以执行的操作，由 API 服务器填写。"]
- types: [SelfSubjectReview]
  fields:
    status: ["The user's attributes, filled in by the API server.", "用户的身份信息，由 API 服务器填写。"]
- types: [TokenReview]
  fields:
    spec: ["The token to authenticate.", "要认证的令牌。"]
    status: ["The authentication result, filled in by the API server.", "认证结果，由 API 服务器填写。"]
- types: [CertificateSigningRequest]
  fields:
    spec: ["The certificate request. Immutable.", "证书请求的内容。创建后不可修改。"]
    status: ["Whether the request was approved or denied, and the issued certificate.", "请求的审批结果和已签发的证书。"]
- types: [CertificateSigningRequestSpec]
  fields:
    expirationSeconds: ["The requested lifetime of the certificate in seconds, at least 600. The signer may choose a different one.", "申请的证书有效期（秒），至少为 600。签名者可能采用不同的有效期。"]
    groups: ["The groups of the user who created the request. Set by the API server.", "请求创建者所属的用户组，由 API 服务器填写。"]
    request: ["The PEM-encoded PKCS #10 certificate request, encoded again in Base64.", "PEM 格式的 PKCS #10 证书请求，再经 Base64 编码。"]
    signerName: ["The signer that should issue the certificate. Use kubernetes.io/kube-apiserver-client for a user's client certificate.", "负责签发证书的签名者。用户的客户端证书使用 kubernetes.io/kube-apiserver-client。"]
    usages: ["The requested key usages, such as \"client auth\", \"server auth\", \"digital signature\" and \"key encipherment\".", "申请的密钥用途，例如 client auth、server auth、digital signature、key encipherment。"]
    username: ["The user who created the request. Set by the API server.", "创建该请求的用户，由 API 服务器填写。"]
- types: [CertificateSigningRequestStatus]
  fields:
    certificate: ["The issued PEM certificate, encoded in Base64. The signer sets it after approval.", "已签发的 PEM 证书，经 Base64 编码。请求获批后由签名者填写。"]
    conditions: ["The conditions of the request: Approved, Denied or Failed.", "请求的状况：Approved、Denied 或 Failed。"]
- types: [ClusterRole, Role]
  fields:
    rules: ["The permissions of the role. Rules only add access; there are no deny rules.", "角色包含的权限。规则只能授予权限，没有拒绝规则。"]
- types: [ClusterRole]
  fields:
    aggregationRule: ["Selects other ClusterRoles whose rules are combined into this one. The controller then overwrites rules.", "聚合规则，把其他 ClusterRole 的规则合并到此角色。设置后，rules 会被控制器覆盖。"]
- types: [PolicyRule]
  fields:
    apiGroups: ["The API groups of the resources. \"\" is the core group, and * means all groups.", "资源所属的 API 组。\"\" 表示核心组，* 表示全部。"]
    nonResourceURLs: ["Non-resource URL paths, such as /healthz. A trailing * matches any suffix. Effective only through a ClusterRoleBinding.", "非资源 URL 路径，例如 /healthz。末尾的 * 匹配任意后缀。只有通过 ClusterRoleBinding 授予时才生效。"]
    resourceNames: ["Restricts the rule to objects with these names. Empty means all objects.", "把规则限定到指定名称的对象。为空表示所有对象。"]
    resources: ["The resource types in plural form, such as pods, or subresources, such as pods/log. * means all resources.", "资源类型的复数名称（如 pods）或子资源（如 pods/log）。* 表示全部。"]
    verbs: ["The allowed verbs, such as get, list, watch, create, update, patch and delete. * means all verbs.", "允许的动词，例如 get、list、watch、create、update、patch、delete。* 表示全部。"]
- types: [AggregationRule]
  fields:
    clusterRoleSelectors: ["Label selectors for ClusterRoles. A role is included if it matches any of them.", "ClusterRole 的标签选择器。匹配任意一个即被聚合。"]
- types: [ClusterRoleBinding, RoleBinding]
  fields:
    subjects: ["The users, groups or ServiceAccounts that are granted the role.", "被授予角色的用户、用户组或 ServiceAccount。"]
- types: [RoleBinding]
  fields:
    roleRef: ["The role to grant: a Role in the same namespace, or a ClusterRole. Immutable.", "要授予的角色，可以是同一命名空间中的 Role 或 ClusterRole。创建后不可修改。"]
- types: [ClusterRoleBinding]
  fields:
    roleRef: ["The ClusterRole to grant. Immutable.", "要授予的 ClusterRole。创建后不可修改。"]
- types: [Subject]
  fields:
    apiGroup: ["The API group of the subject. Defaults to \"\" for a ServiceAccount, and rbac.authorization.k8s.io for a User or Group.", "主体所属的 API 组。ServiceAccount 默认为 \"\"，User 和 Group 默认为 rbac.authorization.k8s.io。"]
    name: ["The name of the user, group or ServiceAccount.", "用户、用户组或 ServiceAccount 的名称。"]
    namespace: ["The namespace of a ServiceAccount. Leave it empty for a User or Group.", "ServiceAccount 所在的命名空间。User 和 Group 不填。"]
- types: [RoleRef]
  fields:
    apiGroup: ["The API group of the role, which is rbac.authorization.k8s.io.", "角色所属的 API 组，即 rbac.authorization.k8s.io。"]
    kind: ["The kind of role: Role or ClusterRole.", "角色的类型：Role 或 ClusterRole。"]
    name: ["Name of the role.", "角色的名称。"]
