# The sharing of a busy API server among its clients.
- types: [FlowSchemaSpec]
  fields:
    distinguisherMethod:
      en: How its requests are split into flows that take turns; by default all are one.
      zh-Hans: 如何把请求分成轮流处理的流；默认都属于同一个流。
    matchingPrecedence:
      en: Of the schemas that fit, the lowest number wins; 1000 by default.
      zh-Hans: 多个 FlowSchema 都匹配时，数值最小的生效；默认为 1000。
    priorityLevelConfiguration:
      en: The priority level that serves its requests.
      zh-Hans: 其请求由哪个优先级处理。
    rules:
      en: The requests that belong to it; one fitting rule is enough.
      zh-Hans: 哪些请求归它管；符合任一规则即可。
- types: [FlowDistinguisherMethod]
  fields:
    type:
      en: ByUser or ByNamespace.
      zh-Hans: 按用户（ByUser）或按命名空间（ByNamespace）。
- types: [PriorityLevelConfigurationReference]
  fields:
    name:
      en: The name of the priority level.
      zh-Hans: 优先级的名称。
- types: [PolicyRulesWithSubjects]
  fields:
    nonResourceRules:
      en: The requests for paths such as /healthz that fit.
      zh-Hans: 匹配哪些对 /healthz 等路径的请求。
    resourceRules:
      en: The requests for resources that fit.
      zh-Hans: 匹配哪些对资源的请求。
    subjects:
      en: The request must come from one of these.
      zh-Hans: 请求须来自其中某个主体。
- types: [ResourcePolicyRule]
  fields:
    clusterScope:
      en: Also fits requests that name no namespace.
      zh-Hans: 也匹配未指定命名空间的请求。
    namespaces:
      en: The namespaces that fit; * stands for any.
      zh-Hans: 匹配的命名空间；* 表示任意一个。
- types: [Subject]
  fields:
    group:
      en: The group, where kind is Group.
      zh-Hans: kind 为 Group 时所指的组。
    kind:
      en: User, Group or ServiceAccount.
      zh-Hans: User、Group 或 ServiceAccount。
    serviceAccount:
      en: The account, where kind is ServiceAccount.
      zh-Hans: kind 为 ServiceAccount 时所指的服务账号。
    user:
      en: The user, where kind is User.
      zh-Hans: kind 为 User 时所指的用户。
- types: [GroupSubject, ServiceAccountSubject, UserSubject]
  fields:
    name:
      en: The name that fits; * stands for any.
      zh-Hans: 匹配的名称；* 表示任意名称。
- types: [ServiceAccountSubject]
  fields:
    namespace:
      en: The namespace of the ServiceAccount.
      zh-Hans: 服务账号所在的命名空间。
- types: [PriorityLevelConfigurationSpec]
  fields:
    exempt:
      en: The settings for the type Exempt.
      zh-Hans: Exempt 类型的设置。
    limited:
      en: The settings for the type Limited.
      zh-Hans: Limited 类型的设置。
    type:
      en: Exempt requests never wait; Limited ones get a share of the server.
      zh-Hans: Exempt 的请求从不等待；Limited 的请求只能使用分到的份额。
- types: [ExemptPriorityLevelConfiguration, LimitedPriorityLevelConfiguration]
  fields:
    lendablePercent:
      en: How much of its share other levels may borrow, in percent; 0 by default.
      zh-Hans: 其份额可借给其他优先级的百分比；默认为 0。
- types: [ExemptPriorityLevelConfiguration]
  fields:
    nominalConcurrencyShares:
      en: The weight set aside for it, which leaves less for others; 0 by default.
      zh-Hans: 为它预留的权重，其他优先级的份额相应减少；默认为 0。
- types: [LimitedPriorityLevelConfiguration]
  fields:
    borrowingLimitPercent:
      en: How much it may borrow, in percent of its share; no limit by default.
      zh-Hans: 最多可借入自身份额的百分之多少；默认不限。
    limitResponse:
      en: The fate of requests beyond its share.
      zh-Hans: 如何处理超出份额的请求。
    nominalConcurrencyShares:
      en: Its weight when the server's capacity is divided; 30 by default.
      zh-Hans: 分配服务器并发能力时它的权重；默认为 30。
- types: [LimitResponse]
  fields:
    queuing:
      en: The queues, for the type Queue.
      zh-Hans: Queue 类型的队列设置。
    type:
      en: Queue lets them wait; Reject answers 429.
      zh-Hans: Queue 让请求排队；Reject 直接返回 429。
- types: [QueuingConfiguration]
  fields:
    handSize:
      en: How many of the queues one flow can choose from; 8 by default.
      zh-Hans: 每个流可在几个队列中选择；默认为 8。
    queueLengthLimit:
      en: The most requests that wait in one queue; 50 by default.
      zh-Hans: 每个队列最多容纳的请求数；默认为 50。
    queues:
      en: How many queues there are; 64 by default.
      zh-Hans: 队列的数量；默认为 64。
