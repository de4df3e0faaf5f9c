format: 1

questions:
  # https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/
  - id: metrics
    lesson: monitoring
    step: metrics-server
    topics: [monitoring]
    ask: {en: "Where does kubectl top get its data?", zh-Hans: "kubectl top 的数据从哪里来？"}
    answer:
      en: "From metrics-server, which is an add-on. cAdvisor, inside each kubelet, reads CPU and memory usage from cgroups. metrics-server scrapes the kubelets, typically every 15 seconds, and serves the latest values as the Metrics API through the API server's aggregation layer. kubectl top and the HPA both read that API. It keeps no history, so for dashboards and alerts I use Prometheus."
      zh-Hans: "来自附加组件 metrics-server。kubelet 内置的 cAdvisor 从 cgroup 读取 CPU 和内存用量，metrics-server 一般每 15 秒抓取一次，再通过 API 聚合层以 Metrics API 提供最新数值，kubectl top 和 HPA 都读这个 API。metrics-server 不存历史，面板和告警要用 Prometheus。"
    points:
      - en: cAdvisor in the kubelet reads cgroups.
        zh-Hans: kubelet 内置的 cAdvisor 读取 cgroup
      - en: metrics-server scrapes the kubelets.
        zh-Hans: metrics-server 抓取各 kubelet 的指标
      - en: The Metrics API serves kubectl top and the HPA.
        zh-Hans: Metrics API 供 kubectl top 和 HPA 使用
      - en: There's no history.
        zh-Hans: 不保存历史数据
    followUps:
      - ask: {en: "You need a pod's memory usage from last night. Where can you get it?", zh-Hans: "你想查某个 Pod 昨晚的内存用量。从哪里能查到？"}
        step: beyond
        right: {en: "From Prometheus, if it was scraping", zh-Hans: "当时在采集的 Prometheus"}
        wrong:
          - {en: "From metrics-server, through its API", zh-Hans: "metrics-server 的 API"}
          - {en: "From etcd, where the samples are stored", zh-Hans: "etcd 里保存的采样数据"}
        explain: {en: "metrics-server serves the latest values and stores no history, in etcd or elsewhere. History takes a monitoring system.", zh-Hans: "metrics-server 只提供最新值，不保存历史，也不写 etcd。查历史数据要靠监控系统。"}
      - ask: {en: "You run `kubectl top nodes` on a fresh kubeadm cluster. What do you get?", zh-Hans: "在刚装好的 kubeadm 集群上执行 `kubectl top nodes`，会得到什么？"}
        step: scene
        right: {en: "An error about the Metrics API", zh-Hans: "关于 Metrics API 的错误"}
        wrong:
          - {en: "Usage that's stored in etcd", zh-Hans: "保存在 etcd 里的用量"}
          - {en: "The sum of the pods' requests", zh-Hans: "各个 Pod 的资源请求之和"}
        explain: {en: "metrics-server is an add-on that kubeadm doesn't install. Usage is never stored in etcd.", zh-Hans: "metrics-server 是附加组件，kubeadm 不会安装。用量数据也不会存进 etcd。"}
    next:
      ask: {en: "kubectl top says \"Metrics API not available\". What do you check?", zh-Hans: "kubectl top 报错 “Metrics API not available”，怎么排查？"}
      answer:
        en: "Whether metrics-server is installed and ready, and whether the APIService v1beta1.metrics.k8s.io is available. Its log often shows that it can't reach the kubelets or verify their certificates."
        zh-Hans: "先看 metrics-server 是否已安装并就绪，APIService v1beta1.metrics.k8s.io 是否可用。再看日志，常见原因是连不上 kubelet，或者证书校验失败。"
    show:
      world: {nodes: 1, age: 20, lines: ["kubectl run web --image=nginx:1.27"]}
      run: ["kubectl get --raw /api/v1/nodes/node-1/proxy/metrics/resource | grep ^node"]
      words:
        en: "These are the node's series on the endpoint that metrics-server scrapes."
        zh-Hans: "metrics-server 抓取的就是这个接口，这里显示的是节点级指标。"

  # https://github.com/kubernetes-retired/heapster/blob/master/docs/deprecation.md
  - id: heapster
    lesson: monitoring
    step: heapster
    topics: [monitoring]
    ask: {en: "What was Heapster, and what replaced it?", zh-Hans: "Heapster 是什么，被什么取代了？"}
    answer:
      en: "Heapster was the original cluster-wide metrics collector. It ran as a pod, discovered nodes through the API server, polled their kubelets, and wrote aggregated usage to backends such as InfluxDB. Its API was nonstandard and its many backends were hard to maintain, so it was retired in 2018. The job was split in two: metrics-server feeds autoscaling and kubectl top, and a system like Prometheus does the monitoring."
      zh-Hans: "Heapster 是最早的集群级指标采集组件，以 Pod 运行，从 API 服务器发现节点，轮询 kubelet，汇总后写入 InfluxDB 等后端。因为 API 不规范、后端太多难以维护，2018 年退役。现在职责一分为二：metrics-server 服务于 HPA 和 kubectl top，监控交给 Prometheus 等系统。"
    points:
      - en: A pod that polled every kubelet and aggregated usage
        zh-Hans: 以 Pod 运行，轮询各 kubelet 并汇总
      - en: Retired in 2018
        zh-Hans: 2018 年退役
      - en: Replaced by metrics-server and Prometheus
        zh-Hans: 由 metrics-server 和 Prometheus 取代
    followUps:
      - ask: {en: "An old guide installs Heapster and InfluxDB for `kubectl top` and usage history. What do you install today?", zh-Hans: "一份老教程用 Heapster 和 InfluxDB 来支持 `kubectl top` 和历史用量查询。现在该装什么？"}
        right: {en: "metrics-server and Prometheus", zh-Hans: "metrics-server 和 Prometheus"}
        wrong:
          - {en: "metrics-server, which does both jobs", zh-Hans: "只装 metrics-server，两件事都能做"}
          - {en: "The current release of Heapster", zh-Hans: "最新版的 Heapster"}
        explain: {en: "Heapster is retired, and its job was split. metrics-server supplies current usage, and a system like Prometheus stores history.", zh-Hans: "Heapster 已经退役，职责一分为二：metrics-server 提供当前用量，Prometheus 等系统保存历史。"}
      - ask: {en: "How did Heapster get each node's usage?", zh-Hans: "Heapster 是怎样获取各个节点的用量的？"}
        right: {en: "One central pod polled the kubelets", zh-Hans: "由一个 Pod 集中轮询各个 kubelet"}
        wrong:
          - {en: "It ran its own agent on every node", zh-Hans: "在每个节点上运行自己的采集程序"}
          - {en: "It read the samples that were kept in etcd", zh-Hans: "读取保存在 etcd 里的采样数据"}
        explain: {en: "The measuring is done by cAdvisor, inside each kubelet. Heapster only collected the results, as metrics-server does today.", zh-Hans: "负责测量的是 kubelet 内置的 cAdvisor。Heapster 只是汇总结果，和现在的 metrics-server 一样。"}
    next:
      ask: {en: "If you run Prometheus, do you still need metrics-server?", zh-Hans: "有了 Prometheus，还需要 metrics-server 吗？"}
      answer:
        en: "Usually, yes. The HPA and kubectl top read the Metrics API, which Prometheus doesn't serve without an adapter. It also keeps autoscaling independent of the monitoring stack."
        zh-Hans: "一般还需要。HPA 和 kubectl top 读的是 Metrics API，Prometheus 不装适配器就提供不了。分开部署，监控系统出故障也不会影响扩缩容。"

  # https://kubernetes.io/docs/concepts/cluster-administration/system-metrics/
  - id: monitoring
    lesson: monitoring
    step: beyond
    topics: [monitoring]
    ask: {en: "What do you monitor in a cluster?", zh-Hans: "集群需要监控哪些方面？"}
    answer:
      en: "I start with what users see: request rate, errors and latency, from the applications' own metrics. Next is workload state from kube-state-metrics, such as unavailable replicas, restarts and failed Jobs. Then resources: container usage and throttling from cAdvisor, and the machines from node-exporter. Finally there's the control plane, especially API server latency and etcd. Prometheus scrapes all of it, with Grafana for dashboards and Alertmanager for paging."
      zh-Hans: "先看用户能感知的请求量、错误率和延迟，由应用暴露。其次是工作负载状态，比如副本不足、反复重启，用 kube-state-metrics。然后是资源，容器看 cAdvisor，主机看 node-exporter。最后是控制平面，重点是 API 服务器和 etcd。统一由 Prometheus 采集，Grafana 展示。"
    points:
      - en: "Applications: rate, errors and latency"
        zh-Hans: 应用：请求量、错误率、延迟
      - en: "Objects: replicas, restarts and failed Jobs"
        zh-Hans: 对象：副本数、重启、失败的 Job
      - en: Containers, nodes and the control plane
        zh-Hans: 容器、节点和控制平面
      - en: Prometheus collects it all.
        zh-Hans: 由 Prometheus 统一采集
    followUps:
      - ask: {en: "You want an alert when a Deployment has fewer available replicas than it should. Which source has that metric?", zh-Hans: "你想在 Deployment 可用副本不足时告警。这个指标来自哪里？"}
        right: "kube-state-metrics"
        wrong:
          - "metrics-server"
          - "node-exporter"
          - {en: "cAdvisor, in the kubelet", zh-Hans: "kubelet 内置的 cAdvisor"}
        explain: {en: "kube-state-metrics reports the state of API objects. The others measure the resource usage of containers or machines.", zh-Hans: "kube-state-metrics 反映 API 对象的状态，其他几个测量的是容器或机器的资源用量。"}
      - ask: {en: "Every pod is Running, and CPU and memory look normal, but checkouts fail. Which metric would show it?", zh-Hans: "所有 Pod 都是 Running，CPU 和内存也正常，但下单一直失败。哪个指标能反映出来？"}
        right: {en: "The application's error rate", zh-Hans: "应用自己上报的错误率"}
        wrong:
          - {en: "Load from node-exporter", zh-Hans: "node-exporter 的负载"}
          - {en: "Usage from metrics-server", zh-Hans: "metrics-server 的用量"}
        explain: {en: "Resource metrics don't show whether requests succeed. Monitor what users see first.", zh-Hans: "资源指标反映不了请求是否成功。首先要监控用户能感受到的指标。"}
    next:
      ask: {en: "Which alerts should page you at night?", zh-Hans: "哪些告警值得半夜叫醒你？"}
      answer:
        en: "Symptoms that affect users, such as a high error rate, and imminent failures, such as etcd running out of space. A single pod restart can wait until morning."
        zh-Hans: "影响用户的，比如错误率升高；还有马上要出事的，比如 etcd 空间快满了。单个 Pod 重启可以等到早上再看。"
    show:
      world:
        nodes: 1
        age: 5
        lines:
          - kubectl run web --image=nginx:1.27
          - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
          - sleep 60
      run:
        - kubectl top nodes
        - kubectl get pods
      words:
        en: Resource usage and object state are separate signals. The model doesn't run Prometheus, which would record both over time.
        zh-Hans: 资源用量和对象状态是两类不同的信号。Prometheus 可以持续记录这些数据，但模型不运行 Prometheus。

  # https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  - id: how-the-hpa-works
    lesson: monitoring
    step: formula
    topics: [autoscaling]
    ask: {en: "How does the HPA work?", zh-Hans: "HPA 的工作原理是什么？"}
    answer:
      en: "It's a control loop that runs every 15 seconds. It reads the pods' metrics, multiplies the replica count by the ratio of the current value to the target, and rounds up, within the minimum and maximum. CPU utilization is relative to requests. It ignores deviations of up to 10%, scales up quickly, and scales down only after a five-minute stabilization window. With an adapter, it can also use custom or external metrics."
      zh-Hans: "HPA 是一个每 15 秒运行一次的控制循环：读取 Pod 指标，用当前副本数乘以当前值与目标值之比，向上取整，并限制在上下限之间。CPU 利用率以资源请求为分母，偏差在 10% 以内不调整。扩容很快，缩容有 5 分钟的稳定窗口。装上适配器还能使用自定义指标和外部指标。"
    points:
      - en: Replicas times current over target, rounded up
        zh-Hans: 副本数乘以当前值与目标值之比，向上取整
      - en: Utilization is relative to requests.
        zh-Hans: 利用率以资源请求为分母
      - en: Scale-down has a five-minute window.
        zh-Hans: 缩容有 5 分钟的稳定窗口
    followUps:
      - ask: {en: "Two pods each request 100m of CPU, have a limit of 400m and use 200m. The HPA's target is 50%, with a maximum of ten. How many replicas does it aim for?", zh-Hans: "两个 Pod 的 CPU 请求都是 100m，限制 400m，实际各用 200m。HPA 的目标是 50%，最多十个副本。算出的期望副本数是多少？"}
        right: {en: "Eight replicas", zh-Hans: "八个"}
        wrong:
          - {en: "Two replicas", zh-Hans: "两个"}
          - {en: "Four replicas", zh-Hans: "四个"}
          - {en: "Ten replicas", zh-Hans: "十个"}
        explain: {en: "Utilization is relative to requests, not limits, so it's 200%. That's four times the target, and four times two replicas is eight.", zh-Hans: "利用率按请求算，不按限制算，所以是 200%，为目标的四倍。两个副本乘以四就是八个。"}
      - ask: {en: "The load on an autoscaled Deployment suddenly halves. With the defaults, when does the HPA remove pods?", zh-Hans: "自动扩缩容的 Deployment 负载突然减半。使用默认配置时，HPA 什么时候减少 Pod？"}
        step: scale-down
        right: {en: "After about five minutes", zh-Hans: "大约 5 分钟后"}
        wrong:
          - {en: "Within 15 seconds", zh-Hans: "15 秒之内"}
          - {en: "At the next rollout", zh-Hans: "下次发布时"}
        explain: {en: "It scales down to the highest recommendation in the stabilization window, to avoid flapping.", zh-Hans: "为了避免抖动，缩容时取稳定窗口内最高的建议值。"}
    next:
      ask: {en: "How does it differ from the VPA and the Cluster Autoscaler?", zh-Hans: "HPA 与 VPA、Cluster Autoscaler 有什么区别？"}
      answer:
        en: "The HPA changes the number of pods, and the VPA changes their requests. The Cluster Autoscaler adds nodes when pods can't be scheduled, and removes nodes that aren't needed."
        zh-Hans: "HPA 调整 Pod 的数量，VPA 调整 Pod 的资源请求。Cluster Autoscaler 调整节点数：Pod 调度不上就加节点，节点闲置就回收。"
    show:
      world:
        nodes: 2
        age: 5
        lines:
          - kubectl create deployment busy --image=polinux/stress -- stress --cpu 1
          - kubectl set resources deployment busy --requests=cpu=100m --limits=cpu=200m
          - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
          - sleep 75
      run:
        - kubectl autoscale deployment busy --cpu=100% --max=2; sleep 35
        - kubectl get hpa
      words:
        en: Usage is twice the target, so the HPA doubled the replicas.
        zh-Hans: 用量是目标值的两倍，所以 HPA 把副本数翻了一倍。

  # https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  - id: hpa-does-not-scale
    lesson: monitoring
    step: requests
    topics: [autoscaling]
    ask: {en: "Why might an HPA fail to scale?", zh-Hans: "HPA 不扩容，可能是什么原因？"}
    answer:
      en: "I start with kubectl describe hpa and read the conditions. If the metric is unknown, either metrics-server isn't working or a container has no request, often an injected sidecar. If there's a value, the HPA may be at maxReplicas, or CPU may not be the bottleneck. And if the replica count went up but the new pods are Pending, the HPA did its job and the cluster needs more capacity."
      zh-Hans: "我会先用 kubectl describe hpa 看 Conditions。指标是 unknown，要么 metrics-server 有问题，要么有容器没设资源请求，常见的是注入的 sidecar。有数值却不扩容，可能已到 maxReplicas，或者瓶颈不在 CPU。副本数涨了但 Pod 是 Pending，那就是集群容量不够。"
    points:
      - en: Read the HPA's conditions.
        zh-Hans: 查看 HPA 的 Conditions
      - en: Check metrics-server and the requests.
        zh-Hans: 检查 metrics-server 和资源请求
      - en: Check maxReplicas and Pending pods.
        zh-Hans: 检查 maxReplicas 和 Pending 的 Pod
    followUps:
      - ask: {en: "After a sidecar is injected, an HPA's CPU utilization shows as unknown, although `kubectl top pods` works. What's the likely cause?", zh-Hans: "注入 Sidecar 后，HPA 的 CPU 利用率变成了 unknown，而 `kubectl top pods` 正常。最可能是什么原因？"}
        right: {en: "The sidecar has no CPU request", zh-Hans: "Sidecar 没有设置 CPU 请求"}
        wrong:
          - {en: "The sidecar has a request but no limit", zh-Hans: "Sidecar 设了请求，没设限制"}
          - {en: "metrics-server can't reach the kubelets", zh-Hans: "metrics-server 连不上 kubelet"}
        explain: {en: "Utilization is usage divided by requests, so each container needs one. kubectl top shows that metrics-server works.", zh-Hans: "利用率是用量除以请求，所以每个容器都要有请求。kubectl top 正常，说明 metrics-server 没问题。"}
      - ask: {en: "The HPA raised the replica count from 4 to 10, and six pods are Pending. What's missing?", zh-Hans: "HPA 把副本数从 4 调到了 10，其中 6 个 Pod 处于 Pending。缺的是什么？"}
        lesson: scheduler
        step: full
        right: {en: "Room on the nodes", zh-Hans: "节点上的空闲容量"}
        wrong:
          - {en: "A higher maxReplicas", zh-Hans: "更大的 maxReplicas"}
          - {en: "A working metrics-server", zh-Hans: "正常工作的 metrics-server"}
        explain: {en: "The HPA only sets the replica count. Adding nodes is the job of a node autoscaler.", zh-Hans: "HPA 只负责设置副本数，增加节点是节点自动扩缩容组件的工作。"}
    next:
      ask: {en: "The replica count drops on every deploy. Why?", zh-Hans: "每次发布副本数都会掉下来，为什么？"}
      answer:
        en: "The Deployment's manifest still sets replicas, so each apply overwrites the HPA's value. Leave that field out when an HPA manages it."
        zh-Hans: "Deployment 清单里还写着 replicas，每次 apply 都会覆盖 HPA 设置的值。交给 HPA 管理后，就应该去掉这个字段。"
    show:
      world: {nodes: 1, age: 20, lines: ["kubectl create deployment web --image=nginx:1.27", "kubectl autoscale deployment web --max=3 --cpu=50%", "sleep 20"]}
      run: ["kubectl get hpa"]
      words:
        en: "This cluster has no metrics-server, so the current value is unknown."
        zh-Hans: "这个集群没有 metrics-server，所以当前值是 unknown。"

  # https://kubernetes.io/docs/concepts/cluster-administration/logging/
  - id: log-collection
    lesson: manifests
    study: false
    topics: [log-collection]
    ask:
      en: How do you collect logs in a cluster?
      zh-Hans: 集群的日志怎么收集？
    answer:
      en: Applications write to stdout and stderr, and the runtime saves that under /var/log/pods on the node. The kubelet rotates those files, and they go away with the pod, so kubectl logs isn't an archive. I run an agent such as Fluent Bit as a DaemonSet. It tails the files, adds pod metadata and ships them to a central store, such as Loki or Elasticsearch. If an application can only write to files, I add a sidecar that reads them from a shared volume.
      zh-Hans: 应用把日志写到标准输出，运行时保存在节点的 /var/log/pods 下。这些文件会轮转，也会随 Pod 删除，所以不能靠 kubectl logs 留存。我会用 DaemonSet 部署 Fluent Bit 这类采集器，补上 Pod 元数据后发到 Loki 或 Elasticsearch。只能写文件的应用，就加 Sidecar 从共享卷里读取。
    points:
      - en: Applications log to stdout and stderr.
        zh-Hans: 应用把日志写到标准输出
      - en: A DaemonSet runs an agent on each node.
        zh-Hans: 用 DaemonSet 在每个节点上采集
      - en: Logs go to a central store.
        zh-Hans: 日志集中存储
      - en: A sidecar handles log files.
        zh-Hans: 写文件的应用用 Sidecar 采集
    followUps:
      - ask: {en: "A node agent ships /var/log/pods. One app writes its log to a file inside its container instead of stdout. What reaches the log store?", zh-Hans: "节点上的日志代理采集 /var/log/pods。某个应用不写标准输出，而是把日志写到容器内的文件里。日志平台能收到什么？"}
        step: add-sidecar
        right: {en: "Nothing from the app's log file", zh-Hans: "收不到这个文件的内容"}
        wrong:
          - {en: "Each line, as it's written", zh-Hans: "实时收到每一行"}
          - {en: "The file, once it's rotated", zh-Hans: "轮转后收到整个文件"}
        explain: {en: "The runtime captures just stdout and stderr. Log there, or add a sidecar that reads the file from a shared volume.", zh-Hans: "运行时只保存标准输出和标准错误。要么改写到标准输出，要么加一个 Sidecar 从共享卷读文件。"}
      - ask: {en: "A pod was deleted yesterday, and the cluster has no log agent. Where are its logs?", zh-Hans: "一个 Pod 昨天被删除了，集群里没有日志采集组件。日志在哪里？"}
        lesson: troubleshooting
        step: delete-it
        right: {en: "They were deleted with the pod", zh-Hans: "已经随 Pod 一起删除了"}
        wrong:
          - {en: "In `kubectl logs --previous`", zh-Hans: "用 `kubectl logs --previous` 查看"}
          - {en: "In etcd, with its events", zh-Hans: "和事件一起保存在 etcd 里"}
        explain: {en: "Logs are files on the node, removed with the pod. `--previous` shows an earlier container of a pod that still exists.", zh-Hans: "日志是节点上的文件，随 Pod 一起删除。`--previous` 显示的是现存 Pod 中上一个容器的日志。"}
    next:
      ask:
        en: Why not use a sidecar everywhere?
        zh-Hans: 为什么不全部用 Sidecar？
      answer:
        en: It costs CPU and memory in every pod, and upgrading it restarts the application. One agent per node is cheaper and needs no change to the workloads.
        zh-Hans: 每个 Pod 都要多占一份资源，升级采集器还得重建业务 Pod。每个节点一个采集器开销更小，对业务也没有侵入。
    show:
      world:
        nodes: 1
        age: 5
        lines:
          - kubectl run app --image=busybox:1.36 -- sh -c 'echo order received; sleep 3600'
          - sleep 10
      run:
        - kubectl logs app
        - on node-1 sh -c 'cat /var/log/pods/default_app_*/app/0.log'
      words:
        en: kubectl shows the contents of a file on the node. A log agent reads the same file.
        zh-Hans: kubectl 显示的就是节点上这个文件的内容，日志采集器读的也是这个文件。
