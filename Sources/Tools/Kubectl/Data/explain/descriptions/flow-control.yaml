# API Priority and Fairness.
- types: [FlowSchemaSpec]
  fields:
    distinguisherMethod: ["How matching requests are divided into flows for fair queuing. If unset, they form a single flow.", "如何把匹配的请求划分为流，以便公平排队。未设置时都属于同一个流。"]
    matchingPrecedence: ["The precedence among FlowSchemas that match a request, from 1 to 10000. The lowest value wins. Defaults to 1000.", "多个 FlowSchema 都匹配时的优先顺序，范围为 1 到 10000，数值最小的生效。默认为 1000。"]
    priorityLevelConfiguration: ["The PriorityLevelConfiguration that handles the matching requests.", "处理匹配请求的 PriorityLevelConfiguration。"]
    rules: ["The requests that the FlowSchema matches. A request must match at least one rule.", "该 FlowSchema 匹配的请求。匹配任意一条规则即可。"]
- types: [FlowDistinguisherMethod]
  fields:
    type: ["How flows are distinguished: ByUser or ByNamespace.", "划分流的方式：ByUser（按用户）或 ByNamespace（按命名空间）。"]
- types: [PriorityLevelConfigurationReference]
  fields:
    name: ["The name of the PriorityLevelConfiguration.", "PriorityLevelConfiguration 的名称。"]
- types: [PolicyRulesWithSubjects]
  fields:
    nonResourceRules: ["Rules that match non-resource requests by verb and URL.", "按动词和 URL 匹配非资源请求的规则。"]
    resourceRules: ["Rules that match resource requests by verb and resource.", "按动词和资源匹配资源请求的规则。"]
    subjects: ["The users, groups or ServiceAccounts whose requests match. There must be at least one.", "要匹配其请求的用户、用户组或 ServiceAccount。至少要有一个。"]
- types: [ResourcePolicyRule]
  fields:
    clusterScope: ["Whether to match requests without a namespace: those for cluster-scoped resources or for all namespaces.", "是否匹配未指定命名空间的请求，即针对集群级资源或所有命名空间的请求。"]
    namespaces: ["The namespaces to match. * matches any namespace, but not a request without one.", "要匹配的命名空间。* 匹配任意命名空间，但不匹配未指定命名空间的请求。"]
- types: [Subject]
  fields:
    group: ["The group to match, if kind is Group.", "kind 为 Group 时要匹配的用户组。"]
    kind: ["The kind of subject: User, Group or ServiceAccount.", "主体的类型：User、Group 或 ServiceAccount。"]
    serviceAccount: ["The ServiceAccount to match, if kind is ServiceAccount.", "kind 为 ServiceAccount 时要匹配的 ServiceAccount。"]
    user: ["The user to match, if kind is User.", "kind 为 User 时要匹配的用户。"]
- types: [GroupSubject, ServiceAccountSubject, UserSubject]
  fields:
    name: ["The name to match. * matches any name.", "要匹配的名称。* 表示任意名称。"]
- types: [ServiceAccountSubject]
  fields:
    namespace: ["The namespace of the ServiceAccount.", "ServiceAccount 所在的命名空间。"]
- types: [PriorityLevelConfigurationSpec]
  fields:
    exempt: ["The configuration of an exempt priority level. Allowed only if type is Exempt.", "豁免型优先级的配置。仅当 type 为 Exempt 时可以设置。"]
    limited: ["The configuration of a limited priority level. Required if type is Limited.", "受限型优先级的配置。type 为 Limited 时必填。"]
    type: ["Whether requests are subject to a concurrency limit: Limited, or Exempt for requests that are never queued or rejected.", "请求是否受并发限制：Limited（受限）或 Exempt（豁免，从不排队或被拒绝）。"]
- types: [ExemptPriorityLevelConfiguration, LimitedPriorityLevelConfiguration]
  fields:
    lendablePercent: ["The percentage of this level's nominal concurrency that other levels can borrow, from 0 to 100. Defaults to 0.", "该优先级的名义并发数中，可借给其他优先级的百分比，范围为 0 到 100。默认为 0。"]
- types: [ExemptPriorityLevelConfiguration]
  fields:
    nominalConcurrencyShares: ["The shares of the server's concurrency that are reserved for this level, which reduces those of the others. Defaults to 0.", "为该优先级预留的并发份额，其他优先级可用的并发数会相应减少。默认为 0。"]
- types: [LimitedPriorityLevelConfiguration]
  fields:
    borrowingLimitPercent: ["The maximum concurrency that this level can borrow, as a percentage of its nominal concurrency. No limit by default.", "该优先级最多可借入的并发数，以其名义并发数的百分比表示。默认不限制。"]
    limitResponse: ["What to do with requests that cannot run immediately.", "如何处理无法立即执行的请求。"]
    nominalConcurrencyShares: ["This level's shares when the server's concurrency limit is divided among all levels. Defaults to 30.", "在各优先级之间分配服务器并发数时，该优先级所占的份额。默认为 30。"]
- types: [LimitResponse]
  fields:
    queuing: ["The queuing parameters. Allowed only if type is Queue.", "排队参数。仅当 type 为 Queue 时可以设置。"]
    type: ["How to handle excess requests: Queue (hold them) or Reject (return HTTP 429).", "超额请求的处理方式：Queue（排队）或 Reject（返回 HTTP 429）。"]
- types: [QueuingConfiguration]
  fields:
    handSize: ["The number of queues that shuffle sharding assigns to each flow. It cannot exceed queues. Defaults to 8.", "混洗分片（shuffle sharding）为每个流分配的队列数，不能超过 queues。默认为 8。"]
    queueLengthLimit: ["The maximum number of requests that can wait in one queue. Defaults to 50.", "每个队列中最多可等待的请求数。默认为 50。"]
    queues: ["The number of queues. Defaults to 64.", "队列的数量。默认为 64。"]
- types: [FlowSchema]
  fields:
    spec: ["The requests to match and their priority level.", "要匹配的请求及其优先级。"]
- types: [PriorityLevelConfiguration]
  fields:
    spec: ["The concurrency shares and queuing behavior of the priority level.", "该优先级的并发份额和排队方式。"]
