format: 1

questions:
  # https://kubernetes.io/docs/concepts/containers/images/ and https://kubernetes.io/docs/concepts/configuration/configmap/.
  - id: source-to-cluster
    lesson: ship-your-app
    step: serve
    topics: [manifests]
    ask: {en: "How did you take an application from source to Kubernetes?", zh-Hans: "你是怎样把应用从源码部署到 Kubernetes 的？"}
    answer:
      en: "I wrote a Dockerfile, built the image and pushed it to a registry, with a new tag for each version. A Deployment runs it, a Service selects its pods, and an Ingress routes the public host name to that Service. The settings are environment variables in the pod template, so the same image runs everywhere. I keep the manifests beside the source, so I can recreate all of it."
      zh-Hans: "先写 Dockerfile，构建镜像并推送到镜像仓库，每个版本用一个新标签。用 Deployment 运行应用，用 Service 选中 Pod，再用 Ingress 把公网域名转发到 Service。配置以环境变量的形式写在 Pod 模板里，所以各个环境可以用同一个镜像。清单和源码放在一起，随时可以重建。"
    points:
      - {en: "Each version is an image in a registry.", zh-Hans: "每个版本都是镜像仓库中的一个镜像"}
      - {en: "A Deployment, a Service and an Ingress serve it.", zh-Hans: "用 Deployment、Service 和 Ingress 提供服务"}
      - {en: "The settings stay outside the image.", zh-Hans: "配置不放进镜像"}
    followUps:
      - ask: {en: "The image runs on your laptop, but the pod is in ImagePullBackOff. What did you most likely forget?", zh-Hans: "镜像在你的电脑上能运行，Pod 却是 ImagePullBackOff。最可能漏了哪一步？"}
        step: image
        right: {en: "To push the image", zh-Hans: "推送镜像"}
        wrong:
          - {en: "To expose its port", zh-Hans: "暴露端口"}
          - {en: "To create a Service", zh-Hans: "创建 Service"}
        explain: {en: "Nodes pull from a registry. They can't see the images on your laptop.", zh-Hans: "节点从镜像仓库拉取镜像，看不到你电脑上的镜像。"}
      - ask: {en: "You edit a ConfigMap that supplies an environment variable. When does the application see the new value?", zh-Hans: "你修改了为环境变量提供值的 ConfigMap，应用何时能读到新值？"}
        step: greeting
        right: {en: "When its container starts again", zh-Hans: "容器重新启动之后"}
        wrong:
          - {en: "At its next request", zh-Hans: "处理下一个请求时"}
          - {en: "After the kubelet's next sync", zh-Hans: "kubelet 下一次同步之后"}
        explain: {en: "A process gets its environment once, when it starts.", zh-Hans: "进程只在启动时获得一次环境变量。"}
    next:
      ask: {en: "Why not use the tag latest for every release?", zh-Hans: "为什么不每次发布都用 latest 标签？"}
      answer:
        en: "The pod template wouldn't change, so nothing would roll out. Pods could end up on different builds, and a rollback would have no older tag to return to."
        zh-Hans: "Pod 模板没有变化，就不会触发滚动更新。不同的 Pod 可能运行着不同的构建，回滚时也没有旧标签可用。"

  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/ and https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/.
  - id: release-without-errors
    lesson: ship-your-app
    step: release
    topics: [rollout-settings]
    ask: {en: "How do you release without failed requests?", zh-Hans: "怎样发布才不会有请求失败？"}
    answer:
      en: "I use a rolling update with a readiness probe. Without the probe, a pod counts as ready as soon as its process starts, so a slow application gets traffic too early while the old pod is already leaving. On the way out, the application should keep serving briefly and finish its open requests after SIGTERM. I test it by sending requests throughout a rollout."
      zh-Hans: "用滚动更新，并配上就绪探针。没有探针时，进程一启动 Pod 就算就绪，启动慢的应用会过早接到流量，而旧 Pod 已经在下线了。下线时，应用收到 SIGTERM 后应该再服务一小段时间，并处理完手头的请求。验证的办法是在滚动更新的全程持续发请求。"
    points:
      - {en: "A rolling update keeps old pods until new ones are ready.", zh-Hans: "滚动更新会保留旧 Pod，直到新 Pod 就绪"}
      - {en: "A readiness probe says when a pod can serve.", zh-Hans: "就绪探针判断 Pod 何时能提供服务"}
      - {en: "The application shuts down gracefully.", zh-Hans: "应用要优雅退出"}
    followUps:
      - ask: {en: "A pod has no probes. When is it ready?", zh-Hans: "没有任何探针的 Pod 何时就绪？"}
        step: no-probe
        right: {en: "When its containers run", zh-Hans: "容器运行起来时"}
        wrong:
          - {en: "When its port is open", zh-Hans: "端口开始监听时"}
          - {en: "When a Service selects it", zh-Hans: "被 Service 选中时"}
        explain: {en: "Without a probe, the kubelet knows only that the process has started.", zh-Hans: "没有探针时，kubelet 只知道进程已经启动。"}
      - ask: {en: "What keeps the application up when a node fails?", zh-Hans: "节点宕机时，靠什么保证应用可用？"}
        step: node
        right: {en: "A replica on another node", zh-Hans: "其他节点上的副本"}
        wrong:
          - {en: "A liveness probe on the pod", zh-Hans: "Pod 的存活探针"}
          - {en: "The pod's restart policy", zh-Hans: "Pod 的重启策略"}
        explain: {en: "Probes and restarts are the kubelet's work, and it fails with its node.", zh-Hans: "探测和重启都由 kubelet 完成，节点宕机时 kubelet 也不在了。"}
    next:
      ask: {en: "What happens if the new version never becomes ready?", zh-Hans: "如果新版本始终无法就绪，会怎样？"}
      answer:
        en: "The rollout stalls, and the remaining old pods keep serving. The Deployment reports that it exceeded its progress deadline, but doesn't roll back by itself."
        zh-Hans: "滚动更新会卡住，剩下的旧 Pod 继续提供服务。Deployment 会报告超过了进度期限，但不会自动回滚。"

  # https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/.
  - id: handle-an-outage
    lesson: ship-your-app
    step: second-incident
    topics: [services]
    ask: {en: "How do you handle an outage?", zh-Hans: "线上故障你会怎么处理？"}
    answer:
      en: "I reproduce the failing request, and follow it: the Ingress, the Service's endpoints, the pods with their events and logs, and then the nodes. I ask what changed recently, and restore service first, often with a rollback. Then I confirm the repair with the same request. Afterward, I fix the manifests and write a postmortem."
      zh-Hans: "先复现失败的请求，再顺着请求排查：Ingress、Service 的端点、Pod 及其事件和日志，最后是节点。同时查最近有什么变更，优先恢复服务，常用的办法是回滚。然后用同样的请求确认已经恢复。事后修正清单，并写故障复盘。"
    points:
      - {en: "Reproduce the request, and follow its path.", zh-Hans: "复现请求，顺着链路排查"}
      - {en: "Look for a recent change, and restore service first.", zh-Hans: "查最近的变更，优先恢复服务"}
      - {en: "Confirm the repair, and write a postmortem.", zh-Hans: "确认恢复，并写故障复盘"}
    followUps:
      - ask: {en: "ingress-nginx answers with 503. What do you check first?", zh-Hans: "ingress-nginx 返回 503，先查什么？"}
        step: serve
        right: {en: "The Service's endpoints", zh-Hans: "Service 的端点"}
        wrong:
          - {en: "The host in the Ingress rule", zh-Hans: "Ingress 规则的域名"}
          - {en: "The public DNS record", zh-Hans: "公网 DNS 记录"}
        explain: {en: "The request reached the controller and matched a rule, but no ready pod was behind it.", zh-Hans: "请求到达了控制器，也匹配了规则，只是后端没有就绪的 Pod。"}
      - ask: {en: "You repaired the outage with kubectl edit. What can bring it back?", zh-Hans: "你用 kubectl edit 修好了故障。什么操作会让故障重现？"}
        step: export
        right: {en: "Applying the faulty manifest", zh-Hans: "再次应用有问题的清单"}
        wrong:
          - {en: "Restarting the Deployment", zh-Hans: "重启 Deployment"}
          - {en: "Draining one of the nodes", zh-Hans: "排空某个节点"}
        explain: {en: "New pods come from the repaired object. Only the file still has the mistake.", zh-Hans: "新 Pod 按修好的对象创建，错误只留在文件里。"}
    next:
      ask: {en: "What belongs in the postmortem?", zh-Hans: "故障复盘应该写些什么？"}
      answer:
        en: "The impact, a timeline, the cause and how it spread, and what would prevent it or detect it sooner. It's about the system, not about blame."
        zh-Hans: "影响范围、时间线、原因及其扩散过程，以及怎样预防或更早发现。复盘针对的是系统，不是追究个人。"
