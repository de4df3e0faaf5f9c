extension FieldTables {
  /// The sharing of a busy API server among its clients.
  static let flowControl = """
    # FlowSchemaSpec
    distinguisherMethod | How its requests are split into flows that take turns; by default all are one. | 如何把请求分成轮流处理的流；默认都属于同一个流。
    matchingPrecedence | Of the schemas that fit, the lowest number wins; 1000 by default. | 多个 FlowSchema 都匹配时，数值最小的生效；默认为 1000。
    priorityLevelConfiguration | The priority level that serves its requests. | 其请求由哪个优先级处理。
    rules | The requests that belong to it; one fitting rule is enough. | 哪些请求归它管；符合任一规则即可。
    # FlowDistinguisherMethod
    type | ByUser or ByNamespace. | 按用户（ByUser）或按命名空间（ByNamespace）。
    # PriorityLevelConfigurationReference
    name | The name of the priority level. | 优先级的名称。
    # PolicyRulesWithSubjects
    nonResourceRules | The requests for paths such as /healthz that fit. | 匹配哪些对 /healthz 等路径的请求。
    resourceRules | The requests for resources that fit. | 匹配哪些对资源的请求。
    subjects | The request must come from one of these. | 请求须来自其中某个主体。
    # ResourcePolicyRule
    clusterScope | Also fits requests that name no namespace. | 也匹配未指定命名空间的请求。
    namespaces | The namespaces that fit; * stands for any. | 匹配的命名空间；* 表示任意一个。
    # Subject
    group | The group, where kind is Group. | kind 为 Group 时所指的组。
    kind | User, Group or ServiceAccount. | User、Group 或 ServiceAccount。
    serviceAccount | The account, where kind is ServiceAccount. | kind 为 ServiceAccount 时所指的服务账号。
    user | The user, where kind is User. | kind 为 User 时所指的用户。
    # GroupSubject ServiceAccountSubject UserSubject
    name | The name that fits; * stands for any. | 匹配的名称；* 表示任意名称。
    # ServiceAccountSubject
    namespace | The namespace of the ServiceAccount. | 服务账号所在的命名空间。
    # PriorityLevelConfigurationSpec
    exempt | The settings for the type Exempt. | Exempt 类型的设置。
    limited | The settings for the type Limited. | Limited 类型的设置。
    type | Exempt requests never wait; Limited ones get a share of the server. | Exempt 的请求从不等待；Limited 的请求只能使用分到的份额。
    # ExemptPriorityLevelConfiguration LimitedPriorityLevelConfiguration
    lendablePercent | How much of its share other levels may borrow, in percent; 0 by default. | 其份额可借给其他优先级的百分比；默认为 0。
    # ExemptPriorityLevelConfiguration
    nominalConcurrencyShares | The weight set aside for it, which leaves less for others; 0 by default. | 为它预留的权重，其他优先级的份额相应减少；默认为 0。
    # LimitedPriorityLevelConfiguration
    borrowingLimitPercent | How much it may borrow, in percent of its share; no limit by default. | 最多可借入自身份额的百分之多少；默认不限。
    limitResponse | The fate of requests beyond its share. | 如何处理超出份额的请求。
    nominalConcurrencyShares | Its weight when the server's capacity is divided; 30 by default. | 分配服务器并发能力时它的权重；默认为 30。
    # LimitResponse
    queuing | The queues, for the type Queue. | Queue 类型的队列设置。
    type | Queue lets them wait; Reject answers 429. | Queue 让请求排队；Reject 直接返回 429。
    # QueuingConfiguration
    handSize | How many of the queues one flow can choose from; 8 by default. | 每个流可在几个队列中选择；默认为 8。
    queueLengthLimit | The most requests that wait in one queue; 50 by default. | 每个队列最多容纳的请求数；默认为 50。
    queues | How many queues there are; 64 by default. | 队列的数量；默认为 64。
    """
}
