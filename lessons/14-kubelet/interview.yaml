format: 1

questions:
  # https://kubernetes.io/docs/concepts/containers/cri/
  - id: kubelet-starts-a-pod
    lesson: kubelet
    step: scene
    topics: [kubelet, pod-creation]
    ask: {en: "How does the kubelet start a pod?", zh-Hans: "kubelet 如何启动 Pod？"}
    answer:
      en: "It watches the API server for pods bound to its node. It checks that the pod fits, mounts its volumes, and asks the runtime over CRI to create a sandbox, which the runtime connects to the network with CNI. Then it has the images pulled and runs the init containers, followed by the app containers. From there on, it runs the probes, restarts containers according to the restart policy, and reports status."
      zh-Hans: "kubelet 监听 API 服务器，发现绑定到本节点的 Pod 后，先做准入检查、挂载卷，再通过 CRI 让运行时创建沙箱，由运行时调用 CNI 配置网络。然后拉取镜像，先运行 Init 容器，再启动业务容器。之后持续执行探针，按重启策略重启容器，并上报状态。"
    points:
      - en: It watches for pods bound to its node.
        zh-Hans: 监听绑定到本节点的 Pod
      - en: "It calls the runtime over CRI: sandbox first, then containers."
        zh-Hans: 通过 CRI 调用运行时，先建沙箱，再启动容器
      - en: It runs probes, restarts containers and reports status.
        zh-Hans: 执行探针、重启容器、上报状态
    followUps:
      - ask: {en: "A pod has an init container and an app container. When does the pod get its network?", zh-Hans: "Pod 有一个 Init 容器和一个应用容器。Pod 的网络是什么时候配好的？"}
        lesson: pod-network
        step: replaced
        right: {en: "Before the init container starts", zh-Hans: "Init 容器启动之前"}
        wrong:
          - {en: "Between the init and app containers", zh-Hans: "Init 容器结束后、应用容器启动前"}
          - {en: "When the app's readiness probe passes", zh-Hans: "应用的就绪探针通过时"}
        explain: {en: "The runtime connects the sandbox with CNI before any of the pod's containers start. That's why an init container can wait for a dependency.", zh-Hans: "运行时先通过 CNI 给沙箱接好网络，再启动各个容器。所以 Init 容器才能通过网络等待依赖。"}
      - ask: {en: "Which component downloads a pod's image?", zh-Hans: "Pod 的镜像由哪个组件下载？"}
        lesson: docker-and-kubernetes
        step: who-runs-it
        right: {en: "The container runtime on the node", zh-Hans: "节点上的容器运行时"}
        wrong:
          - {en: "The API server, for all nodes", zh-Hans: "API 服务器统一下载"}
          - {en: "The scheduler, before binding", zh-Hans: "调度器在绑定之前下载"}
        explain: {en: "The kubelet asks the runtime over CRI. So it's the node that needs access to the registry.", zh-Hans: "kubelet 通过 CRI 让运行时拉取镜像，所以需要能访问镜像仓库的是节点。"}
    next:
      ask: {en: "What happens to the pods if the kubelet dies?", zh-Hans: "kubelet 挂了，Pod 会怎样？"}
      answer:
        en: "They keep running, but without probes or restarts. The node goes NotReady, and by default its pods are evicted five minutes later, so their controllers replace them elsewhere."
        zh-Hans: "容器继续运行，但探针和重启都停了。节点变为 NotReady，默认 5 分钟后 Pod 被驱逐，由控制器在其他节点重建。"
    show:
      world: {nodes: 1, age: 20, lines: ["kubectl run web --image=nginx:1.27"]}
      run: ["on node-1 crictl pods | cut -c1-16,41-76", "on node-1 crictl ps | cut -c1-16,61-90"]
      words:
        en: "The runtime has one sandbox for the pod, and one container in it."
        zh-Hans: "运行时里有这个 Pod 的沙箱，以及沙箱中的一个容器。"

  # https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  - id: static-pods
    lesson: kubelet
    step: static-pod
    topics: [static-pods]
    ask: {en: "What is a static pod?", zh-Hans: "什么是静态 Pod？"}
    answer:
      en: "It's a pod that the kubelet runs from a manifest on the node, usually in /etc/kubernetes/manifests, with no scheduler or controller involved. The kubelet publishes a mirror pod so that you can see it with kubectl, but deleting the mirror doesn't stop it; you have to remove the file. Because static pods don't need an API server, kubeadm uses them to bootstrap the control plane."
      zh-Hans: "静态 Pod 是 kubelet 根据节点上的清单文件直接运行的 Pod，文件一般放在 /etc/kubernetes/manifests，不经过调度器和控制器。kubelet 会创建镜像 Pod 供 kubectl 查看，但删除镜像 Pod 没有用，必须删文件。因为不依赖 API 服务器，kubeadm 用静态 Pod 启动控制平面。"
    points:
      - en: The kubelet runs it from a file on the node.
        zh-Hans: kubelet 根据节点上的文件运行
      - en: The API server has only a mirror pod.
        zh-Hans: API 服务器里只有镜像 Pod
      - en: kubeadm runs the control plane this way.
        zh-Hans: kubeadm 用这种方式运行控制平面
    followUps:
      - ask: {en: "On a kubeadm cluster, you run `kubectl delete pod` on the scheduler's pod. What happens to the scheduler process?", zh-Hans: "在 kubeadm 集群里，对调度器的 Pod 执行 `kubectl delete pod`。调度器进程会怎样？"}
        step: mirror-pod
        right: {en: "It keeps running, and the pod object reappears", zh-Hans: "继续运行，Pod 对象随后重新出现"}
        wrong:
          - {en: "It stops, and a ReplicaSet replaces it", zh-Hans: "停止，由 ReplicaSet 重建"}
          - {en: "It stays down until you reapply the manifest", zh-Hans: "保持停止，直到你重新 apply 清单"}
        explain: {en: "You deleted the mirror pod, which the kubelet recreates. The real pod is defined by the file on the node.", zh-Hans: "删掉的只是镜像 Pod，kubelet 会重新创建。真正的 Pod 由节点上的清单文件决定。"}
      - ask: {en: "A node with a static pod fails for good. What happens to that pod?", zh-Hans: "运行静态 Pod 的节点永久故障了。这个 Pod 会怎样？"}
        right: {en: "It isn't started anywhere else", zh-Hans: "不会在别处启动"}
        wrong:
          - {en: "The scheduler moves it", zh-Hans: "由调度器迁移"}
          - {en: "Its mirror pod takes over", zh-Hans: "由镜像 Pod 接替"}
        explain: {en: "Only that node's kubelet has the manifest. The mirror pod is a record in the API, and runs nothing.", zh-Hans: "只有该节点的 kubelet 有这份清单。镜像 Pod 只是 API 里的一条记录，不运行任何东西。"}
    next:
      ask: {en: "When would you use a DaemonSet instead?", zh-Hans: "什么时候该用 DaemonSet？"}
      answer:
        en: "For nearly any node agent. A DaemonSet is managed centrally, supports rolling updates, and can use ConfigMaps and Secrets, which a static pod can't."
        zh-Hans: "节点上的各种 agent 基本都该用 DaemonSet：可以集中管理、滚动更新，还能引用 ConfigMap 和 Secret，而静态 Pod 做不到。"
    show:
      world:
        nodes: 1
        age: 5
        files:
          - status-page.yaml
        lines:
          - on node-1 mkdir -p /etc/kubernetes/manifests
      run:
        - scp status-page.yaml node-1:/etc/kubernetes/manifests/; sleep 25
        - kubectl delete pod status-page-node-1; sleep 25
        - kubectl get pods
      words:
        en: The mirror pod came back, because the file is still on the node.
        zh-Hans: 文件还在节点上，所以镜像 Pod 删除后又出现了。

  # https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
  - id: qos-classes
    lesson: kubelet
    step: qos
    topics: [qos-and-memory-kills]
    ask: {en: "What are the QoS classes?", zh-Hans: "QoS 有哪几个等级？"}
    answer:
      en: "There are three, derived from requests and limits. A pod is Guaranteed if every container sets CPU and memory limits, with equal requests, BestEffort if none has any, and otherwise Burstable. Pod-level resources, if set, decide instead. The class sets the OOM score, so when a node runs out of memory, the kernel favors killing BestEffort containers. Eviction by the kubelet is ranked differently, by usage above requests and by priority."
      zh-Hans: "有三个，由资源请求和资源限制推算得出。所有容器的 CPU、内存都设置了相等的资源请求和资源限制，是 Guaranteed；全都没设置，是 BestEffort；其余是 Burstable。设置了 Pod 级资源时以其为准。等级决定 OOM 分数，节点内存耗尽时内核优先杀 BestEffort。kubelet 驱逐则看用量是否超过资源请求以及优先级。"
    points:
      - en: Guaranteed, Burstable and BestEffort
        zh-Hans: Guaranteed、Burstable、BestEffort
      - en: The class is derived from requests and limits.
        zh-Hans: 由资源请求和资源限制推算得出
      - en: It determines the OOM score.
        zh-Hans: 决定 OOM 分数
    followUps:
      - ask: {en: "A pod's app container has CPU and memory limits with equal requests. Its second container sets none, and neither does the pod. What's the QoS class?", zh-Hans: "Pod 的应用容器设置了 CPU 和内存限制，请求与限制相等。第二个容器和 Pod 级别都没有设置资源。QoS 类是什么？"}
        right: "Burstable"
        wrong:
          - "Guaranteed"
          - "BestEffort"
        explain: {en: "The class belongs to the whole pod. Without pod-level resources, Guaranteed needs those settings in every container, and BestEffort needs them in none.", zh-Hans: "QoS 类针对整个 Pod。没有 Pod 级资源时，Guaranteed 要求每个容器都这样设置，BestEffort 要求所有容器都不设置。"}
      - ask: {en: "A Guaranteed pod's main process needs more memory than its limit. The node has plenty free. What happens?", zh-Hans: "Guaranteed Pod 的主进程需要的内存超过了限制，而节点的内存很充足。会怎样？"}
        step: limits
        right: {en: "It's OOM-killed", zh-Hans: "被 OOM 杀死"}
        wrong:
          - {en: "Its class protects it", zh-Hans: "受 QoS 等级保护"}
          - {en: "It's throttled at the limit", zh-Hans: "在限制处被限流"}
        explain: {en: "The class matters when the node runs short. A container's own limit applies in every class.", zh-Hans: "QoS 等级在节点资源不足时才起作用。容器自身的限制对任何等级都生效。"}
      - ask: {en: "A node is low on memory. A Burstable pod uses 2 GiB more than it requests, and a BestEffort pod of equal priority uses 50 MiB. Which does the kubelet evict first?", zh-Hans: "节点内存不足。一个 Burstable Pod 的用量比请求多 2 GiB，一个同优先级的 BestEffort Pod 用了 50 MiB。kubelet 先驱逐哪个？"}
        step: eviction
        right: {en: "The Burstable pod", zh-Hans: "Burstable Pod"}
        wrong:
          - {en: "The BestEffort pod", zh-Hans: "BestEffort Pod"}
          - {en: "The newer pod", zh-Hans: "较新的 Pod"}
        explain: {en: "The kubelet doesn't sort by class. Among pods above their requests, it goes by priority and then by the excess.", zh-Hans: "kubelet 并不按 QoS 等级排序。在用量超过请求的 Pod 中，先看优先级，再看超出了多少。"}
    next:
      ask: {en: "Would you always set a CPU limit?", zh-Hans: "CPU 资源限制一定要设吗？"}
      answer:
        en: "No. A CPU limit throttles the container even when the node is idle, which can hurt latency. I always set requests and a memory limit, and add CPU limits where I need strict isolation."
        zh-Hans: "不一定。即使节点空闲，CPU 资源限制也会造成限流，影响延迟。资源请求和内存资源限制我一定会设，CPU 资源限制只在需要严格隔离时才加。"
    show:
      world: {nodes: 1, age: 20, lines: ["kubectl run web --image=nginx:1.27"]}
      run: ["kubectl get pods -o custom-columns=POD:.metadata.name,QOS:.status.qosClass"]
      words:
        en: "A pod with no requests or limits is BestEffort."
        zh-Hans: "没有资源请求和资源限制的 Pod 是 BestEffort。"

  # https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
  - id: oomkilled-or-evicted
    lesson: kubelet
    step: eviction
    topics: [qos-and-memory-kills]
    ask: {en: "How does OOMKilled differ from Evicted?", zh-Hans: "OOMKilled 和 Evicted 有什么区别？"}
    answer:
      en: "OOMKilled is the kernel killing a container, usually because it hit its memory limit. It exits with 137, and the kubelet restarts it in the same pod. Evicted is the kubelet terminating a whole pod, typically because the node is low on memory or disk. That pod stays Failed, and its controller creates a new one. For the first, I look at the limit and for leaks. For the second, I look at node conditions and whether requests are realistic."
      zh-Hans: "OOMKilled 是内核杀容器，通常因为达到了内存资源限制，退出码 137，kubelet 会在原 Pod 里重启容器。Evicted 是 kubelet 终止整个 Pod，通常因为节点内存或磁盘不足，Pod 变为 Failed，由控制器另建。遇到 OOMKilled，我查资源限制和内存泄漏；遇到 Evicted，查节点状况和资源请求是否合理。"
    points:
      - en: The kernel OOM-kills; the kubelet evicts.
        zh-Hans: OOM Kill 由内核执行，驱逐由 kubelet 执行
      - en: A container's limit versus pressure on the node
        zh-Hans: 一个是容器达到资源限制，一个是节点资源不足
      - en: A restart in place versus a replacement pod
        zh-Hans: 一个原地重启，一个另建 Pod
    followUps:
      - ask: {en: "In a Deployment's pod, the main process exceeds its memory limit on a node with plenty of free memory. What do you see afterward?", zh-Hans: "节点内存很充裕，Deployment 的某个 Pod 里，主进程超出了内存限制。之后会看到什么？"}
        step: limits
        right: {en: "The same pod, with a higher restart count", zh-Hans: "同一个 Pod，重启次数增加"}
        wrong:
          - {en: "An Evicted pod, and a new one next to it", zh-Hans: "一个 Evicted 的 Pod 和一个新 Pod"}
          - {en: "The same process, still running above its limit", zh-Hans: "进程仍在运行，用量高于限制"}
        explain: {en: "The kernel enforces the limit whatever the node has free, and the kubelet restarts the container in place. Eviction is for a node under pressure.", zh-Hans: "不管节点还剩多少内存，内核都会执行限制，随后 kubelet 原地重启容器。节点资源紧张时才会驱逐。"}
      - ask: {en: "A standalone pod with `restartPolicy: Always` is evicted for memory pressure. What happens next?", zh-Hans: "一个 `restartPolicy: Always` 的独立 Pod 因内存压力被驱逐。接下来会怎样？"}
        right: {en: "It stays Failed, with no replacement", zh-Hans: "保持 Failed，不会重建"}
        wrong:
          - {en: "It restarts when memory is free", zh-Hans: "内存空闲后重启"}
          - {en: "It's scheduled to another node", zh-Hans: "被调度到其他节点"}
        explain: {en: "Eviction ends the pod, so its restart policy no longer applies. Only a controller creates a replacement.", zh-Hans: "驱逐会终止整个 Pod，重启策略不再适用。只有控制器才会新建 Pod 补上。"}
    next:
      ask: {en: "Does a PodDisruptionBudget prevent that eviction?", zh-Hans: "PodDisruptionBudget 能阻止这种驱逐吗？"}
      answer:
        en: "No. It applies to evictions through the API, such as kubectl drain. Node-pressure eviction ignores it."
        zh-Hans: "不能。PDB 只约束 kubectl drain 这类通过 API 发起的驱逐，节点压力驱逐不受限制。"
    show:
      world: {nodes: 1, age: 20, objects: [report.yaml]}
      run:
        - kubectl describe pod -l app=report | grep -E 'OOMKilled|Exit Code|Restart Count'
      words:
        en: The container exceeded its limit and was restarted in the same pod.
        zh-Hans: 容器超过了内存上限，随后在原 Pod 里重启。

  # https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
  - id: graceful-termination
    lesson: kubelet
    step: termination
    topics: [graceful-termination]
    ask: {en: "How does graceful termination work?", zh-Hans: "优雅终止的流程是什么？"}
    answer:
      en: "Deleting a pod starts its grace period, 30 seconds by default. Two things then happen in parallel: the pod is taken out of its Services, and the kubelet runs the preStop hook and has SIGTERM sent. Whatever is left at the deadline gets SIGKILL. So I make sure that PID 1 handles SIGTERM, add a short preStop sleep while the endpoint change propagates, and set a grace period that covers both."
      zh-Hans: "删除 Pod 后宽限期开始计时，默认 30 秒。接着两件事并行：一边把 Pod 从 Service 摘除，一边由 kubelet 执行 preStop 钩子，再发送 SIGTERM，到期还没退出就发 SIGKILL。所以我会确保 1 号进程处理 SIGTERM，在 preStop 里等几秒让摘流生效，并让宽限期覆盖这两段时间。"
    points:
      - en: preStop, then SIGTERM, then SIGKILL
        zh-Hans: 依次是 preStop、SIGTERM、SIGKILL
      - en: The grace period includes the hook.
        zh-Hans: 宽限期包含钩子的耗时
      - en: Endpoint removal happens in parallel.
        zh-Hans: 摘除流量与终止是并行的
    followUps:
      # Lifecycle.PreStop in https://github.com/kubernetes/api/blob/master/core/v1/types.go
      - ask: {en: "The grace period is 30 seconds, and the preStop hook takes 20. About how long does the app have between SIGTERM and SIGKILL?", zh-Hans: "宽限期是 30 秒，preStop 钩子用了 20 秒。从 SIGTERM 到 SIGKILL，应用大约还有多长时间？"}
        step: graceful
        right: {en: "10 seconds", zh-Hans: "10 秒"}
        wrong:
          - {en: "30 seconds", zh-Hans: "30 秒"}
          - {en: "50 seconds", zh-Hans: "50 秒"}
        explain: {en: "The grace period starts before the hook, and SIGTERM follows the hook. Set a period that covers both the hook and the shutdown.", zh-Hans: "宽限期在钩子执行前就开始计时，钩子结束后才发 SIGTERM。宽限期要同时覆盖钩子和应用退出的时间。"}
      - ask: {en: "A pod with no preStop hook is deleted. Can new connections still reach it after SIGTERM?", zh-Hans: "删除一个没有 preStop 钩子的 Pod。收到 SIGTERM 之后，还会有新连接进来吗？"}
        step: graceful
        right: {en: "Yes, until the proxies catch up", zh-Hans: "会，直到各个代理完成更新"}
        wrong:
          - {en: "No, the signal waits for the proxies", zh-Hans: "不会，信号要等代理更新完才发送"}
          - {en: "Yes, for the whole grace period", zh-Hans: "会，整个宽限期内都有"}
        explain: {en: "The endpoint update and the signal happen in parallel. A short preStop sleep covers the gap.", zh-Hans: "端点更新和发送信号是并行的。在 preStop 里短暂 sleep 可以覆盖这段间隙。"}
    next:
      ask: {en: "Why would a pod always take exactly 30 seconds to stop?", zh-Hans: "Pod 每次都正好 30 秒才停下，是什么原因？"}
      answer:
        en: "Its main process isn't reacting to SIGTERM. Often PID 1 is a shell script that doesn't forward signals, and starting the application with exec fixes it."
        zh-Hans: "主进程没有响应 SIGTERM。常见原因是 1 号进程是 shell 脚本，不转发信号，改用 exec 启动应用即可。"
    show:
      world: {nodes: 1, age: 20, lines: ["kubectl run idle --image=busybox:1.36 -- sleep 3600"]}
      run: ["time kubectl delete pod idle"]
      words:
        en: "As PID 1, sleep ignores SIGTERM, so the deletion takes the whole grace period."
        zh-Hans: "sleep 作为 1 号进程不响应 SIGTERM，所以要等满整个宽限期。"

  # https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy
  - id: image-pull-policy
    lesson: troubleshooting
    step: image
    topics: [pull-policy]
    ask:
      en: How does imagePullPolicy work?
      zh-Hans: 镜像拉取策略是怎样的？
    answer:
      en: There are three values. IfNotPresent pulls only when the node doesn't have the image. Always checks the registry each time a container starts, but reuses cached layers. Never uses only what's on the node. The default is Always for the latest tag or no tag, and otherwise IfNotPresent. The trap is pushing a new image under an old tag, because nodes end up running different code. So I deploy immutable tags or digests.
      zh-Hans: 有三种。IfNotPresent 在节点上没有镜像时才拉取；Always 每次启动容器都查询仓库，但会复用已缓存的层；Never 只用本地镜像。tag 是 latest 或者没写时默认 Always，否则默认 IfNotPresent。常见的坑是用旧 tag 推送新镜像，导致各节点运行的代码不一致，所以我会用不可变的 tag 或 digest。
    points:
      - en: Always, IfNotPresent and Never.
        zh-Hans: Always、IfNotPresent 和 Never
      - en: The default is Always for the latest tag.
        zh-Hans: latest 默认使用 Always
      - en: Deploy immutable tags or digests.
        zh-Hans: 使用不可变的 tag 或 digest
    followUps:
      - ask: {en: "You push new code as `app:1.0` again. node-1 has the old image, and node-2 has none. With the default policy, what do new pods run?", zh-Hans: "你把新代码再次推送为 `app:1.0`。node-1 上有旧镜像，node-2 上没有。按默认策略，新 Pod 运行哪份代码？"}
        right: {en: "Old code on node-1, new code on node-2", zh-Hans: "node-1 是旧代码，node-2 是新代码"}
        wrong:
          - {en: "New code on both nodes", zh-Hans: "两个节点都是新代码"}
          - {en: "Still the old code on both nodes", zh-Hans: "两个节点都还是旧代码"}
        explain: {en: "With a tag other than latest, the default is IfNotPresent, so each node uses whatever it already has. Deploy immutable tags or digests.", zh-Hans: "标签不是 latest 时，默认策略是 IfNotPresent，节点上有就直接用。所以要用不可变的标签或摘要。"}
      - ask: {en: "A running pod has `imagePullPolicy: Always`. You push a new image under its tag. When does it run the new code?", zh-Hans: "运行中的 Pod 设置了 `imagePullPolicy: Always`。你用同一个标签推送了新镜像。Pod 什么时候运行新代码？"}
        right: {en: "The next time its container starts", zh-Hans: "容器下次启动时"}
        wrong:
          - {en: "At the kubelet's next periodic check", zh-Hans: "kubelet 下次同步时"}
          - {en: "As soon as the push ends", zh-Hans: "推送一结束"}
        explain: {en: "The policy applies only when a container starts. Nothing watches the registry.", zh-Hans: "这个策略只在容器启动时起作用，没有组件会监视镜像仓库。"}
      - ask: {en: "A container with `imagePullPolicy: Always` restarts, and its image hasn't changed in the registry. What does the node download?", zh-Hans: "设置了 `imagePullPolicy: Always` 的容器重启了，仓库里的镜像没有变化。节点会下载什么？"}
        study: false
        right: {en: "Just the image's metadata", zh-Hans: "只有镜像的元数据"}
        wrong:
          - {en: "Every layer again", zh-Hans: "重新下载所有层"}
          - {en: "The top layer", zh-Hans: "最上面的一层"}
        explain: {en: "Always resolves the tag to a digest each time, and reuses the layers that the node has. It still needs the registry to be reachable.", zh-Hans: "Always 每次都会把标签解析成摘要，但会复用节点上已有的层。镜像仓库仍然必须能访问。"}
    next:
      ask:
        en: You push a new image under the same tag, with Always. Do the pods update?
        zh-Hans: 策略是 Always，用同一个 tag 推送了新镜像，Pod 会更新吗？
      answer:
        en: No. The pod template hasn't changed, so there's no rollout. Each container picks up the new image only when it next starts.
        zh-Hans: 不会。Pod 模板没变，就不会触发滚动更新。每个容器要到下次启动时才会用上新镜像。
    show:
      world:
        nodes: 1
        age: 5
        lines:
          - kubectl run pinned --image=nginx:1.27
          - kubectl run untagged --image=nginx
      run:
        - kubectl get pods -o custom-columns=IMAGE:.spec.containers[0].image,POLICY:.spec.containers[0].imagePullPolicy
      words:
        en: Neither pod set a policy, so the API server chose one from the tag.
        zh-Hans: 两个 Pod 都没有设置策略，默认值由 API 服务器根据 tag 填入。
