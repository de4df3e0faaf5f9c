format: 1
lesson: controller-manager
questions:
  - id: without-controllers
    step: stop
    vars:
      app:
        - shop
        - cart
        - blog
      copies:
        - 2
        - 3
      more:
        - 5
        - 6
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>
    form: number
    ask:
      en: kube-controller-manager is down. You scale the Deployment <app> from <copies> replicas to <more>. How many pods are there a minute later?
      zh-Hans: kube-controller-manager 停了。把 Deployment <app> 从 <copies> 个副本扩到 <more> 个，一分钟后有几个 Pod？
    run:
      - stop kube-controller-manager
      - kubectl scale deployment <app> --replicas=<more>
      - sleep 60
    answer:
      count: kubectl get pods -o name
    wrong:
      - answer: <more>
        because:
          en: The desired state has changed, but no controller is running to act on it.
          zh-Hans: 期望状态变了，但没有控制器来执行。
      - 0
    explain:
      en: The API server stores the new count, but controllers create the pods. They catch up when the controller manager returns.
      zh-Hans: API 服务器保存了新的副本数，但创建 Pod 要靠控制器。控制器管理器恢复后会补齐。

  - id: chain-of-a-deployment
    step: list-watch
    study: {lesson: architecture, step: journey}
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 2
      age: 30
    form: order
    ask:
      en: You run `kubectl create deployment <app> --image=nginx`. Put the steps in order.
      zh-Hans: 执行 `kubectl create deployment <app> --image=nginx` 之后，下面各步按什么顺序发生？
    run: kubectl create deployment <app> --image=nginx:1.27
    items:
      - text:
          en: The API server stores the Deployment.
          zh-Hans: API 服务器保存 Deployment。
        event:
          does: creates
          kind: deployment
        synonyms: [deployment]
      - text:
          en: A controller creates a ReplicaSet.
          zh-Hans: 控制器创建 ReplicaSet。
        event:
          does: creates
          kind: rs
        synonyms: [replicaset]
      - text:
          en: A controller creates a pod.
          zh-Hans: 控制器创建 Pod。
        event:
          does: creates
          kind: pod
        synonyms: [create pod]
      - text:
          en: The scheduler binds the pod to a node.
          zh-Hans: 调度器把 Pod 绑定到节点。
        event:
          does: changes
          kind: pod
          path: .spec.nodeName
        synonyms: [schedule]
      - text:
          en: The kubelet reports that the pod is running.
          zh-Hans: kubelet 上报 Pod 已运行。
        event:
          does: changes
          kind: pod
          path: .status.phase
          becomes: Running
        synonyms: [kubelet]
    explain:
      en: These components don't call each other. Each one watches the API server and reacts to the previous write.
      zh-Hans: 这些组件并不互相调用，而是各自 watch API 服务器，对上一步的写入作出反应。

  - id: namespace-goes
    step: namespaces
    vars:
      ns:
        - test
        - demo
        - trial
      app:
        - shop
        - cart
        - blog
      copies:
        - 2
        - 3
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create namespace <ns>
        - kubectl create deployment <app> -n <ns> --image=nginx:1.27 --replicas=<copies>
    form: choice
    ask:
      en: The Deployment <app> is running in the namespace <ns>. What happens to it after `kubectl delete namespace <ns>`?
      zh-Hans: Deployment <app> 运行在命名空间 <ns> 中。执行 `kubectl delete namespace <ns>` 之后，这个 Deployment 会怎样？
    run:
      - kubectl delete namespace <ns>
      - sleep 60
    choices:
      - text:
          en: It's deleted, along with its pods.
          zh-Hans: 连同 Pod 一起被删除。
        right: true
        when:
          - object: <ns>:deploy/<app>
            exists: false
          - count: pods
            namespace: <ns>
            equals: 0
        synonyms: [deleted]
      - text:
          en: It moves to the default namespace.
          zh-Hans: 移到 default 命名空间。
        when:
          - object: deploy/<app>
        synonyms: [moves, default namespace]
      - text:
          en: It stays, and it blocks the deletion.
          zh-Hans: 保持不变，并阻止命名空间被删除。
        when:
          - object: ns/<ns>
        synonyms: [stays, blocks, not deleted, stuck]
    explain:
      en: The namespace controller deletes everything in the namespace, and then the namespace goes away.
      zh-Hans: 命名空间控制器先删除里面的所有对象，命名空间随后消失。

  - id: informer-reads
    step: list-watch
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
    form: choice
    ask:
      en: How does a built-in controller normally learn that an object has changed?
      zh-Hans: 内置控制器通常怎样得知对象发生了变化？
    choices:
      - text:
          en: It lists once and then watches the API server.
          zh-Hans: 先 list 一次，再持续 watch API 服务器。
        right: true
        synonyms: [list and watch, watch the API server, watch, watch API]
      - text:
          en: It keeps polling the API server about once every second.
          zh-Hans: 每秒轮询一次 API 服务器。
        synonyms: [polls, 定时, 定期]
      - text:
          en: It watches etcd directly.
          zh-Hans: 直接 watch etcd。
        synonyms: [etcd, watch etcd]
      - text:
          en: kubectl notifies it.
          zh-Hans: 由 kubectl 通知。
        synonyms: [kubectl]
    explain:
      en: An informer fills its cache with a list and keeps it current with a watch. Controllers don't talk to etcd.
      zh-Hans: Informer 用 list 填充缓存，再用 watch 保持同步。控制器不直接访问 etcd。

  - id: missed-changes
    step: level-triggered
    vars:
      app:
        - shop
        - cart
        - blog
      last:
        - 4
        - 5
        - 6
      new: <last> - 2
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
    form: number
    ask:
      en: The Deployment <app> has 2 pods. While the controller manager is down, you scale it to 0, then to 9, and then to <last>. How many pods are created after the controller manager restarts?
      zh-Hans: Deployment <app> 有 2 个 Pod。控制器管理器停止期间，你先后把副本数改为 0、9 和 <last>。控制器管理器恢复后，会新建几个 Pod？
    run:
      - stop kube-controller-manager
      - kubectl scale deployment <app> --replicas=0
      - kubectl scale deployment <app> --replicas=9
      - kubectl scale deployment <app> --replicas=<last>
      - start kube-controller-manager
      - sleep 30
    answer:
      count: kubectl get events --field-selector reason=SuccessfulCreate -o name | tail -n +3
    wrong:
      - 9
      - <last>
    explain:
      en: 'Controllers are level-triggered. They see only the current state: 2 pods exist and <last> are wanted.'
      zh-Hans: 控制器是水平触发的，只看当前状态：现有 2 个，期望 <last> 个。

  - id: deleted-slice
    step: endpoints
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 1
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
        - kubectl expose deployment <app> --port=80
    form: choice
    ask:
      en: You delete the EndpointSlice of the Service <app>, which has a selector and two ready pods. What happens?
      zh-Hans: Service <app> 带有选择器，后端有两个就绪的 Pod。删掉对应的 EndpointSlice 会怎样？
    run:
      - kubectl delete endpointslices -l kubernetes.io/service-name=<app>
      - sleep 5
    choices:
      - text:
          en: A controller creates a new one.
          zh-Hans: 控制器会新建一个。
        right: true
        when:
          - count: endpointslices
            selector: kubernetes.io/service-name=<app>
            equals: 1
        synonyms: [recreated, comes back, new one, new slice]
      - text:
          en: The Service has no endpoints until a pod restarts.
          zh-Hans: Pod 重启之前，Service 一直没有端点。
        when:
          - count: endpointslices
            selector: kubernetes.io/service-name=<app>
            equals: 0
        synonyms: [no endpoints, not recreated]
      - text:
          en: The Service is garbage collected.
          zh-Hans: Service 被垃圾回收。
        when:
          - object: service/<app>
            exists: false
        synonyms: [garbage collected, Service is deleted, 回收]
    explain:
      en: The EndpointSlice controller derives the slice from the Service and its pods, so it replaces a missing one.
      zh-Hans: EndpointSlice 是控制器根据 Service 和 Pod 生成的，缺了就会补上。

  - id: what-cascades
    step: garbage-collection
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 1
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
        - kubectl expose deployment <app> --port=80
    form: choices
    ask:
      en: You created the Service <app> with `kubectl expose deployment <app>`. What else is deleted when you delete the Deployment?
      zh-Hans: Service <app> 是用 `kubectl expose deployment <app>` 创建的。删除 Deployment 时，还有哪些对象会被删除？
    run:
      - kubectl delete deployment <app>
      - sleep 10
    choices:
      - text:
          en: The ReplicaSet.
          zh-Hans: ReplicaSet。
        right: true
        when:
          - count: rs
            equals: 0
        synonyms: [ReplicaSet]
      - text:
          en: The pods.
          zh-Hans: Pod。
        right: true
        when:
          - count: pods
            equals: 0
        synonyms: [pods]
      - text:
          en: The Service.
          zh-Hans: Service。
        when:
          - object: service/<app>
            exists: false
        synonyms: [Service]
    explain:
      en: The garbage collector follows owner references, and the Service has none.
      zh-Hans: 垃圾收集器依据的是属主引用，而 Service 没有属主。

  - id: orphaned-replicaset-heals
    step: orphan
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 1
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
    form: choice
    ask:
      en: You delete the Deployment <app>, which has 2 replicas, with `--cascade=orphan`. Then you delete both of its pods. What happens?
      zh-Hans: Deployment <app> 有 2 个副本。先用 `--cascade=orphan` 删除 Deployment，再删除这两个 Pod，结果会怎样？
    run:
      - kubectl delete deployment <app> --cascade=orphan
      - kubectl delete pods --all
      - sleep 10
    choices:
      - text:
          en: Two new pods are created.
          zh-Hans: 新建两个 Pod。
        right: true
        when:
          - count: pods
            equals: 2
        synonyms: [recreated, new pods, pods come back, ReplicaSet creates pods]
      - text:
          en: No pods are left.
          zh-Hans: 一个 Pod 也不剩。
        when:
          - count: pods
            equals: 0
        synonyms: [no pods, not recreated, gone for good]
      - text:
          en: The Deployment comes back.
          zh-Hans: Deployment 重新出现。
        when:
          - object: deploy/<app>
        synonyms: [Deployment comes back, Deployment is recreated]
    explain:
      en: Only the Deployment is gone. The orphaned ReplicaSet still maintains its replica count.
      zh-Hans: 删掉的只是 Deployment，留下的 ReplicaSet 仍会维持副本数。

  - id: force-and-finalizers
    step: finalizers
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 1
      age: 30
      objects:
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: <app>
            finalizers:
              - example.com/backup
    form: choice
    ask:
      en: The ConfigMap <app> has a finalizer whose controller isn't running. You delete it with `--force --grace-period=0`. What happens?
      zh-Hans: ConfigMap <app> 带有一个 finalizer，对应的控制器没有运行。用 `--force --grace-period=0` 删除，结果会怎样？
    run:
      - kubectl delete configmap <app> --force --grace-period=0 --wait=false
      - sleep 60
    choices:
      - text:
          en: It stays, with a `deletionTimestamp`.
          zh-Hans: 对象还在，多了 `deletionTimestamp`。
        right: true
        when:
          - object: configmap/<app>
            path: .metadata.deletionTimestamp
        synonyms: [stays, stuck, terminating, not deleted, deletionTimestamp, stuck terminating]
      - text:
          en: It's removed.
          zh-Hans: 对象被删除。
        when:
          - object: configmap/<app>
            exists: false
        synonyms: [deleted, deleted immediately, force deletes]
    explain:
      en: '`--force` skips graceful termination, not finalizers. The object stays until its list of finalizers is empty.'
      zh-Hans: '`--force` 跳过的是优雅终止，不是 finalizer。finalizer 列表清空之前，对象会一直存在。'

  - id: active-controller-managers
    step: failover
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
    form: choice
    ask:
      en: A cluster runs three instances of kube-controller-manager. How do they divide the work?
      zh-Hans: 集群里运行着 3 个 kube-controller-manager 实例，工作是怎样分配的？
    choices:
      - text:
          en: The holder of the Lease does all of it.
          zh-Hans: 全部由持有 Lease 的实例完成。
        right: true
        synonyms: [leader, lease, leader election, one is active, standby, 选主, 待命]
      - text:
          en: Each instance runs a third of the controllers.
          zh-Hans: 每个实例运行三分之一的控制器。
        synonyms: [split, third, shard, divide, each runs some controllers, 分片, 平分, 分摊]
      - text:
          en: All three reconcile, and the majority decides.
          zh-Hans: 3 个实例同时调谐，按多数表决。
        synonyms: [majority, vote, all reconcile, 投票, 表决]
    explain:
      en: The other two are standbys. They add availability, not throughput.
      zh-Hans: 另外两个是备用实例，提高的是可用性，不是吞吐量。

  - id: leader-election-lost
    step: lost-lease
    source: https://github.com/kubernetes/client-go/blob/v0.32.0/tools/leaderelection/leaderelection.go
    form: choice
    ask:
      en: The scheduler and the controller manager keep restarting, and both log `leaderelection lost`. What do you check first?
      zh-Hans: 调度器和控制器管理器反复重启，日志里都有 `leaderelection lost`。应当先排查什么？
    choices:
      - text:
          en: The latency of the API server and etcd.
          zh-Hans: API 服务器和 etcd 的延迟。
        right: true
        synonyms: [etcd, API server, latency, API server is down]
      - text:
          en: CoreDNS and kube-proxy.
          zh-Hans: CoreDNS 和 kube-proxy。
        synonyms: [DNS, kube-proxy]
      - text:
          en: The resource requests of application pods.
          zh-Hans: 业务 Pod 的资源请求。
        synonyms: [resource requests]
    explain:
      en: Renewing a Lease is a write through the API server to etcd. If it doesn't succeed within the renew deadline, the leader exits.
      zh-Hans: 续约是一次经 API 服务器写入 etcd 的请求。在续约期限内没有成功，Leader 就会退出。
