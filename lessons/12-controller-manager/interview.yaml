format: 1
worlds:
  shop:
    nodes: 2
    age: 30
    lines:
      - kubectl create deployment shop --image=nginx:1.27 --replicas=3
questions:
  - id: controller-manager
    lesson: controller-manager
    step: one-process
    topics: [controllers]
    ask:
      en: What does the controller manager do?
      zh-Hans: 控制器管理器做什么？
    answer:
      en: It runs the built-in controllers in one process. Each is a loop that watches objects through the API server and reconciles the actual state with the desired state. They manage ReplicaSets and pods, maintain EndpointSlices, react to failed nodes, collect garbage and finish namespace deletion. With several instances, only the elected leader is active. If it's down, existing pods keep running, but scaling, rollouts and pod replacement stop.
      zh-Hans: 控制器管理器在一个进程里运行各种内置控制器。每个控制器都是一个循环，通过 API 服务器 watch 对象，把实际状态调谐到期望状态，比如管理 ReplicaSet 和 Pod、维护 EndpointSlice、处理节点故障、做垃圾回收、清理命名空间。多实例时只有 Leader 工作。这个组件挂了，已有的 Pod 不受影响，但扩缩容、滚动更新和 Pod 重建都会停下。
    points:
      - en: Many controllers in one process.
        zh-Hans: 一个进程，多个控制器
      - en: Each reconciles actual and desired state.
        zh-Hans: 各自把实际状态调谐到期望状态
      - en: "Examples: workloads, endpoints, nodes, namespaces."
        zh-Hans: 举例：工作负载、端点、节点、命名空间
      - en: One leader at a time.
        zh-Hans: 同一时间只有一个 Leader
    followUps:
      - ask: {en: "The controller manager is down, and you scale a Deployment from two replicas to five. What happens?", zh-Hans: "控制器管理器挂了，你把 Deployment 从两个副本扩到五个。会怎样？"}
        step: stop
        right: {en: "The change is stored, but no pods are created", zh-Hans: "修改保存成功，但不会创建 Pod"}
        wrong:
          - {en: "The API server rejects the change", zh-Hans: "API 服务器拒绝这次修改"}
          - {en: "Three new pods appear and stay Pending", zh-Hans: "出现三个新 Pod，保持 Pending"}
        explain: {en: "The API server stores the new count, but creating pods takes the controllers. Pending pods are what you'd see with the scheduler down.", zh-Hans: "API 服务器会保存新的副本数，但创建 Pod 要靠控制器。Pod 卡在 Pending 是调度器挂掉时的现象。"}
      - ask: {en: "The controller manager is down, and a container in a Deployment's pod crashes. What happens?", zh-Hans: "控制器管理器停止期间，Deployment 的某个 Pod 里有容器崩溃了。会怎样？"}
        lesson: architecture
        step: api-server
        right: {en: "The kubelet restarts it", zh-Hans: "kubelet 重启这个容器"}
        wrong:
          - {en: "It waits for the controller manager", zh-Hans: "等控制器管理器恢复"}
          - {en: "The scheduler replaces the pod", zh-Hans: "调度器替换这个 Pod"}
        explain: {en: "Restarting containers is the kubelet's job. The controller manager is needed to replace whole pods.", zh-Hans: "重启容器是 kubelet 的工作。替换整个 Pod 才需要控制器管理器。"}
    next:
      ask:
        en: Are crashed containers restarted while it's down?
        zh-Hans: 控制器管理器挂了，崩溃的容器还会重启吗？
      answer:
        en: Yes, the kubelet does that. But a deleted pod isn't replaced, and EndpointSlices go stale.
        zh-Hans: 会，重启容器是 kubelet 的事。但被删除的 Pod 不会补上，EndpointSlice 也不再更新。
    show:
      world: shop
      run:
        - stop kube-controller-manager
        - kubectl scale deployment shop --replicas=5
        - kubectl get deployment shop
        - start kube-controller-manager
        - sleep 30
        - kubectl get deployment shop
      words:
        en: The API server accepted the change right away, but the pods appeared only after the controllers were back.
        zh-Hans: API 服务器立即接受了变更，但直到控制器恢复，Pod 才补齐。

  - id: list-watch
    lesson: controller-manager
    step: list-watch
    topics: [controllers]
    ask:
      en: How does list-watch work?
      zh-Hans: List-Watch 的原理是什么？
    answer:
      en: An informer lists a resource once to fill a local cache, then opens a watch from that resourceVersion to stream the changes. Event handlers put object keys on a work queue, which removes duplicates. Workers take a key, read the current state from the cache, and reconcile, retrying with backoff on errors. They're level-triggered, acting on state rather than on individual events, so a missed event or a restart does no lasting harm.
      zh-Hans: Informer 先 list 一次全量对象，填充本地缓存，再从这个 resourceVersion 开始 watch 增量变化。事件处理函数只把对象的键放进工作队列，队列会去重。worker 取出键，从缓存读取当前状态并调谐，失败就退避重试。调谐是水平触发的，依据的是状态而不是单个事件，所以漏掉事件或者重启，最终都能收敛。
    points:
      - en: List, then watch from a resourceVersion.
        zh-Hans: 先 list，再从 resourceVersion 开始 watch
      - en: A local cache and a work queue.
        zh-Hans: 本地缓存和工作队列
      - en: Reconciliation is level-triggered.
        zh-Hans: 调谐是水平触发的
    followUps:
      - ask: {en: "A ReplicaSet's pod is deleted while the controller is restarting, so the controller misses the event. What happens next?", zh-Hans: "控制器重启期间，ReplicaSet 的一个 Pod 被删除，控制器错过了这个事件。接下来会怎样？"}
        step: level-triggered
        right: {en: "It lists the pods and replaces the missing one", zh-Hans: "控制器重新 list，补上缺少的 Pod"}
        wrong:
          - {en: "It stays one pod short until the next change", zh-Hans: "保持少一个 Pod，直到下次变更"}
          - {en: "The API server resends the unacknowledged event", zh-Hans: "API 服务器重发未被确认的事件"}
        explain: {en: "Controllers are level-triggered. After a restart, they list the current state and reconcile it, so they don't need the event.", zh-Hans: "控制器是水平触发的，重启后先 list 当前状态再调谐，不依赖那个事件。"}
      - ask: {en: "How does a controller normally learn that an object has changed?", zh-Hans: "控制器通常怎样得知对象发生了变化？"}
        right: {en: "Over a watch that it opened to the API server", zh-Hans: "通过自己向 API 服务器发起的监听"}
        wrong:
          - {en: "By listing everything every few seconds", zh-Hans: "每隔几秒全量列出一次"}
          - {en: "The API server calls its webhook", zh-Hans: "API 服务器回调控制器的 Webhook"}
        explain: {en: "The controller lists once, then keeps a streaming request open. It doesn't poll, and it has no endpoint to call.", zh-Hans: "控制器先列出一次，然后保持一个流式请求。既不轮询，也不需要提供回调地址。"}
    next:
      ask:
        en: What if the watch disconnects?
        zh-Hans: watch 断开了怎么办？
      answer:
        en: The informer resumes from the last resourceVersion it saw. If that's too old, it gets 410 Gone and lists again.
        zh-Hans: Informer 从最后看到的 resourceVersion 继续 watch；如果版本太旧，会收到 410 Gone，然后重新 list。
    show:
      world: shop
      run:
        - (sleep 2; kubectl scale deployment shop --replicas=4 > /dev/null) & timeout 8 kubectl get pods --watch --output-watch-events
      words:
        en: A watch reports the existing pods first, and then each change as it happens.
        zh-Hans: watch 先给出已有的 Pod，再逐条推送之后的变化。

  - id: cascading-deletion
    lesson: controller-manager
    step: garbage-collection
    topics: [controllers]
    ask:
      en: How does cascading deletion work?
      zh-Hans: 级联删除是怎样实现的？
    answer:
      en: Dependents point to their owners in ownerReferences, and the garbage collector deletes an object once all its owners are gone. With background deletion, kubectl's default, the owner disappears first and the dependents follow. With foreground deletion, a finalizer keeps the owner until its dependents are gone. With orphan, the references are removed and the dependents keep running, which is useful for recreating a StatefulSet without restarting its pods.
      zh-Hans: 依赖对象通过 ownerReferences 指向属主，属主都不存在了，垃圾收集器就删除依赖对象。kubectl 默认用 background：先删属主，再在后台清理。foreground 用 finalizer 留住属主，等依赖对象删完再删。orphan 只去掉属主引用，依赖对象继续运行，适合在不重启 Pod 的前提下重建 StatefulSet。
    points:
      - en: Owner references.
        zh-Hans: 属主引用
      - en: The garbage collector does the deleting.
        zh-Hans: 由垃圾收集器删除
      - en: Background, foreground and orphan.
        zh-Hans: background、foreground 和 orphan 三种模式
    followUps:
      - ask: {en: "You delete a Deployment with `--cascade=orphan`. What's left?", zh-Hans: "用 `--cascade=orphan` 删除一个 Deployment 后，还剩下什么？"}
        step: orphan
        right: {en: "Its ReplicaSets and their pods", zh-Hans: "ReplicaSet 和 Pod"}
        wrong:
          - {en: "Its pods, without their ReplicaSets", zh-Hans: "只剩 Pod，没有 ReplicaSet"}
          - {en: "Nothing, once garbage collection runs", zh-Hans: "稍后全部被垃圾回收器清理"}
        explain: {en: "Orphaning removes the owner reference from the direct dependents, the ReplicaSets. They go on managing their pods.", zh-Hans: "孤立删除只去掉直接依赖对象（ReplicaSet）上的属主引用，ReplicaSet 会继续管理自己的 Pod。"}
      - ask: {en: "How does the garbage collector find the pods to delete after their ReplicaSet is gone?", zh-Hans: "ReplicaSet 被删除后，垃圾回收器根据什么找到要删除的 Pod？"}
        right: {en: "By their owner references", zh-Hans: "根据属主引用"}
        wrong:
          - {en: "By the ReplicaSet's selector", zh-Hans: "根据 ReplicaSet 的选择器"}
          - {en: "By their name prefix", zh-Hans: "根据名称前缀"}
        explain: {en: "Labels decide what a controller adopts. Deletion follows the ownerReferences on the dependents.", zh-Hans: "标签决定控制器收养哪些对象，而级联删除依据的是从属对象上的 ownerReferences。"}
    next:
      ask:
        en: Does the same garbage collector remove old images?
        zh-Hans: 旧镜像也是这个垃圾收集器清理的吗？
      answer:
        en: No. It handles API objects. The kubelet cleans up images and dead containers on each node.
        zh-Hans: 不是，垃圾收集器只处理 API 对象。镜像和已退出的容器由各节点的 kubelet 清理。
    show:
      world: shop
      run:
        - kubectl delete deployment shop --cascade=orphan
        - kubectl get replicasets
        - kubectl delete replicasets --all; sleep 5
        - kubectl get pods
      words:
        en: The orphaned ReplicaSet outlived its Deployment. Deleting it normally took its pods with it.
        zh-Hans: 使用 orphan 时 ReplicaSet 保留了下来；按默认方式删除 ReplicaSet，Pod 也随之删除。

  - id: stuck-terminating
    lesson: controller-manager
    step: stuck-namespace
    topics: [namespaces-and-quotas]
    ask:
      en: A namespace is stuck in Terminating. What do you do?
      zh-Hans: 命名空间卡在 Terminating，怎么处理？
    answer:
      en: I read its status conditions, which say what the namespace controller is waiting for. Usually an object has a finalizer whose controller is gone, or an aggregated API is unavailable, so discovery fails. I try to restore that controller or API first. If I can't, I do the external cleanup myself and remove the finalizer from the object. I avoid forcing the namespace's own finalizer, because that leaves objects behind in etcd.
      zh-Hans: 先看命名空间的 Conditions，里面写着控制器在等什么。常见原因有两个：某个对象带着 finalizer，对应的控制器却不在了；或者聚合 API 不可用，导致资源发现失败。我会先设法恢复控制器或 API；恢复不了，就手动清理外部资源，再移除对象上的 finalizer。尽量不强删命名空间自己的 finalizer，否则对象会残留在 etcd 里。
    points:
      - en: Read the conditions.
        zh-Hans: 查看 Conditions
      - en: Finalizers or an unavailable API.
        zh-Hans: finalizer 或不可用的 API
      - en: Removing a finalizer skips its cleanup.
        zh-Hans: 移除 finalizer 会跳过清理
    followUps:
      - ask: {en: "A namespace is Terminating because a custom resource has a finalizer, and its operator was uninstalled. What's the safest fix?", zh-Hans: "命名空间卡在 Terminating，原因是某个自定义资源带有 Finalizer，而对应的 Operator 已被卸载。最稳妥的办法是什么？"}
        step: remove-finalizer
        right: {en: "Reinstall the operator so that it can clean up", zh-Hans: "装回 Operator，让清理正常完成"}
        wrong:
          - {en: "Clear the namespace's own finalizer to force it out", zh-Hans: "清空命名空间自己的 Finalizer"}
          - {en: "Wait for the finalizer to time out", zh-Hans: "等 Finalizer 超时"}
        explain: {en: "A finalizer waits indefinitely for its controller. Forcing the namespace skips the cleanup and leaves objects in etcd.", zh-Hans: "Finalizer 不会超时，会一直等自己的控制器。强行删除命名空间会跳过清理，把对象遗留在 etcd 里。"}
      - ask: {en: "A namespace has no objects left, but it's still Terminating. What's a likely cause?", zh-Hans: "命名空间里已经没有对象了，却仍是 Terminating。可能的原因是什么？"}
        study: false
        right: {en: "An aggregated API is unavailable", zh-Hans: "某个聚合 API 不可用"}
        wrong:
          - {en: "The scheduler isn't running", zh-Hans: "调度器没有运行"}
          - {en: "Its DNS names are still in use", zh-Hans: "其中的域名还在用"}
        explain: {en: "The namespace controller has to check every API before it finishes. If one doesn't respond, the namespace's conditions report a discovery failure.", zh-Hans: "命名空间控制器要检查完所有 API 才能结束。只要有一个不响应，命名空间的 conditions 里就会报告 API 发现失败。"}
    next:
      ask:
        en: Can you cancel the deletion?
        zh-Hans: 删除还能撤销吗？
      answer:
        en: No. Once `deletionTimestamp` is set, it can't be unset. You have to let the deletion finish and recreate the object.
        zh-Hans: 不能。`deletionTimestamp` 一旦设置就无法清除，只能等删除完成后重建。
    show:
      world:
        nodes: 1
        age: 5
        objects:
          - {apiVersion: v1, kind: Namespace, metadata: {name: old}}
          - {apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: old, finalizers: [example.com/cleanup]}}
      run:
        - kubectl delete namespace old --wait=false; sleep 15
        - kubectl get namespace old -o yaml | grep -A1 'message:.*Some'
      words:
        en: The conditions name the remaining object's type and its finalizer.
        zh-Hans: Conditions 里写明了残留对象的类型和 finalizer。

  - id: leader-election
    lesson: controller-manager
    step: leader-election
    topics: [controllers]
    ask:
      en: How does leader election work in the control plane?
      zh-Hans: 控制平面的选主是怎样实现的？
    answer:
      en: The instances compete for a Lease object in kube-system, and optimistic concurrency lets only one update win. By default, the leader renews every 2 seconds and exits if it can't renew for 10. A standby takes over after seeing no renewal for 15 seconds. The scheduler and the controller manager each have their own Lease. API servers don't need this, since they're all active, and etcd elects its own leader with Raft.
      zh-Hans: 各实例争抢 kube-system 里的同一个 Lease 对象，靠乐观锁保证只有一个能更新成功。默认情况下，Leader 每 2 秒续约一次，10 秒续不上就主动退出；备用实例 15 秒没看到续约就接管。调度器和控制器管理器各有自己的 Lease。API 服务器是多活的，不用选主；etcd 则用 Raft 自己选主。
    points:
      - en: A Lease object is the lock.
        zh-Hans: 用 Lease 对象做锁
      - en: The leader renews or exits.
        zh-Hans: Leader 续不上约就退出
      - en: A standby takes over when the Lease expires.
        zh-Hans: Lease 过期后由备用实例接管
    followUps:
      - ask: {en: "Three scheduler instances run with leader election. How do they divide the new pods?", zh-Hans: "三个调度器实例开启了选主。新 Pod 在这些实例之间怎么分工？"}
        step: failover
        right: {en: "The Lease holder schedules all of them", zh-Hans: "全部由持有 Lease 的实例调度"}
        wrong:
          - {en: "Each instance schedules about a third", zh-Hans: "每个实例调度大约三分之一"}
          - {en: "The instances vote on each placement", zh-Hans: "每次调度都由三个实例投票"}
        explain: {en: "The other two are standbys that wait for the Lease to expire. They add availability, not throughput.", zh-Hans: "另外两个是备用实例，等 Lease 过期才接手。多实例提高的是可用性，不是吞吐量。"}
      - ask: {en: "Three controller managers run, and two fail. etcd is healthy. What does the third do?", zh-Hans: "3 个控制器管理器中有 2 个故障，etcd 正常。剩下的那个会怎样？"}
        step: failover
        right: {en: "It holds the Lease and does the work", zh-Hans: "持有 Lease 并正常工作"}
        wrong:
          - {en: "It waits until a majority is running again", zh-Hans: "一直等到多数实例恢复运行"}
          - {en: "It runs in read-only mode", zh-Hans: "以只读模式运行"}
        explain: {en: "The instances don't vote. They compete for a Lease, so one is enough. Only etcd needs a quorum.", zh-Hans: "这些实例不投票，而是争抢一个 Lease，所以有一个就够。只有 etcd 需要多数派。"}
    next:
      ask:
        en: Do you need an odd number of controller managers?
        zh-Hans: 控制器管理器也需要奇数个吗？
      answer:
        en: No. They don't vote, so two are enough for failover. Quorum matters for etcd.
        zh-Hans: 不需要。实例之间不投票，两个就能主备切换；需要多数派的是 etcd。
    show:
      world: kubeadm
      run:
        - kubectl get leases -n kube-system kube-controller-manager kube-scheduler | cut -c1-78
      words:
        en: Each component has its own Lease, which names the current leader.
        zh-Hans: 每个组件有自己的 Lease，里面记录着当前的 Leader。

  # https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
  - id: crds-and-operators
    lesson: helm-and-kustomize
    step: operator
    topics: [custom-resources-and-operators]
    ask:
      en: What are CRDs and operators?
      zh-Hans: 什么是 CRD 和 Operator？
    answer:
      en: A CustomResourceDefinition extends the API with a new kind, with a schema, and kubectl, RBAC and watches work on it as usual. On its own, that only stores data. An operator adds a controller that watches those objects and reconciles them. It encodes what a human operator would do for one application, such as backups, failover and upgrades. cert-manager and the Prometheus Operator are examples. I'd only write one when there's ongoing operational logic that templates can't express.
      zh-Hans: CRD 用来扩展 API，注册一种带 schema 的新资源类型，kubectl、RBAC 和 watch 都能照常使用。但 CRD 本身只保存数据。Operator 在此之上加了控制器，监听这些对象并不断调谐，把备份、故障切换、升级这类运维经验写成代码，比如 Prometheus Operator。只有模板解决不了的持续运维逻辑，我才会写 Operator。
    points:
      - en: A CRD adds a resource type to the API.
        zh-Hans: CRD 为 API 增加资源类型
      - en: A controller reconciles those objects.
        zh-Hans: 控制器负责调谐这些对象
      - en: An operator automates one application's operations.
        zh-Hans: Operator 把应用的运维工作自动化
    followUps:
      - ask: {en: "You install a Database CRD without its operator, and create a valid Database object. What happens?", zh-Hans: "你装了 Database 的 CRD，没有装 Operator，然后创建了一个合法的 Database 对象。会怎样？"}
        step: reconcile
        right: {en: "The object is stored, and that's all", zh-Hans: "只是保存了这个对象"}
        wrong:
          - {en: "The controller manager creates its pods", zh-Hans: "控制器管理器为对象创建 Pod"}
          - {en: "The API server rejects the object", zh-Hans: "API 服务器拒绝这个对象"}
        explain: {en: "A CRD teaches the API server to store a new kind. Acting on it takes a controller that knows that kind.", zh-Hans: "CRD 只是让 API 服务器能保存新的资源类型。要让对象起作用，还需要对应的控制器。"}
      - ask: {en: "Where does an operator's controller usually run?", zh-Hans: "Operator 的控制器通常运行在哪里？"}
        right: {en: "In ordinary pods, like any app", zh-Hans: "和其他应用一样在普通 Pod 里"}
        wrong:
          - {en: "Inside kube-controller-manager", zh-Hans: "kube-controller-manager 内部"}
          - {en: "As a plugin of the API server", zh-Hans: "作为 API 服务器的插件"}
        explain: {en: "It's just another API client, typically a Deployment with a ServiceAccount and RBAC rules.", zh-Hans: "控制器只是一个普通的 API 客户端，一般是带有 ServiceAccount 和 RBAC 规则的 Deployment。"}
    next:
      ask:
        en: What happens when you delete a CRD?
        zh-Hans: 删除 CRD 会怎样？
      answer:
        en: Every object of that kind is deleted, in all namespaces, and the garbage collector then deletes whatever those objects own.
        zh-Hans: 所有命名空间里该类型的对象都会被删除，这些对象拥有的资源也会被级联删除。
    show:
      world:
        nodes: 1
        age: 5
        objects:
          - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: backups.example.com}, spec: {group: example.com, scope: Namespaced, names: {plural: backups, kind: Backup}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      run:
        - echo '{"apiVersion":"example.com/v1","kind":"Backup","metadata":{"name":"nightly"}}' | kubectl apply -f -
        - kubectl get backups,pods
      words:
        en: The API server stores the new kind, but without an operator nothing acts on it.
        zh-Hans: API 服务器保存了新类型的对象，但没有 Operator，就不会有任何动作。
