# The sources are in lesson.yaml.
format: 1

worlds:
  shop: {nodes: 2, age: 30, objects: [shop.yaml]}

questions:
  - id: troubleshooting-method
    lesson: troubleshooting
    step: scene
    ask: {en: "An application on Kubernetes is broken. How do you troubleshoot it?", zh-Hans: Kubernetes 上的应用出了故障，你的排查思路是什么？}
    answer:
      en: First I check the impact and what changed. If a release caused it, I save the logs and roll back. Then kubectl get shows how far the pods got, and whether the failures share a node. I use describe for the events and the last state, and logs with --previous if a container restarted. From that I form one hypothesis, change one thing, and repeat the request that failed. Finally, I put the fix in the manifests.
      zh-Hans: 先确认影响范围和最近的变更，如果是发布引起的，就保存日志后先回滚止损。然后用 kubectl get 看 Pod 卡在哪一步、故障是否集中在某个节点，用 describe 看事件和上一次的退出状态，容器重启过就看 logs --previous。根据这些提出一个假设，只改一处，再用最初失败的请求验证。最后把修复同步到清单里。
    points:
      - en: Check the impact and recent changes.
        zh-Hans: 先看影响范围和最近的变更
      - en: Use get, then describe and events, then logs.
        zh-Hans: 依次看 get、describe 和事件、日志
      - en: Test one hypothesis at a time.
        zh-Hans: 每次只验证一个假设
      - en: Verify with the request that failed.
        zh-Hans: 用最初失败的请求验证
    followUps:
      - ask: {en: "Right after a release, the new pods crash and customers get errors. What do you do first?", zh-Hans: "刚发布完，新 Pod 就不断崩溃，用户开始报错。你先做什么？"}
        lesson: workloads
        step: rollback
        right: {en: "Save the logs, then roll back to the previous release", zh-Hans: "保存日志，再回滚到上一个版本"}
        wrong:
          - {en: "Delete the pods so that they start fresh", zh-Hans: "删除 Pod，让 Pod 重建"}
          - {en: "Find the root cause before changing anything", zh-Hans: "查清根因之前不做任何改动"}
        explain: {en: "Stop the impact first, and save the evidence for later. Deleting the pods loses their logs and brings back the same release.", zh-Hans: "先止损，同时留下证据。删除 Pod 会丢掉日志，重建出来的还是同一个版本。"}
      - ask: {en: "Pods of several unrelated apps fail at the same time, with no recent release. What do you check first?", zh-Hans: "最近没有发布，几个互不相关的应用却同时有 Pod 出故障。先检查什么？"}
        step: node-down
        right: {en: "Whether they share a node", zh-Hans: "是否都在同一个节点上"}
        wrong:
          - {en: "Each app's source code", zh-Hans: "各个应用的源代码"}
          - {en: "Their replica counts", zh-Hans: "各自的副本数"}
        explain: {en: "Find the scope before you dig into one pod. `kubectl get pods -A -o wide` shows what the failures have in common.", zh-Hans: "先确定影响范围，再深入某个 Pod。`kubectl get pods -A -o wide` 能看出故障的共同点。"}
    next:
      ask: {en: "What if the Deployment has no pods at all?", zh-Hans: 如果 Deployment 连 Pod 都没有创建出来呢？}
      answer:
        en: I check the replica count, and then describe the ReplicaSet. Its FailedCreate events show what rejected the pods, such as a quota or an admission policy.
        zh-Hans: 先确认副本数，再 describe 它的 ReplicaSet。FailedCreate 事件会写明 Pod 为什么被拒绝，比如超出配额或者没通过准入控制。
    show:
      world: shop
      run: [kubectl get pods]
      words:
        en: "Each pod stopped at a different stage: scheduling, pulling the image, or running the application."
        zh-Hans: 三个 Pod 分别卡在调度、拉取镜像和运行应用这三步。

  - id: debug-pending
    lesson: troubleshooting
    step: pending
    topics: [pending-pods]
    ask: {en: "A pod is stuck in Pending. What do you do?", zh-Hans: Pod 一直 Pending，你会怎么排查？}
    answer:
      en: I describe it and check whether it has a node. If it doesn't, the FailedScheduling event says why. Usually its requests don't fit on any node, its node selector or affinity matches nothing, it doesn't tolerate a taint, or its PVC is unbound. With no events at all, I check the scheduler itself. If it does have a node, the problem is on the kubelet's side, such as an image pull, a volume mount or an init container.
      zh-Hans: 先 describe，看有没有分配到节点。如果没有，FailedScheduling 事件会写明原因，常见的有：资源请求没有节点能满足，节点选择器或亲和性匹配不上，不能容忍污点，PVC 没有绑定。如果一条事件都没有，就检查调度器本身。如果已经分配了节点，问题就在 kubelet 一侧，比如拉取镜像、挂载卷或者 Init 容器。
    points:
      - en: Read the FailedScheduling event.
        zh-Hans: 看 FailedScheduling 事件
      - en: The requests may not fit.
        zh-Hans: 资源请求可能无法满足
      - en: Selectors, affinity, taints and PVCs can block it too.
        zh-Hans: 选择器、亲和性、污点和 PVC 也会影响调度
      - en: A scheduled pod can still be Pending.
        zh-Hans: 已调度的 Pod 也可能是 Pending
    followUps:
      - ask: {en: "A pod is Pending, and `kubectl get pod -o wide` shows that it has a node. What could be the cause?", zh-Hans: "Pod 处于 Pending，`kubectl get pod -o wide` 显示已经分配了节点。可能是什么原因？"}
        lesson: workloads
        step: phases
        right: {en: "Its image is being pulled", zh-Hans: "正在拉取镜像"}
        wrong:
          - {en: "Its node selector matches nothing", zh-Hans: "节点选择器没有匹配的节点"}
          - {en: "The scheduler isn't running", zh-Hans: "调度器没有运行"}
        explain: {en: "A pod that has a node is past scheduling. Pending also covers image pulls, volume mounts and init containers.", zh-Hans: "有了节点，说明调度已经完成。拉取镜像、挂载卷和运行 Init 容器期间，Pod 也是 Pending。"}
      - ask: {en: "A Pending pod has no node. Where do you find out why?", zh-Hans: "一个 Pending 的 Pod 还没有节点。去哪里查原因？"}
        step: events
        right: {en: "In the pod's events", zh-Hans: "Pod 的事件"}
        wrong:
          - {en: "In `kubectl logs`", zh-Hans: "`kubectl logs` 的输出"}
          - {en: "In the kubelet's journal", zh-Hans: "kubelet 的日志"}
        explain: {en: "No kubelet has seen the pod, and no container has run. The scheduler explains itself in a FailedScheduling event.", zh-Hans: "还没有 kubelet 见过这个 Pod，也没有容器运行过。调度器会在 FailedScheduling 事件里说明原因。"}
    next:
      ask: {en: "The event says Insufficient cpu, but the nodes are idle. Why?", zh-Hans: 事件提示 Insufficient cpu，节点却很空闲，为什么？}
      answer:
        en: The scheduler adds up requests, not actual usage. kubectl describe node shows how much has been requested already.
        zh-Hans: 调度器统计的是资源请求，不是实际用量。用 kubectl describe node 可以看到节点已经分配出去多少。
    show:
      world: shop
      run: ["kubectl describe pod -l app=search | grep cpu"]
      words:
        en: The pod requests 500 cores instead of 500m, so the scheduler rejects both nodes.
        zh-Hans: Pod 把 500m 写成了 500 个核，所以两个节点都被调度器排除了。

  - id: debug-image-pull
    lesson: troubleshooting
    step: image
    topics: [pull-policy]
    ask: {en: "A pod is in ImagePullBackOff. What do you check?", zh-Hans: Pod 处于 ImagePullBackOff，你会查什么？}
    answer:
      en: The kubelet failed to pull the image and is waiting to retry. The pod's events have the actual error. Not found means a wrong name or tag, or an image that was never pushed. Unauthorized means missing or expired credentials, so I check imagePullSecrets. A DNS error or a timeout means that the node can't reach the registry. Rate limits are common too. There are no container logs to read, because nothing has started.
      zh-Hans: 这个状态表示 kubelet 拉取镜像失败，正在等待重试，具体错误在 Pod 的事件里。not found 说明镜像名或 tag 写错了，或者镜像没有推送；unauthorized 说明凭据缺失或过期，要检查 imagePullSecrets；DNS 错误或超时说明节点连不上镜像仓库；被仓库限流也很常见。这时容器还没启动，没有日志可看。
    points:
      - en: The error is in the events, not the logs.
        zh-Hans: 错误在事件里，不在日志里
      - en: The name or tag may be wrong.
        zh-Hans: 镜像名或 tag 可能有误
      - en: Credentials may be missing.
        zh-Hans: 可能缺少凭据
      - en: The node may not reach the registry.
        zh-Hans: 节点可能连不上镜像仓库
    followUps:
      - ask: {en: "A new pod is in ImagePullBackOff. Which command shows whether the tag or the credentials are wrong?", zh-Hans: "新建的 Pod 处于 ImagePullBackOff。哪条命令能看出是标签错了还是凭据错了？"}
        right: "`kubectl describe pod`"
        wrong:
          - "`kubectl logs`"
          - "`kubectl logs --previous`"
        explain: {en: "The registry's error is in the pod's events. No container has started, so there are no logs.", zh-Hans: "镜像仓库返回的错误记录在 Pod 的事件里。容器还没启动过，所以没有日志。"}
      - ask: {en: "A pod is in ImagePullBackOff because its tag didn't exist. You push that tag. What else do you have to do?", zh-Hans: "Pod 因为镜像标签不存在而处于 ImagePullBackOff。你推送了这个标签。还需要做什么？"}
        right: {en: "Wait for the next retry", zh-Hans: "等待下一次重试"}
        wrong:
          - {en: "Recreate the pod", zh-Hans: "重建 Pod"}
          - {en: "Restart the kubelet", zh-Hans: "重启 kubelet"}
        explain: {en: "The kubelet keeps retrying, with a delay of up to five minutes. Deleting the pod only saves the wait.", zh-Hans: "kubelet 会不断重试，间隔最长 5 分钟。删除 Pod 只是省去等待。"}
    next:
      ask: {en: "The image pulls on your laptop. Why not in the cluster?", zh-Hans: 镜像在你的电脑上能拉取，为什么集群里不行？}
      answer:
        en: The node does the pulling, with its own network and credentials, and possibly another CPU architecture. An image pull Secret also has to be in the pod's namespace.
        zh-Hans: 拉镜像的是节点，网络和凭据都与你的电脑不同，CPU 架构也可能不一样。另外，拉取镜像用的 Secret 必须和 Pod 在同一个命名空间。
    show:
      world: shop
      run: ["kubectl describe pod -l app=web | grep -o 'failed to resolve.*'"]
      words:
        en: The message ends in "not found", because there's no tag v1.27.
        zh-Hans: 错误信息以 not found 结尾，因为不存在 v1.27 这个 tag。

  - id: debug-crash-loop
    lesson: troubleshooting
    step: previous
    topics: [restarts-and-crash-loops]
    ask: {en: "A pod is in CrashLoopBackOff. What do you do?", zh-Hans: Pod 处于 CrashLoopBackOff，你会怎么排查？}
    answer:
      en: It's a symptom. The container keeps exiting, and the kubelet waits longer before each restart. I start with Last State in describe. For an application error, like exit code 1, I read logs --previous, and it's usually configuration or a dependency. OOMKilled points to the memory limit or a leak. If the events show failed liveness probes, the kubelet is killing it. Exit code 0 without those events means that the main process finished, so I check the command.
      zh-Hans: 这只是现象：容器反复退出，kubelet 每次重启前等得更久。我先看 describe 里的 Last State。如果是应用报错，比如退出码 1，就看 logs --previous，多半是配置或依赖的问题；如果是 OOMKilled，就查内存限制和内存泄漏；如果事件里有存活探针失败，说明是被 kubelet 杀掉的；退出码是 0 又没有这类事件，说明主进程自己结束了，要检查启动命令。
    points:
      - en: It's a restart delay, not a cause.
        zh-Hans: 它表示在等待重启，不是原因
      - en: Check the last state and the exit code.
        zh-Hans: 看 Last State 和退出码
      - en: Read the previous container's log.
        zh-Hans: 看上一个容器的日志
      - en: Rule out OOM kills and liveness probes.
        zh-Hans: 排查 OOM 和存活探针
    followUps:
      - ask: {en: "A Deployment's pod is in CrashLoopBackOff. Last State shows Completed with exit code 0, and there are no probes. What's the likely cause?", zh-Hans: "Deployment 的 Pod 处于 CrashLoopBackOff，Last State 是 Completed，退出码为 0，没有配置探针。最可能是什么原因？"}
        lesson: workloads
        step: restart-policy
        right: {en: "Its command finishes instead of staying up", zh-Hans: "启动命令执行完就退出了"}
        wrong:
          - {en: "It exceeds its memory limit at startup", zh-Hans: "启动时超出了内存限制"}
          - {en: "The application throws an unhandled exception", zh-Hans: "应用抛出了未处理的异常"}
        explain: {en: "A Deployment's containers are restarted even after a successful exit. The main process has to keep running in the foreground.", zh-Hans: "Deployment 的容器即使正常退出也会被重启。主进程必须一直在前台运行。"}
      - ask: {en: "A container's last state shows exit code 137 with the reason Error, and the events show failed liveness probes. What killed it?", zh-Hans: "容器的上一次状态是退出码 137、原因 Error，事件里有存活探针失败的记录。是谁杀死了容器？"}
        step: killed
        right: {en: "The kubelet, after the probe failed", zh-Hans: "kubelet，因为探针失败"}
        wrong:
          - {en: "The kernel, at the memory limit", zh-Hans: "内核，因为达到内存限制"}
          - {en: "The scheduler, by preemption", zh-Hans: "调度器，因为抢占"}
        explain: {en: "137 only means SIGKILL. At the memory limit, the reason would be OOMKilled.", zh-Hans: "137 只表示收到了 SIGKILL。如果是达到内存限制，原因会显示为 OOMKilled。"}
      - ask: {en: "A container has just restarted and hasn't logged anything yet. Where is the error that it crashed with?", zh-Hans: "容器刚刚重启，还没有输出日志。导致崩溃的报错在哪里？"}
        right: {en: "In `kubectl logs --previous`", zh-Hans: "在 `kubectl logs --previous` 里"}
        wrong:
          - {en: "In the pod's BackOff event", zh-Hans: "在 Pod 的 BackOff 事件里"}
          - {en: "It was deleted along with the old container", zh-Hans: "已经随旧容器一起删除"}
        explain: {en: "The kubelet keeps the last terminated container and its log. Events report the restarts, not the application's output.", zh-Hans: "kubelet 会保留上一个终止的容器及其日志。事件只记录重启，不包含应用的输出。"}
    next:
      ask: {en: "It exits too fast for kubectl exec. How do you look inside?", zh-Hans: 容器退出太快，来不及 kubectl exec，怎么进去看？}
      answer:
        en: I use kubectl debug with --copy-to to make a copy of the pod with a shell as its command. Then I run the real command by hand.
        zh-Hans: 用 kubectl debug 的 --copy-to 复制一个 Pod，把启动命令换成 shell，进去后再手动执行原来的命令。
    show:
      world: shop
      run: ["kubectl describe pod -l app=db | grep -A2 'Last State'", "kubectl logs deployment/db --previous | head -n 3"]
      words:
        en: Exit code 1 points to the application, and its log names the missing setting.
        zh-Hans: 退出码 1 说明是应用自己报错，日志里写明了缺少哪项配置。

  - id: debug-service
    lesson: troubleshooting
    step: bypass
    topics: [services]
    ask: {en: "A Service doesn't respond. What do you check?", zh-Hans: Service 访问不通，怎么排查？}
    answer:
      en: I reproduce it from a pod in the cluster and follow the request. If the name doesn't resolve, I check the namespace and CoreDNS. Then I look at the endpoints. If none are ready, either the selector doesn't match or the pods aren't ready. Next I call an endpoint directly. A refusal suggests a wrong targetPort or a server bound to localhost, and a timeout suggests a NetworkPolicy or the pod network. If that works but the cluster IP doesn't, I check the Service's port and kube-proxy.
      zh-Hans: 先在集群内的 Pod 里复现，再顺着请求链路查。域名解析不了，就查命名空间和 CoreDNS。接着看端点：没有就绪端点，要么选择器不匹配，要么 Pod 没就绪。然后直接访问端点：连接被拒绝，多半是 targetPort 不对或应用只监听了 localhost；超时则查 NetworkPolicy 和 Pod 网络。如果端点能通而 ClusterIP 不通，就查 Service 的端口和 kube-proxy。
    points:
      - en: Reproduce it from inside the cluster.
        zh-Hans: 在集群内部复现
      - en: Check DNS.
        zh-Hans: 检查 DNS
      - en: "Check the endpoints: selector and readiness."
        zh-Hans: 检查端点：选择器和就绪状态
      - en: Call the pod directly, and check targetPort.
        zh-Hans: 直接访问 Pod，核对 targetPort
    followUps:
      # Container.Ports in https://github.com/kubernetes/api/blob/master/core/v1/types.go
      - ask: {en: "A Service has ready endpoints on port 8080. Calling a pod's IP is refused on 8080 but works on 80. What do you change?", zh-Hans: "Service 有就绪的端点，端口是 8080。直接访问 Pod IP，8080 被拒绝，80 正常。该改什么？"}
        right: {en: "The Service's targetPort", zh-Hans: "Service 的 targetPort"}
        wrong:
          - {en: "The Service's port", zh-Hans: "Service 的 port"}
          - {en: "The pod's containerPort, to 8080", zh-Hans: "把 Pod 的 containerPort 改成 8080"}
        explain: {en: "targetPort has to be the port that the app listens on. port is what clients call, and containerPort doesn't make an app listen.", zh-Hans: "targetPort 必须是应用实际监听的端口。port 是客户端访问的端口，containerPort 也不会改变应用监听哪个端口。"}
      - ask: {en: "A Service's selector matches three Running pods, but it has no ready endpoints. What do you check?", zh-Hans: "Service 的选择器匹配到 3 个 Running 的 Pod，却没有就绪的端点。应该检查什么？"}
        step: unreachable
        right: {en: "The readiness probes", zh-Hans: "就绪探针"}
        wrong:
          - {en: "kube-proxy on their nodes", zh-Hans: "所在节点的 kube-proxy"}
          - {en: "The logs of the CoreDNS pods", zh-Hans: "CoreDNS 的日志"}
        explain: {en: "Running isn't ready. kube-proxy and CoreDNS read the endpoints, and don't decide them.", zh-Hans: "Running 不等于就绪。kube-proxy 和 CoreDNS 只读取端点，不决定端点。"}
    next:
      ask: {en: "What if only some requests fail?", zh-Hans: 如果只是部分请求失败呢？}
      answer:
        en: I test each endpoint separately. Often one pod is broken but still ready, the selector also matches unrelated pods, or one node has a network problem.
        zh-Hans: 逐个访问端点。常见原因是某个 Pod 已经异常却仍显示就绪，选择器误选了无关的 Pod，或者某个节点的网络有问题。
    show:
      fails:
        - kubectl exec client -- curl -sS -m 2 api
      world: {nodes: 2, age: 30, objects: [client.yaml, api.yaml, api-service.yaml]}
      run: [kubectl exec client -- curl -sS -m 2 api, "kubectl describe service api | grep Endpoints", kubectl get pods -l app=api]
      words:
        en: The name resolves, but the Service has no ready endpoints, because its pod isn't ready.
        zh-Hans: 域名能解析，但 Pod 没有就绪，所以 Service 没有就绪的端点。

  # https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/
  - id: debug-oomkilled
    lesson: troubleshooting
    step: killed
    topics: [qos-and-memory-kills]
    ask:
      en: A container keeps getting OOMKilled. What do you do?
      zh-Hans: 容器反复 OOMKilled，你会怎么处理？
    answer:
      en: I confirm it in describe, where Last State shows the reason and exit code 137. Then I compare its memory usage over time with its limit. If usage levels off or spikes with load, the limit is too low, so I raise it, along with the request. If it climbs steadily, it's a leak, and I take a heap profile. For a JVM, I check that the heap leaves room for native memory. If it died below its limit, the node itself ran out.
      zh-Hans: 先用 describe 确认 Last State 的原因和退出码 137，再看监控，对比内存用量和资源限制。如果用量平稳或者随流量出现尖峰，说明限制太低，就连同资源请求一起调高；如果持续上涨，多半是内存泄漏，要抓堆转储。Java 应用还要给堆外内存留余量。没到限制就被杀，说明是节点内存耗尽。
    points:
      - en: Confirm the last state and exit code 137.
        zh-Hans: 确认 Last State 和退出码 137
      - en: Compare memory usage with the limit.
        zh-Hans: 对比内存用量和资源限制
      - en: Tell a leak from a limit that's too low.
        zh-Hans: 区分内存泄漏和资源限制过低
      - en: Check whether the node ran out of memory.
        zh-Hans: 检查节点内存是否耗尽
    followUps:
      - ask: {en: "Under constant load, a container's memory climbs steadily until it's OOMKilled, every six hours. What will doubling its limit probably do?", zh-Hans: "负载不变，容器的内存却持续上涨，每六小时 OOMKilled 一次。把限制加倍，多半会怎样？"}
        step: memory
        right: {en: "Make the kills less frequent", zh-Hans: "被杀的间隔变长"}
        wrong:
          - {en: "Stop the kills for good", zh-Hans: "从此不再被杀"}
          - {en: "Make no difference", zh-Hans: "没有任何变化"}
        explain: {en: "Steady growth points to a leak, which fills any limit eventually. Take a heap profile and fix the leak.", zh-Hans: "持续上涨说明有内存泄漏，限制再高也会被填满。应该做堆分析，修复泄漏。"}
      - ask: {en: "A JVM's maximum heap is 1 GiB, and so is its container's memory limit. It's OOMKilled with no Java error. Why?", zh-Hans: "JVM 的最大堆是 1 GiB，容器的内存限制也是 1 GiB。容器被 OOMKilled，但没有 Java 报错。为什么？"}
        study: false
        right: {en: "Memory outside the heap counts too", zh-Hans: "堆外内存也计入限制"}
        wrong:
          - {en: "The memory request is set too low", zh-Hans: "内存请求设得太低"}
          - {en: "The node has no swap space", zh-Hans: "节点没有交换空间"}
        explain: {en: "The limit covers the whole container, including thread stacks and native memory. Leave room between the heap and the limit.", zh-Hans: "限制针对的是整个容器，包括线程栈和本地内存。堆大小和限制之间要留出余量。"}
    next:
      ask:
        en: Does exit code 137 always mean out of memory?
        zh-Hans: 退出码 137 一定是内存不足吗？
      answer:
        en: No, it means SIGKILL. A container that outlasts its grace period, after a failed liveness probe for example, also exits with 137. The reason field tells them apart.
        zh-Hans: 不一定，137 只表示收到了 SIGKILL。比如存活探针失败后，容器在宽限期内没有退出，退出码也是 137，要看 reason 字段来区分。
    show:
      world:
        nodes: 1
        age: 20
        objects:
          - {apiVersion: v1, kind: Pod, metadata: {name: report}, spec: {containers: [{name: report, image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 200M, --vm-hang, '1'], resources: {limits: {memory: 128Mi}}}]}}
      run:
        - kubectl describe pod report | grep -E 'OOMKilled|Exit Code|200M|memory'
      words:
        en: The process allocates 200 MB, and its limit is 128 MiB.
        zh-Hans: 进程要分配 200 MB 内存，而内存限制只有 128 MiB。

  # https://kubernetes.io/docs/reference/node/node-status/
  - id: debug-not-ready
    lesson: troubleshooting
    step: kubelet
    topics: [kubelet]
    ask:
      en: A node is NotReady. What do you do?
      zh-Hans: 节点 NotReady，你会怎么处理？
    answer:
      en: I check whether it's one node or many, then describe it and read the conditions. Unknown means that heartbeats stopped, so the machine, its network or the kubelet is down. False means that the kubelet is reporting a problem, often the container runtime or the CNI plugin. On the node, I check the kubelet with systemctl and journalctl, then containerd, disk space and certificates. Pods are evicted after five minutes by default, so I also make sure that the other nodes have room.
      zh-Hans: 先看是个别节点还是一批，再 describe 看 Conditions。Unknown 表示心跳中断，机器、网络或 kubelet 出了问题；False 表示 kubelet 报告了故障，多半是容器运行时或 CNI。登录节点用 systemctl 和 journalctl 查 kubelet，再查 containerd、磁盘和证书。默认 5 分钟后 Pod 会被驱逐，还要确认其他节点容量够用。
    points:
      - en: Read the node's conditions.
        zh-Hans: 查看节点的 Conditions
      - en: Check the kubelet and its log.
        zh-Hans: 检查 kubelet 及其日志
      - en: Check the runtime, network, disk and certificates.
        zh-Hans: 检查运行时、网络、磁盘和证书
      - en: Its pods are evicted after five minutes.
        zh-Hans: 5 分钟后 Pod 会被驱逐
    followUps:
      - ask: {en: "A node's Ready condition is Unknown. What does that tell you?", zh-Hans: "节点的 Ready 状况是 Unknown。这说明什么？"}
        step: node-down
        right: {en: "The kubelet's heartbeats aren't arriving", zh-Hans: "收不到 kubelet 的心跳了"}
        wrong:
          - {en: "The kubelet is reporting a runtime problem", zh-Hans: "kubelet 报告了运行时故障"}
          - {en: "The containers on the node have all stopped", zh-Hans: "节点上的容器已经全部停止"}
        explain: {en: "Unknown means silence, so the containers may well be running. A kubelet that reports a problem sets the condition to False.", zh-Hans: "Unknown 表示失联，容器很可能还在运行。kubelet 主动报告故障时，状况是 False。"}
      - ask: {en: "A node has just become NotReady. With the defaults, when are a Deployment's pods on it replaced?", zh-Hans: "节点刚刚变为 NotReady。使用默认设置时，上面属于 Deployment 的 Pod 什么时候被替换？"}
        step: node-down
        right: {en: "After about five minutes", zh-Hans: "大约 5 分钟后"}
        wrong:
          - {en: "Immediately", zh-Hans: "立即"}
          - {en: "Only after you drain it", zh-Hans: "手动排空节点之后"}
        explain: {en: "Pods tolerate the not-ready and unreachable taints for 300 seconds, in case the node comes back.", zh-Hans: "Pod 默认容忍 not-ready 和 unreachable 污点 300 秒，以便等待节点恢复。"}
    next:
      ask:
        en: Why isn't a StatefulSet's pod on that node replaced?
        zh-Hans: 该节点上 StatefulSet 的 Pod 为什么没有重建？
      answer:
        en: It stays Terminating, because the kubelet can't confirm that it stopped, and two pods mustn't share an identity. Once I know that the machine is off, I delete the Node or apply the out-of-service taint.
        zh-Hans: kubelet 无法确认 Pod 已停止，Pod 会停在 Terminating，而同一个身份不能有两个 Pod。确认机器已经关机后，可以删除 Node，或者打上 out-of-service 污点。
    show:
      world: {nodes: 2, age: 5, lines: [stop kubelet@node-2, sleep 60]}
      run:
        - kubectl get nodes
        - kubectl describe node node-2 | grep -o 'Kubelet stopped.*' | head -n 1
        - on node-2 systemctl is-active kubelet
      words:
        en: The heartbeats stopped because the kubelet isn't running.
        zh-Hans: 心跳中断的原因是 kubelet 没有运行。

  # https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
  - id: debug-dns
    lesson: dns-and-network-policy
    step: outage
    topics: [dns]
    ask:
      en: A pod can't resolve a Service's name. What do you check?
      zh-Hans: Pod 解析不了 Service 的域名，怎么排查？
    answer:
      en: I run nslookup in that pod, for the name and for kubernetes.default. If only my name fails, it's a typo or the wrong namespace, so I try the fully qualified name. If everything fails, I check the pod's resolv.conf and dnsPolicy, then whether the CoreDNS pods are ready, whether the kube-dns Service has endpoints, and what the logs say. A timeout while CoreDNS is healthy often means an egress NetworkPolicy that blocks port 53, or a broken pod network.
      zh-Hans: 先在这个 Pod 里用 nslookup 分别查该域名和 kubernetes.default。只有该域名失败，多半是拼写或命名空间不对，换完整域名再试。全都失败，就查 resolv.conf 和 dnsPolicy，再看 CoreDNS 是否就绪、kube-dns 有没有端点。CoreDNS 正常却超时，常见原因是 NetworkPolicy 没放行 53 端口，或者 Pod 网络不通。
    points:
      - en: Test lookups from inside the pod.
        zh-Hans: 在 Pod 里测试解析
      - en: Check the namespace and resolv.conf.
        zh-Hans: 检查命名空间和 resolv.conf
      - en: Check CoreDNS and its endpoints.
        zh-Hans: 检查 CoreDNS 及其端点
      - en: A NetworkPolicy may block port 53.
        zh-Hans: NetworkPolicy 可能拦截了 53 端口
    followUps:
      - ask: {en: "In a pod, `kubernetes.default` resolves, but `db` doesn't. What do you check first?", zh-Hans: "在 Pod 里能解析 `kubernetes.default`，却解析不了 `db`。先查什么？"}
        step: scene
        right: {en: "Which namespace the db Service is in", zh-Hans: "db 这个 Service 在哪个命名空间"}
        wrong:
          - {en: "Whether the CoreDNS pods are ready", zh-Hans: "CoreDNS 的 Pod 是否就绪"}
          - {en: "Whether a NetworkPolicy blocks port 53", zh-Hans: "NetworkPolicy 是否拦截了 53 端口"}
        explain: {en: "One successful lookup shows that the pod can reach a working DNS server. That leaves the name, and a bare name works within one namespace.", zh-Hans: "有名称能解析，说明 DNS 服务正常，网络也通。问题出在名称上，短名称只在同一命名空间内有效。"}
      - ask: {en: "Every lookup times out in one namespace, and works in the others. CoreDNS is healthy. What's the likely cause?", zh-Hans: "某个命名空间里的所有域名解析都超时，其他命名空间正常，CoreDNS 也正常。最可能的原因是什么？"}
        step: egress
        right: {en: "An egress NetworkPolicy", zh-Hans: "出站 NetworkPolicy"}
        wrong:
          - {en: "A typo in the Service's name", zh-Hans: "Service 名称写错"}
          - {en: "Missing RBAC permissions", zh-Hans: "缺少 RBAC 权限"}
        explain: {en: "A wrong name gets a prompt NXDOMAIN. A timeout means that queries are dropped, and DNS doesn't use RBAC.", zh-Hans: "名称写错会很快得到 NXDOMAIN。超时说明查询被丢弃了，而 DNS 与 RBAC 无关。"}
    next:
      ask:
        en: Why are lookups of external names slow?
        zh-Hans: 解析外部域名为什么慢？
      answer:
        en: With `ndots:5`, most names are tried with every search domain first. A trailing dot or a lower ndots avoids that, and NodeLocal DNSCache makes the rest cheaper.
        zh-Hans: 因为 `ndots:5`，大多数域名会先拼上每个搜索域查一遍。可以在域名末尾加点或者调低 ndots，再用 NodeLocal DNSCache 做本地缓存。
    show:
      fails:
        - kubectl exec client -- curl -sS -m 15 kubernetes.default
      world:
        nodes: 1
        age: 20
        objects:
          - client.yaml
        lines:
          - kubectl scale deployment coredns -n kube-system --replicas=0
          - sleep 10
      run:
        - kubectl exec client -- curl -sS -m 15 kubernetes.default
        - kubectl get endpointslices -n kube-system -l k8s-app=kube-dns
        - kubectl get deployment coredns -n kube-system
      words:
        en: Even kubernetes.default fails. The kube-dns Service has no endpoints, because CoreDNS was scaled to zero.
        zh-Hans: 连 kubernetes.default 都解析不了。CoreDNS 被缩容到 0，所以 kube-dns 没有端点。

  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment
  - id: debug-stuck-rollout
    lesson: workloads
    step: bad-release
    topics: [rollout-settings]
    ask:
      en: A rollout is stuck. What do you do?
      zh-Hans: 滚动更新卡住了，你会怎么处理？
    answer:
      en: A rollout only advances as new pods become ready, so I find the new ReplicaSet and describe its pods. Typically the image can't be pulled, the application crashes, the readiness probe fails, or there's no room for the surge. If there are no new pods, I look for a quota error or a paused Deployment. Most old pods are still serving. After the progress deadline, Kubernetes only reports the failure, so unless the fix is quick, I run kubectl rollout undo and revert the manifest.
      zh-Hans: 新 Pod 就绪后发布才会推进，所以先找到新的 ReplicaSet，describe 新 Pod。常见原因是镜像拉不下来、应用崩溃、就绪探针失败或者资源不够。如果根本没有新 Pod，就查配额和发布是否被暂停。这时大部分旧 Pod 仍在服务。超时后 Kubernetes 只报告失败，不能很快修好的话，我会 rollout undo 回滚，并还原清单。
    points:
      - en: Inspect the new ReplicaSet's pods.
        zh-Hans: 查看新 ReplicaSet 的 Pod
      - en: Check the image, crashes and readiness.
        zh-Hans: 检查镜像、崩溃和就绪探针
      - en: Check capacity and quotas.
        zh-Hans: 检查容量和配额
      - en: Roll back yourself, because Kubernetes doesn't.
        zh-Hans: 需要手动回滚
    followUps:
      # DeploymentSpec.ProgressDeadlineSeconds in https://github.com/kubernetes/api/blob/master/apps/v1/types.go
      - ask: {en: "A rollout passes its progress deadline, because the new image can't be pulled. What does Kubernetes do?", zh-Hans: "新镜像拉取失败，发布超过了进度期限。Kubernetes 会怎么做？"}
        right: {en: "Reports the failure and retries the pull", zh-Hans: "在状态里报告失败，并重试拉取"}
        wrong:
          - {en: "Rolls back to the last working revision", zh-Hans: "回滚到上一个正常的版本"}
          - {en: "Deletes the new pods and keeps the old ones", zh-Hans: "删除新 Pod，保留旧 Pod"}
        explain: {en: "The deadline changes the Deployment's status and nothing else. Fixing the image or running `kubectl rollout undo` is up to you.", zh-Hans: "超过期限只会改变 Deployment 的状态。修正镜像或执行 `kubectl rollout undo`，都要你自己来。"}
      - ask: {en: "A rollout is stuck, and its new ReplicaSet has no pods at all. Where is the reason?", zh-Hans: "发布卡住了，新的 ReplicaSet 一个 Pod 也没有。原因在哪里能看到？"}
        lesson: jobs-and-quotas
        step: no-pods
        right: {en: "In the ReplicaSet's events", zh-Hans: "ReplicaSet 的事件"}
        wrong:
          - {en: "In the scheduler's log", zh-Hans: "调度器的日志"}
          - {en: "In the old pods' logs", zh-Hans: "旧 Pod 的日志"}
        explain: {en: "Creating the pods was refused, for example by a quota. The ReplicaSet reports that as FailedCreate.", zh-Hans: "创建 Pod 的请求被拒绝了，比如超出配额。ReplicaSet 会记录 FailedCreate 事件。"}
    next:
      ask:
        en: How does a pipeline notice?
        zh-Hans: 流水线怎么发现发布卡住了？
      answer:
        en: "`kubectl rollout status` exits with a nonzero code when its timeout or `progressDeadlineSeconds` passes. The deadline is 600 seconds by default."
        zh-Hans: 超过命令的超时时间或 `progressDeadlineSeconds`（默认 600 秒）后，`kubectl rollout status` 会以非零状态退出。
    show:
      world:
        nodes: 1
        age: 5
        lines:
          - kubectl create deployment web --image=nginx:1.27 --replicas=2
          - sleep 10
          - kubectl set image deployment/web nginx=nginx:v1.28
          - sleep 20
      run:
        - kubectl get pods
        - kubectl rollout undo deployment/web; sleep 5
        - kubectl get pods
      words:
        en: The new pod couldn't pull its image, while the old pods kept serving. The rollback removed it.
        zh-Hans: 新 Pod 拉不到镜像，旧 Pod 仍在服务。回滚后，新 Pod 被删除。
