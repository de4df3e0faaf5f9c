format: 1
lesson: troubleshooting

worlds:
  shop: {nodes: 2, age: 30, objects: [shop.yaml]}

questions:
  - id: symptom-and-stage
    step: scene
    source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
    form: match
    ask: {en: Match each symptom with what went wrong., zh-Hans: 把每种现象和对应的问题配对。}
    pairs:
      - left: {en: "Pending, with no node", zh-Hans: Pending，没有分配节点}
        right: {en: The pod can't be scheduled., zh-Hans: Pod 无法调度。}
      - left: ImagePullBackOff
        right: {en: The node can't download the image., zh-Hans: 节点拉不到镜像。}
      - left: CrashLoopBackOff
        right: {en: The container keeps exiting., zh-Hans: 容器反复退出。}
      - left: {en: "Running, with READY 0/1", zh-Hans: Running，READY 为 0/1}
        right: {en: A probe isn't passing., zh-Hans: 探针没有通过。}
    explain:
      en: A pod is scheduled, its image is pulled, its container starts, and then it becomes ready. The status tells you how far it got.
      zh-Hans: Pod 要依次经过调度、拉取镜像、启动容器和就绪。从状态可以看出它卡在了哪一步。

  - id: where-pending-is-explained
    step: events
    world: shop
    form: choice
    ask: {en: "The `search` Deployment's pod can't be scheduled. Which command tells you why?", zh-Hans: Deployment search 的 Pod 无法调度。哪条命令能告诉你原因？}
    choices:
      - {text: "`kubectl describe pod -l app=search`", right: true, when: [{output: kubectl describe pod -l app=search, contains: Insufficient}], synonyms: [describe pod, pod events]}
      - text: "`kubectl logs deployment/search`"
        when: [{output: kubectl logs deployment/search, contains: Insufficient}]
        because: {en: "No container has started, so there are no logs.", zh-Hans: 容器还没启动，没有日志。}
        synonyms: [logs]
      - {text: "`kubectl describe deployment search`", when: [{output: kubectl describe deployment search, contains: Insufficient}], synonyms: [describe deployment]}
      - {text: "`kubectl get nodes`", when: [{output: kubectl get nodes, contains: Insufficient}], synonyms: [get nodes]}
    explain:
      en: The scheduler records a FailedScheduling event on the pod, with its reasons for rejecting the nodes.
      zh-Hans: 调度器会在 Pod 上记录 FailedScheduling 事件，写明排除各个节点的原因。

  - id: cpu-without-a-suffix
    step: pending
    vars: {app: [shop, cart, blog], cpu: [100, 200, 250]}
    world: {nodes: 2, age: 30}
    form: choice
    ask:
      en: |
        The nodes are idle and have 4 cores each. You create the pod <app> with `requests: {cpu: <cpu>}`.

        ? What happens?
      zh-Hans: |
        节点都很空闲，每个有 4 个核。你创建了 Pod <app>，资源请求写的是 `requests: {cpu: <cpu>}`。

        ? 结果会怎样？
    run:
      - >-
        kubectl run <app> --image=nginx:1.27
        --overrides='{"spec":{"containers":[{"name":"web","image":"nginx:1.27","resources":{"requests":{"cpu":"<cpu>"}}}]}}'
      - kubectl get pods
    choices:
      - {text: {en: The pod runs., zh-Hans: Pod 正常运行。}, when: [{object: pod/<app>, path: .status.phase, equals: Running}], synonyms: [runs, starts, scheduled]}
      - {text: {en: The pod stays Pending., zh-Hans: Pod 一直处于 Pending。}, right: true, when: [{object: pod/<app>, path: .status.phase, equals: Pending}], synonyms: [pending, not scheduled, "doesn't fit", insufficient CPU]}
      - {text: {en: The API server rejects the pod., zh-Hans: API 服务器拒绝创建。}, when: [{object: pod/<app>, exists: false}], synonyms: [rejected, invalid]}
    explain:
      en: Without the suffix `m`, that's a valid request for <cpu> cores, and no node has that many.
      zh-Hans: 没有后缀 `m`，请求的就是 <cpu> 个核。写法合法，但没有节点能满足。

  - id: pull-error-messages
    step: image
    source: https://kubernetes.io/docs/concepts/containers/images/#imagepullbackoff
    form: match
    ask: {en: Match each image pull error with the first thing you'd check., zh-Hans: 拉取镜像时出现下面的错误，分别应该先检查什么？}
    pairs:
      - {left: "`not found`", right: {en: the image's tag, zh-Hans: 镜像的 tag}}
      - {left: "`unauthorized`", right: {en: the pod's imagePullSecrets, zh-Hans: Pod 的 imagePullSecrets}}
      - {left: "`no such host`", right: {en: the registry's hostname and the node's DNS, zh-Hans: 镜像仓库的域名和节点的 DNS}}
    explain:
      en: All three end in ImagePullBackOff. The `Failed to pull image` event tells them apart.
      zh-Hans: 三种情况的状态都是 ImagePullBackOff，要靠 `Failed to pull image` 事件来区分。

  - id: delete-a-broken-pod
    step: delete-it
    vars: {app: [shop, cart, blog], copies: [2, 3, 4]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:v1.27 --replicas=<copies>"]}
    form: number
    ask:
      en: |
        All <copies> pods of the Deployment <app> are in ImagePullBackOff, because the tag doesn't exist. You delete them all.

        ? How many pods are running a minute later?
      zh-Hans: |
        因为 tag 不存在，Deployment <app> 的 <copies> 个 Pod 都处于 ImagePullBackOff。你把它们全部删除。

        ? 一分钟后有几个 Pod 在运行？
    run: [kubectl delete pods --all, sleep 60, kubectl get pods]
    answer: {count: kubectl get pods --field-selector status.phase=Running -o name}
    wrong: [<copies>]
    explain:
      en: The replacements come from the same template, with the same tag. Fix the Deployment.
      zh-Hans: 新 Pod 来自同一个模板，tag 还是错的。应该修改 Deployment。

  - id: log-of-the-last-crash
    step: previous
    vars: {pod: [shop, cart, blog]}
    source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/#examine-pod-logs
    form: choice
    ask: {en: "The container in the pod <pod> crashed a minute ago and is running again. How do you see the error that it printed?", zh-Hans: Pod <pod> 的容器一分钟前崩溃过，现在已经重新运行。怎样查看它崩溃时输出的错误？}
    choices:
      - {text: "`kubectl logs <pod> --previous`", right: true, synonyms: ["--previous", logs -p]}
      - {text: "`kubectl logs <pod> --since=5m`", because: {en: That reads only the current container's log., zh-Hans: 这样读到的只是当前容器的日志。}, synonyms: ["5m", "--since=5m"]}
      - {text: "`kubectl events --for pod/<pod>`", because: {en: Events don't include the application's output., zh-Hans: 事件里没有应用的输出。}, synonyms: [events]}
    explain:
      en: Each restart creates a new container with a new log. `--previous` reads the one that terminated last.
      zh-Hans: 每次重启都会创建新容器，日志也另起一份。`--previous` 读取的是上一个已终止容器的日志。

  - id: exit-code-of-an-oom-kill
    step: killed
    world: {nodes: 1, age: 30, objects: [worker.yaml]}
    form: number
    ask: {en: "A container's main process exceeds the memory limit, and the kernel kills it. Which exit code does the pod report?", zh-Hans: 容器的主进程超出内存限制，被内核杀掉。Pod 里记录的退出码是多少？}
    run: kubectl describe pod -l app=worker | grep -A2 'Last State'
    answer: {output: "kubectl get pods -o jsonpath={..lastState.terminated.exitCode}"}
    wrong:
      - {answer: 143, because: {en: That's 128 + 15 for SIGTERM., zh-Hans: 143 是 128 + 15，对应 SIGTERM。}}
      - 1
    explain:
      en: It's 128 + 9, for SIGKILL. Other things send SIGKILL too, so confirm that the reason is OOMKilled.
      zh-Hans: 137 是 128 + 9，对应 SIGKILL。其他原因也会导致 SIGKILL，所以还要确认 Reason 是不是 OOMKilled。

  - id: missing-secret-status
    step: crash
    vars: {app: [shop, cart, blog]}
    world:
      nodes: 1
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <app>}, spec: {containers: [{name: web, image: "nginx:1.27", env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: missing, key: token}}}]}]}}
    form: choice
    ask: {en: "The pod <app> gets a required environment variable from a Secret that doesn't exist. What's its STATUS?", zh-Hans: Pod <app> 有一个必需的环境变量引用了不存在的 Secret。它的 STATUS 是什么？}
    run: kubectl get pods
    choices:
      - {text: CreateContainerConfigError, right: true, when: [{output: kubectl get pods, contains: CreateContainerConfigError}], synonyms: [config error, create container config error]}
      - {text: CrashLoopBackOff, when: [{output: kubectl get pods, contains: CrashLoopBackOff}], because: {en: "The container never starts, so it can't crash.", zh-Hans: 容器根本没有启动，谈不上崩溃。}, synonyms: [crash loop]}
      - {text: Running, when: [{output: kubectl get pods, contains: Running}], synonyms: [runs]}
    explain:
      en: The kubelet can't assemble the container's environment. The events name the Secret, and the container starts once you create it.
      zh-Hans: kubelet 无法生成容器的环境变量。事件里会写明缺少哪个 Secret，补上之后容器就会启动。

  - id: restarts-with-a-clean-log
    step: memory
    source: https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
    form: choice
    ask: {en: "A web server restarts every minute. Its log shows a normal start and then a graceful shutdown, with exit code 0. What do you suspect first?", zh-Hans: 一个 Web 服务每分钟重启一次。日志显示它正常启动，随后优雅退出，退出码是 0。你首先怀疑什么？}
    choices:
      - {text: {en: a failing liveness probe, zh-Hans: 存活探针失败}, right: true, synonyms: [liveness, liveness probe restarts it, liveness probe kills it]}
      - {text: {en: a failing readiness probe, zh-Hans: 就绪探针失败}, because: {en: Readiness probes don't cause restarts., zh-Hans: 就绪探针不会触发重启。}, synonyms: [readiness]}
      - {text: {en: a memory limit that's too low, zh-Hans: 内存限制太低}, because: {en: An OOM kill leaves no time for a graceful shutdown., zh-Hans: 被 OOM 杀掉的进程来不及优雅退出。}, synonyms: [memory, not enough memory]}
    explain:
      en: When a liveness probe fails, the kubelet asks the container to stop, and a well-behaved server exits cleanly. Look for `Liveness probe failed` in the events.
      zh-Hans: 存活探针失败后，kubelet 会先通知容器停止，服务于是正常退出。可以到事件里找 `Liveness probe failed`。

  - id: causes-of-no-endpoints
    step: unreachable
    source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    form: choices
    ask: {en: "Which of these would leave a Service with no ready endpoints?", zh-Hans: 下面哪些情况会导致 Service 没有就绪的端点？}
    choices:
      - {text: {en: Its selector matches no pods., zh-Hans: 选择器没有匹配到任何 Pod。}, right: true, synonyms: [selector, "selector doesn't match", wrong selector, "labels don't match"]}
      - {text: {en: All of its pods fail their readiness probes., zh-Hans: 所有 Pod 的就绪探针都失败。}, right: true, synonyms: [readiness, not ready, readiness probes fail]}
      - {text: {en: Its targetPort is the wrong number., zh-Hans: targetPort 的端口号写错了。}, because: {en: "The endpoints are listed anyway, with the wrong port.", zh-Hans: 端点照样会列出来，只是端口不对。}, synonyms: [targetPort]}
      - {text: {en: Cluster DNS is down., zh-Hans: 集群 DNS 故障。}, synonyms: [DNS]}
      - {text: {en: Its only Deployment is scaled to zero., zh-Hans: 唯一的 Deployment 缩容到了 0。}, right: true, synonyms: [scaled to zero, scale, no replicas]}
    explain:
      en: Ready endpoints come from the selector and the pods' readiness. Kubernetes doesn't check that anything listens on the target port.
      zh-Hans: 就绪端点由选择器和 Pod 的就绪状态决定。Kubernetes 不检查目标端口上有没有进程监听。

  - id: pod-responds-service-refuses
    step: bypass
    vars: {app: [shop, cart, blog], port: [8080, 8000, 3000]}
    world:
      nodes: 2
      age: 30
      objects: [client.yaml]
      lines: ["kubectl create deployment <app> --image=nginx:1.27", "kubectl expose deployment <app> --port=80 --target-port=<port>"]
    form: choice
    ask:
      en: |
        The Service <app> refuses connections on port 80. It lists one endpoint, on port <port>. A request to that pod's IP address on port 80 works.

        ? What fixes the Service?
      zh-Hans: |
        访问 Service <app> 的 80 端口时，连接被拒绝。它有一个端点，端口是 <port>。直接访问这个 Pod IP 的 80 端口是通的。

        ? 怎样才能修好？
    reach: [{output: kubectl exec client -- curl -s -m 2 <app>, contains: Welcome}]
    choices:
      - text: {en: Set its targetPort to 80., zh-Hans: 把 targetPort 改为 80。}
        right: true
        run: kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
        synonyms: [targetPort, change targetPort to 80]
      - text: {en: Set its port to <port>., zh-Hans: 把 port 改为 <port>。}
        run: kubectl patch service <app> --type=merge -p '{"spec":{"ports":[{"port":<port>,"targetPort":<port>}]}}'
        synonyms: ["change the port to <port>"]
      - text: {en: Restart the Deployment., zh-Hans: 重启 Deployment。}
        run: kubectl rollout restart deployment/<app>
        synonyms: [restart]
    explain:
      en: The direct request shows that the pod and the network work. The Service forwards to port <port>, where nothing is listening.
      zh-Hans: 直接访问能通，说明 Pod 和网络都正常。问题是 Service 转发到了没有进程监听的 <port> 端口。

  - id: name-does-not-resolve
    step: unreachable
    study: {lesson: services, step: names}
    source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
    form: choice
    ask: {en: "From a pod, curl to a ClusterIP Service reports `Could not resolve host`. What do you check first?", zh-Hans: 在 Pod 里用 curl 访问一个 ClusterIP Service，报错 `Could not resolve host`。应该先检查什么？}
    choices:
      - {text: {en: the Service's name and namespace, zh-Hans: Service 的名称和命名空间}, right: true, synonyms: [name, namespace, typo, spelling, wrong name, 拼写]}
      - {text: {en: the Service's targetPort, zh-Hans: Service 的 targetPort}, because: {en: curl never got as far as connecting., zh-Hans: curl 还没有走到建立连接这一步。}, synonyms: [targetPort]}
      - {text: {en: the backend pods' readiness, zh-Hans: 后端 Pod 是否就绪}, because: {en: The name resolves to the cluster IP even with no ready pods., zh-Hans: 即使没有就绪的 Pod，名称也能解析到 ClusterIP。}, synonyms: [readiness, endpoints]}
    explain:
      en: The request failed at the DNS lookup. A short name works only within the same namespace. If the name is right, check cluster DNS next.
      zh-Hans: 请求在 DNS 解析这一步就失败了。短名称只在同一个命名空间里有效；如果名称没错，再检查集群 DNS。
