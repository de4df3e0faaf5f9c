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
    It found the node through the API server and polled its kubelet.: [it discovered nodes via the API server and scraped the kubelets]
    The node's kubelet registered with Heapster and kept pushing metrics to it.: [kubelet 主动上报]
  usage-last-night:
    "Prometheus, if it was scraping the kubelets": [in Prometheus]
    metrics-server: [I'd look in metrics server]
  usage-of-a-service:
    "300": [about 300m of CPU]
  hpa-tolerance:
    "6": [it stays at 6 because that's within tolerance]
  hpa-unknown:
    A container has no CPU request.:
      [CPU requests, the requests aren't set, missing resource requests, the CPU requests are missing, you need to add a CPU request, 缺少 request]
  hpa-slow-scale-down:
    It's waiting for the stabilization window to pass.: [the default cooldown is five minutes, 缩容有冷却时间，默认五分钟]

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
