format: 1
questions:
  - id: filtering-and-scoring
    lesson: scheduler
    step: filter-and-score
    topics: [scheduler]
    ask:
      en: What are the steps of a scheduling cycle, and what if no node fits?
      zh-Hans: 一次调度分哪几步？没有合适的节点怎么办？
    answer:
      en: It takes an unscheduled pod from its priority queue and runs two phases. Filtering removes nodes that lack the requested resources or violate a taint, affinity or volume constraint. Scoring ranks the rest, for example by free capacity and by how well replicas are spread. It binds the pod to the top node through the API server, and that node's kubelet starts it. If no node passes, it tries preemption, and if that doesn't help, the pod stays Pending.
      zh-Hans: 调度器从优先级队列里取出待调度的 Pod，分两个阶段处理。先过滤，排除资源不够，或者不满足污点、亲和性、存储卷约束的节点；再打分，按剩余资源、副本分散程度等排名。最后通过 API 服务器把 Pod 绑定到得分最高的节点，由该节点的 kubelet 启动。没有节点通过过滤就尝试抢占，还不行就保持 Pending。
    points:
      - en: Filtering, then scoring.
        zh-Hans: 先过滤，再打分
      - en: Binding goes through the API server.
        zh-Hans: 通过 API 服务器绑定
      - en: The kubelet starts the containers.
        zh-Hans: 由 kubelet 启动容器
    followUps:
      - ask: {en: "node-1 is empty but has a NoSchedule taint that the pod doesn't tolerate. node-2 is busy but has just enough room. Where does the pod go?", zh-Hans: "node-1 是空的，但有 Pod 不容忍的 NoSchedule 污点。node-2 很忙，但刚好放得下。Pod 会去哪里？"}
        step: taint
        right: {en: "To node-2, which has room for it", zh-Hans: "node-2，这个节点放得下"}
        wrong:
          - {en: "To node-1, which has the higher score", zh-Hans: "node-1，这个节点得分更高"}
          - {en: "Nowhere, until a node scores high enough", zh-Hans: "哪里都不去，等有节点分数达标"}
        explain: {en: "Filtering comes first, and no score can make up for failing it. Scoring just ranks the nodes that are left.", zh-Hans: "先过滤，再打分。没通过过滤的节点不参与打分，打分只是给剩下的节点排序。"}
      - ask: {en: "No node passes filtering for a pod, and preemption can't help. What happens?", zh-Hans: "没有节点能通过过滤，抢占也无济于事。这个 Pod 会怎样？"}
        step: retry
        right: {en: "It stays Pending and is retried", zh-Hans: "保持 Pending，之后再重试"}
        wrong:
          - {en: "It goes to the best-scoring node anyway", zh-Hans: "仍然放到得分最高的节点"}
          - {en: "It becomes Failed", zh-Hans: "变为 Failed"}
        explain: {en: "Filters are hard constraints. The scheduler tries again, for example when a node joins or a pod leaves.", zh-Hans: "过滤条件是硬性约束。调度器之后会重试，比如有节点加入或有 Pod 退出时。"}
    next:
      ask:
        en: How would you change its behavior?
        zh-Hans: 怎样定制调度行为？
      answer:
        en: I'd start with rules in the pod spec. Beyond that, I'd add a profile with different plugins or weights and select it with `schedulerName`. A custom plugin is the last resort.
        zh-Hans: 先用 Pod 自身的调度规则；不够的话，加一个插件或权重不同的 profile，用 `schedulerName` 选用；最后才考虑自己写插件。
    show:
      world: {nodes: 2, age: 5}
      run:
        - kubectl taint node node-1 gpu=true:NoSchedule
        - kubectl run web --image=nginx:1.27; sleep 5
        - kubectl describe pod web | grep -o 'Successfully assigned.*'
      words:
        en: Filtering removed the tainted node, so the pod was bound to the other one.
        zh-Hans: 带污点的节点被过滤掉，Pod 绑定到了另一个节点。

  - id: pending-on-idle-nodes
    lesson: scheduler
    step: full
    topics: [pending-pods, requests-and-limits]
    ask:
      en: A pod is Pending, but the nodes are idle. Why?
      zh-Hans: 节点很空闲，Pod 为什么还是 Pending？
    answer:
      en: 'I''d read the FailedScheduling event first. If it says Insufficient cpu, the nodes are full by requests: the scheduler compares requests with allocatable resources and ignores usage. The free capacity may also be fragmented across nodes. Then I''d right-size the requests or add nodes. Other common causes are an untolerated taint, an affinity rule and an unbound volume. If there''s no event at all, I''d check the scheduler and the pod''s schedulerName.'
      zh-Hans: 先看 FailedScheduling 事件。如果是 Insufficient cpu，说明节点按资源请求算已经满了：调度器比较的是资源请求和可分配资源，不看实际用量；也可能是剩余资源太零碎。这时要调准资源请求，或者加节点。其他常见原因有污点、亲和性和 PVC 未绑定。如果连事件都没有，就查调度器本身和 schedulerName。
    points:
      - en: Start with the pod's events.
        zh-Hans: 先看 Pod 的事件
      - en: Requests count, not usage.
        zh-Hans: 看资源请求，不看用量
      - en: Taints, affinity and volumes also filter nodes.
        zh-Hans: 污点、亲和性和存储卷也参与过滤
    followUps:
      - ask: {en: "A node has 4 allocatable CPUs. Its pods request 3.5 and use 0.2. Does a pod that requests 1 CPU fit?", zh-Hans: "节点可分配 4 核 CPU，已有 Pod 共请求 3.5 核，实际用了 0.2 核。一个请求 1 核的 Pod 放得下吗？"}
        right: {en: "No, because only 0.5 CPU is unrequested", zh-Hans: "放不下，未被请求的只剩 0.5 核"}
        wrong:
          - {en: "Yes, because 3.8 CPUs are idle", zh-Hans: "放得下，还有 3.8 核空闲"}
          - {en: "Yes, but it's throttled to 0.5 CPU", zh-Hans: "放得下，但会被限流到 0.5 核"}
        explain: {en: "The scheduler compares requests with allocatable resources. Actual usage plays no part, and a request is never granted partly.", zh-Hans: "调度器比较的是请求量和可分配量，不看实际用量，也不会只满足一部分请求。"}
      - ask: {en: "Three nodes each have 1 CPU unrequested. What happens to a pod that requests 2 CPUs?", zh-Hans: "3 个节点各有 1 个 CPU 未被请求。请求 2 个 CPU 的 Pod 会怎样？"}
        right: {en: "It stays Pending, with no node", zh-Hans: "保持 Pending"}
        wrong:
          - {en: "It's split over two nodes", zh-Hans: "拆分到两个节点"}
          - {en: "It runs, throttled to 1 CPU", zh-Hans: "能运行，但被限流到 1 个 CPU"}
        explain: {en: "A pod has to fit on one node. Free capacity elsewhere in the cluster doesn't add up.", zh-Hans: "Pod 必须完整地放在一个节点上，各个节点的空闲资源不能合并使用。"}
    next:
      ask:
        en: Do limits affect scheduling?
        zh-Hans: 资源限制会影响调度吗？
      answer:
        en: Not directly. But if you set a limit without a request, the request defaults to the limit.
        zh-Hans: 不直接影响。但如果只写资源限制不写资源请求，资源请求会默认等于资源限制。
    show:
      world:
        nodes: 1
        age: 30
      run:
        - kubectl create deployment big --image=nginx:1.27
        - kubectl set resources deployment big --requests=cpu=5
        - kubectl get events --field-selector reason=FailedScheduling
      words:
        en: The node is idle, but it has only 4 CPUs to allocate.
        zh-Hans: 节点很空闲，但可分配的 CPU 只有 4 核。

  - id: taints-or-affinity
    lesson: scheduler
    step: toleration
    topics: [affinity-and-taints]
    ask:
      en: What's the difference between taints and node affinity?
      zh-Hans: 污点和节点亲和性有什么区别？
    answer:
      en: 'Node affinity is set on the pod and attracts it to nodes with certain labels, either as a requirement or as a preference. A taint is set on the node and repels every pod that doesn''t tolerate it. A toleration only permits a pod to run there; it doesn''t send it there. So for dedicated nodes, such as a GPU pool, I use both: a taint to keep other pods off, and affinity to keep mine on.'
      zh-Hans: 节点亲和性写在 Pod 上，让 Pod 去带特定标签的节点，分硬性和软性两种。污点加在节点上，排斥所有没有相应容忍度的 Pod。容忍度只是允许，并不会把 Pod 引过去。所以做 GPU 这类专用节点池时，我会两样都用：污点挡住别的 Pod，亲和性限定自己的 Pod。
    points:
      - en: Affinity attracts, and taints repel.
        zh-Hans: 亲和性吸引，污点排斥
      - en: A toleration only permits.
        zh-Hans: 容忍度只是允许
      - en: Dedicated nodes need both.
        zh-Hans: 专用节点两样都要
    followUps:
      - ask: {en: "Your GPU nodes are tainted, and the other nodes aren't. A pod tolerates the taint and has no other constraints. Where can it run?", zh-Hans: "GPU 节点有污点，其他节点没有。某个 Pod 容忍这个污点，没有别的约束。这个 Pod 可以运行在哪里？"}
        right: {en: "On either kind of node, with no guarantee", zh-Hans: "两类节点都有可能"}
        wrong:
          - {en: "On the GPU nodes only", zh-Hans: "只能在 GPU 节点上"}
          - {en: "On other nodes once the GPU nodes are full", zh-Hans: "GPU 节点满了才去其他节点"}
        explain: {en: "A toleration permits a node but doesn't attract the pod to it. To keep the pod on the GPU nodes, add node affinity.", zh-Hans: "容忍度只是允许，不会把 Pod 吸引过去。要固定在 GPU 节点上，还得加节点亲和性。"}
      - ask: {en: "You add a NoSchedule taint to a node. What happens to the running pods that don't tolerate it?", zh-Hans: "给节点加上 NoSchedule 污点后，不容忍该污点、正在运行的 Pod 会怎样？"}
        step: taint
        right: {en: "They stay where they are", zh-Hans: "留在原处"}
        wrong:
          - {en: "They're evicted at once", zh-Hans: "立即被驱逐"}
          - {en: "They're evicted after five minutes", zh-Hans: "5 分钟后被驱逐"}
        explain: {en: "NoSchedule affects only new placements. NoExecute is the effect that evicts.", zh-Hans: "NoSchedule 只影响新的调度，会驱逐 Pod 的是 NoExecute。"}
      - ask: {en: "Your pods have required affinity for the GPU nodes, which have no taints. Can other teams' pods be scheduled there?", zh-Hans: "你的 Pod 对 GPU 节点配置了硬性亲和性，这些节点没有污点。其他团队的 Pod 能调度上去吗？"}
        right: {en: "Yes, like on any other node", zh-Hans: "能，和普通节点一样"}
        wrong:
          - {en: "No, the affinity reserves the nodes", zh-Hans: "不能，亲和性独占了这些节点"}
          - {en: "Only with a matching toleration", zh-Hans: "配置了相应的容忍才能"}
        explain: {en: "Affinity constrains only the pod that has it. Dedicated nodes need a taint as well.", zh-Hans: "亲和性只约束配置了它的 Pod。专用节点还需要加污点。"}
    next:
      ask:
        en: Which of them affects running pods?
        zh-Hans: 哪一种会影响运行中的 Pod？
      answer:
        en: A NoExecute taint. It evicts pods that don't tolerate it, and `tolerationSeconds` can delay that. Affinity is ignored once the pod is running.
        zh-Hans: NoExecute 污点。没有相应容忍度的 Pod 会被驱逐，`tolerationSeconds` 可以推迟驱逐。亲和性在 Pod 运行后就不再检查。
    show:
      world: {nodes: 1, age: 5}
      run:
        - kubectl taint node node-1 gpu=true:NoSchedule
        - kubectl run web --image=nginx:1.27; sleep 5
        - kubectl describe pod web | grep -o '0/1 nodes[^.]*'
      words:
        en: The only node repels a pod that has no toleration.
        zh-Hans: 唯一的节点带有污点，没有容忍度的 Pod 无法调度。

  - id: spreading-replicas
    lesson: scheduler
    step: anti-affinity
    topics: [affinity-and-taints]
    ask:
      en: How do you spread replicas across nodes or zones?
      zh-Hans: 怎样把副本打散到不同的节点或可用区？
    answer:
      en: The scheduler spreads them by default, but only as a preference. For a guarantee, I use topology spread constraints with the zone or hostname label, a maxSkew of 1, and DoNotSchedule. Required pod anti-affinity also works, but it allows only one replica per domain, so it can block scaling and rolling updates. Both apply only at scheduling time, so pods aren't rebalanced after a zone recovers.
      zh-Hans: 调度器默认就会打散，但只是倾向。要有保证，我会用拓扑分布约束：按可用区或主机名分组，maxSkew 设为 1，策略选 DoNotSchedule。硬性 Pod 反亲和也行，但每个拓扑域只能放一个副本，可能卡住扩容和滚动更新。这些规则都只在调度时生效，可用区恢复后不会自动重新平衡。
    points:
      - en: Default spreading is a preference.
        zh-Hans: 默认的打散只是倾向
      - en: Topology spread constraints limit the skew.
        zh-Hans: 拓扑分布约束限制偏差
      - en: Required anti-affinity caps the replica count.
        zh-Hans: 硬性反亲和会限制副本数
    followUps:
      - ask: {en: "A Deployment has required anti-affinity to its own pods by hostname. You scale it to four replicas on three nodes. What happens to the fourth?", zh-Hans: "Deployment 按主机名对自己的 Pod 设置了硬性反亲和。在三个节点上扩到四个副本，第四个会怎样？"}
        right: {en: "It's Pending, with no eligible node", zh-Hans: "处于 Pending，没有合适的节点"}
        wrong:
          - {en: "It shares the least loaded node", zh-Hans: "挤到负载最低的节点上"}
          - {en: "It evicts the oldest replica", zh-Hans: "驱逐最早的那个副本"}
        explain: {en: "Required anti-affinity allows one replica per domain. A topology spread constraint with a maxSkew of 1 would allow the fourth.", zh-Hans: "硬性反亲和在每个拓扑域只允许一个副本。换成 maxSkew 为 1 的拓扑分布约束，第四个就能调度。"}
      - ask: {en: "After an outage, a zone comes back. Your replicas have a spread constraint, but all run in the other zones. What happens?", zh-Hans: "故障的可用区恢复了。你的副本配置了拓扑分布约束，但目前都在其他可用区。接下来会怎样？"}
        step: scheduled-once
        right: {en: "They stay until they're recreated", zh-Hans: "保持原样，直到 Pod 被重建"}
        wrong:
          - {en: "The scheduler moves some back", zh-Hans: "调度器把一部分迁回来"}
          - {en: "The Deployment adds extra replicas", zh-Hans: "Deployment 增加额外的副本"}
        explain: {en: "Constraints are checked only when a pod is scheduled. A rollout restart or a descheduler rebalances them.", zh-Hans: "约束只在调度时检查。要重新均衡，可以执行 rollout restart 或使用 descheduler。"}
    next:
      ask:
        en: How do you rebalance afterward?
        zh-Hans: 事后怎样重新平衡？
      answer:
        en: I restart the rollout, or run the descheduler, which evicts pods so that their replacements are scheduled again.
        zh-Hans: 执行一次滚动重启，或者用 descheduler 驱逐 Pod，让新建的 Pod 重新调度。
    show:
      world: {nodes: 2, age: 15, objects: [web.yaml]}
      run:
        - kubectl get pods -o custom-columns=PHASE:.status.phase,NODE:.spec.nodeName
      words:
        en: Required anti-affinity allows one replica on each of the two nodes, so the third stays Pending.
        zh-Hans: 硬性反亲和让两个节点各放一个副本，第三个只能 Pending。

  - id: priority-and-preemption
    lesson: scheduler
    step: preemption
    topics: [scheduler]
    ask:
      en: How do priority and preemption work?
      zh-Hans: 优先级和抢占是怎么回事？
    answer:
      en: A PriorityClass gives a pod a number, and higher numbers are scheduled first. If no node can take the pod, the scheduler looks for one where removing lower-priority pods would make room. It deletes those victims gracefully, sets nominatedNodeName, and schedules the pod once they're gone. It tries to respect PodDisruptionBudgets, but that's best effort. With preemptionPolicy set to Never, a pod goes ahead in the queue without displacing anything.
      zh-Hans: PriorityClass 给 Pod 一个优先级，数值大的先调度。没有节点放得下时，调度器会找一个删掉低优先级 Pod 就能腾出位置的节点，优雅删除这些 Pod，并设置 nominatedNodeName，等位置空出来再调度。抢占会尽量遵守 PDB，但不保证。preemptionPolicy 设为 Never 时，Pod 只插队，不抢占。
    points:
      - en: Priority orders the queue.
        zh-Hans: 优先级决定排队顺序
      - en: Preemption happens only when no node is feasible.
        zh-Hans: 没有可用节点时才抢占
      - en: Victims have a lower priority and terminate gracefully.
        zh-Hans: 被抢占的是低优先级 Pod，且会优雅终止
    followUps:
      - ask: {en: "A high-priority pod fits only if a low-priority pod is removed, which would violate a PodDisruptionBudget. What does the scheduler do by default?", zh-Hans: "高优先级 Pod 只有挤掉一个低优先级 Pod 才放得下，但这会违反 PodDisruptionBudget。调度器默认怎么做？"}
        study: false
        right: {en: "Preempts the low-priority pod despite the budget", zh-Hans: "不顾预算，照样抢占低优先级 Pod"}
        wrong:
          - {en: "Waits until the budget allows a disruption", zh-Hans: "等到预算允许中断再抢占"}
          - {en: "Overcommits the node and keeps both pods", zh-Hans: "让节点超卖，保留两个 Pod"}
        explain: {en: "Preemption respects budgets on a best-effort basis. With no other victim available, it goes ahead.", zh-Hans: "抢占只是尽量遵守预算。找不到其他可抢占的 Pod 时，照样会执行。"}
      - ask: {en: "A high-priority pod fits on a node as it is, and low-priority pods run there too. What happens to them?", zh-Hans: "一个高优先级的 Pod 在某个节点上放得下，该节点上还有低优先级的 Pod。这些低优先级 Pod 会怎样？"}
        right: {en: "They run on as before", zh-Hans: "照常运行"}
        wrong:
          - {en: "They're preempted anyway", zh-Hans: "照样被抢占"}
          - {en: "They get a smaller CPU share", zh-Hans: "分到的 CPU 份额变少"}
        explain: {en: "Preemption happens only when no node has room. CPU shares come from requests, not from priority.", zh-Hans: "只有所有节点都放不下时才会抢占。CPU 份额取决于资源请求，与优先级无关。"}
    next:
      ask:
        en: Is that the same as node-pressure eviction?
        zh-Hans: 这和节点压力驱逐是一回事吗？
      answer:
        en: No. The scheduler preempts based on requests. The kubelet evicts when the node is actually short of memory or disk.
        zh-Hans: 不是。抢占由调度器按资源请求决定；节点压力驱逐由 kubelet 在内存或磁盘真正不足时发起。
    show:
      world: {nodes: 1, age: 15, objects: [batch.yaml], files: [checkout.yaml]}
      run:
        - kubectl create priorityclass critical --value=1000
        - kubectl apply -f checkout.yaml; sleep 15
        - kubectl get pods
      words:
        en: The node was full, so a batch pod was preempted. Its replacement is Pending.
        zh-Hans: 节点已满，一个 batch Pod 被抢占，补建的 Pod 只能 Pending。

  # https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - id: requests-and-limits
    lesson: kubelet
    step: qos
    topics: [requests-and-limits]
    ask:
      en: What's the difference between requests and limits?
      zh-Hans: 资源请求和资源限制有什么区别？
    answer:
      en: A request is what the scheduler reserves for a container, and it also sets the container's share of CPU under contention. A limit is a ceiling that the kernel enforces through cgroups. At the CPU limit, the container is throttled. Over the memory limit, it's OOM-killed. Limits can add up to more than the node has, which is overcommitment. Together, the two determine the QoS class. I set requests from measured usage, and I always set a memory limit.
      zh-Hans: 资源请求是调度时为容器预留的资源，也决定 CPU 争抢时的权重。资源限制是上限，由内核通过 cgroup 强制执行：CPU 到了上限会被限流，内存超限会被 OOM 杀掉。资源限制之和可以超过节点容量，也就是超卖。这两个值还决定 QoS 等级。我会按实测用量设置资源请求，并且一定设置内存上限。
    points:
      - en: Requests are used for scheduling.
        zh-Hans: 资源请求用于调度
      - en: Limits are a ceiling that cgroups enforce.
        zh-Hans: 资源限制是由 cgroup 执行的上限
      - en: CPU is throttled, but memory is OOM-killed.
        zh-Hans: CPU 超限被限流，内存超限被杀
      - en: They determine the QoS class.
        zh-Hans: 决定 QoS 等级
    followUps:
      - ask: {en: "A container requests 250m of CPU and has a limit of 500m. On an idle node, it tries to use a full CPU. What happens?", zh-Hans: "容器的 CPU 请求是 250m，限制是 500m。节点很空闲，容器想用满一个核，会怎样？"}
        step: limits
        right: {en: "It's throttled at 500m", zh-Hans: "被限流在 500m"}
        wrong:
          - {en: "It's throttled at 250m", zh-Hans: "被限流在 250m"}
          - {en: "It's killed and restarted", zh-Hans: "被杀掉并重启"}
          - {en: "It gets the full CPU", zh-Hans: "能用满一个核"}
        explain: {en: "A request isn't a ceiling, but a limit is, even on an idle node. Exceeding it means throttling for CPU, and an OOM kill for memory.", zh-Hans: "请求不是上限，限制才是，节点空闲也一样。CPU 到了限制会被限流，内存超限才会被杀。"}
      - ask: {en: "A node has 8 GiB of allocatable memory free. Four pods each request 1 GiB and have a limit of 4 GiB. How many fit?", zh-Hans: "节点还剩 8 GiB 可分配内存。四个 Pod 各请求 1 GiB，限制都是 4 GiB。能放下几个？"}
        lesson: scheduler
        step: full
        right: {en: "All four, because requests are what count", zh-Hans: "四个都能，因为调度看的是请求"}
        wrong:
          - {en: "Only two, because limits are reserved", zh-Hans: "只能放两个，因为要按限制预留"}
          - {en: "Three, to leave some headroom", zh-Hans: "三个，要留出余量"}
        explain: {en: "The scheduler reserves requests, which total 4 GiB here. Limits can add up to more than the node has.", zh-Hans: "调度器按请求预留，这里一共 4 GiB。限制的总和可以超过节点容量。"}
      - ask: {en: "A container requests 256Mi of memory, has a limit of 512Mi and uses 400Mi. The node has plenty free. What happens?", zh-Hans: "容器的内存请求是 256Mi，限制是 512Mi，实际用了 400Mi。节点内存充足。会怎样？"}
        right: {en: "It runs normally", zh-Hans: "正常运行"}
        wrong:
          - {en: "It's OOM-killed", zh-Hans: "被 OOM 杀死"}
          - {en: "It's moved to a larger node", zh-Hans: "被迁到更大的节点"}
        explain: {en: "A request isn't a ceiling. Using more only makes the pod an earlier candidate for eviction under pressure.", zh-Hans: "请求不是上限。用量超过请求，只会让 Pod 在节点资源紧张时更早被驱逐。"}
    next:
      ask:
        en: What if a pod sets neither?
        zh-Hans: 两个都不设置会怎样？
      answer:
        en: Unless a LimitRange supplies defaults, it's BestEffort. The scheduler reserves nothing for it, and it's among the first to be evicted under memory pressure.
        zh-Hans: 如果没有 LimitRange 补默认值，Pod 就是 BestEffort。调度器不为这个 Pod 预留资源，节点内存紧张时它也最容易被驱逐。
    show:
      world: {nodes: 1, age: 5, lines: ["kubectl create deployment web --image=nginx:1.27"]}
      run:
        - kubectl set resources deployment web --requests=cpu=1 --limits=cpu=8; sleep 15
        - kubectl describe node node-1 | grep -A5 'Allocated resources'
      words:
        en: The limit is twice the node's CPU, but only the request had to fit.
        zh-Hans: 资源限制是节点 CPU 的两倍，但调度只要求资源请求放得下。
