# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  beyond:
    kube-state-metrics: [用 kube-state-metrics]
  polling/stopped:
    Both: [都有]
    Only node-2: [the node with the pods, 只剩 node-2]
    Neither: [none]
  load/ready:
    About 50%: [it halves, 减半]
    The same as before: [no change, 不变]
    Close to 0%: [almost zero, 差不多 0]
  scale-down/gone:
    Scale down to the minimum.: [scales to min, goes to the minimum, 缩到最小]
    Keep all the replicas.: [nothing, it waits, doesn't scale down, the stabilization window, 等稳定窗口, 全部保留]
    Remove one replica.: [减一个]

questions:
  metrics-pipeline:
    "The kernel accounts for usage in a cgroup., cAdvisor reads it inside the kubelet., metrics-server scrapes it., The HPA reads it from the Metrics API.":
      [cgroup -> cadvisor -> metrics server -> hpa]
  heapster-discovery:
    It found the node through the API server and polled its kubelet.:
      [it discovered nodes via the API server and scraped the kubelets, auto-discovery and scraping, a pull model,
       it listed nodes and queried each kubelet, 自动发现后抓取, 拉模式, 查节点列表再去采集]
    The node's kubelet registered with Heapster and kept pushing metrics to it.:
      [kubelet 主动上报, a push model, the node reported in by itself, the kubelet signed up and sent stats, 推模式, 节点自己汇报,
       kubelet 登记后发送数据]
    It read the node's usage from etcd.:
      [from the cluster datastore, it queried the key-value store, it looked in the cluster database, 查集群数据库, 从键值存储里取, 直接去 etcd 拿]
  usage-last-night:
    "Prometheus, if it was scraping the kubelets":
      [in Prometheus, a PromQL query, a time series database, the monitoring TSDB, 时序数据库, 用 PromQL 查, 监控系统的历史曲线]
    metrics-server: [I'd look in metrics server, the resource metrics API, metrics.k8s.io, the top command, 资源指标 API, 用 top 命令看, 指标服务器]
    The pod's status: [the pod object itself, in the pod's YAML, containerStatuses, Pod 对象里, 看 Pod 的 yaml, Pod 详情的状态字段]
  usage-of-a-service:
    "300": [about 300m of CPU]
  hpa-tolerance:
    "6": [it stays at 6 because that's within tolerance]
  hpa-unknown:
    A container has no CPU request.:
      [CPU requests, the requests aren't set, missing resource requests, the CPU requests are missing, you need to add a CPU request, 缺少 request,
       requests.cpu is unset, no CPU reservation, it never asked for CPU, 没申请 CPU, 漏了 requests.cpu, 没配 CPU 预留量]
    A container has no CPU limit.: [limits.cpu is unset, the CPU is uncapped, a missing CPU ceiling, 没配 CPU 上限, 漏了 limits.cpu, CPU 没封顶]
    Prometheus isn't installed.:
      [Prometheus is absent, nobody deployed Prometheus, the cluster lacks prom, 没部署普罗米修斯, 缺 Prometheus, prom 没装]
  hpa-slow-scale-down:
    It's waiting for the stabilization window to pass.:
      [the default cooldown is five minutes, 缩容有冷却时间，默认五分钟, it holds off to avoid flapping, the downscale delay,
       stabilizationWindowSeconds, 防抖动, 缩容观察期没过, 缩容有 300 秒延迟]
    An HPA keeps its pods unless you enable scaling down.:
      [downscaling is opt-in, scale-in is off by default, shrinking must be turned on, 默认不缩容, 缩容开关没打开, 缩容得手动启用]
    Its controller runs only every five minutes.:
      [its loop hasn't run yet, it only polls every 300 seconds, the next reconcile isn't due, 还没到下一轮检查, 五分钟才轮询一回,
       控制器同步间隔太长]

followUps:
  metrics/1:
    "From Prometheus, if it was scraping": [prometheus, 查 Prometheus]
    "From metrics-server, through its API": [metrics server]
  heapster/1:
    metrics-server and Prometheus: [metrics server plus prometheus, metrics-server 加 prometheus]
    "metrics-server, which does both jobs": [just metrics-server]
    The current release of Heapster: [latest heapster]
  how-the-hpa-works/1:
    Eight replicas: ["8 个副本"]
  log-collection/1:
    Nothing from the app's log file: [none of it, 收不到, 什么都收不到]
    "Each line, as it's written": [every line, 每一行都能收到]
    "The file, once it's rotated": [the whole file after rotation]
