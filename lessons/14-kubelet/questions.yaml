format: 1
lesson: kubelet

questions:
  - id: probes
    lesson: workloads
    step: startup
    study: {step: summary}
    source: https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
    form: match
    ask:
      en: The kubelet runs three kinds of probes. What happens while each one is failing?
      zh-Hans: kubelet 会执行三种探针。各种探针持续失败时，分别会怎样？
    pairs:
      - left: {en: readiness, zh-Hans: 就绪探针}
        right: {en: Services stop sending traffic to the pod., zh-Hans: Service 不再把流量转发给这个 Pod。}
      - left: {en: liveness, zh-Hans: 存活探针}
        right: {en: The kubelet restarts the container., zh-Hans: kubelet 重启容器。}
      - left: {en: startup (before its failure threshold), zh-Hans: 启动探针（未达到失败阈值）}
        right: {en: The other two probes don't run yet., zh-Hans: 另外两种探针暂不执行。}
    explain:
      en: A liveness probe that checks a dependency, such as the database, gets healthy containers restarted. Check only for problems that a restart can fix.
      zh-Hans: 存活探针如果检查数据库等外部依赖，健康的容器也会被反复重启。只检查重启能解决的问题。

  - id: not-ready-no-requests
    lesson: workloads
    step: readiness
    vars: {app: [shop, cart, blog], good: [2, 3], bad: [1, 4], sum: <good> + <bad>}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: good}, spec: {replicas: <good>, selector: {matchLabels: {v: good}}, template: {metadata: {labels: {app: <app>, v: good}}, spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: 80}}}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: bad}, spec: {replicas: <bad>, selector: {matchLabels: {v: bad}}, template: {metadata: {labels: {app: <app>, v: bad}}, spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: 81}}}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>}, ports: [{port: 80}]}}
    form: number
    ask:
      en: |
        The Service <app> selects `app=<app>`.

        ```console
        $ kubectl get pods -L app
        ```

        ? How many pods does it send traffic to?
      zh-Hans: |
        Service <app> 的选择器是 `app=<app>`。

        ```console
        $ kubectl get pods -L app
        ```

        ? 这个 Service 会把流量转发给几个 Pod？
    answer: {count: "kubectl get endpointslices -l kubernetes.io/service-name=<app> -o json | jq '.items[].endpoints[] | select(.conditions.ready) | .addresses[0]'"}
    wrong: [<sum>, <bad>]
    explain:
      en: Only ready pods get traffic. The kubelet keeps probing the others, and each one is added as soon as its readiness probe passes.
      zh-Hans: Service 只把流量转发给就绪的 Pod。kubelet 会继续探测其余的 Pod，就绪探针一通过，就会加入端点。

  - id: wrong-port-of-liveness
    lesson: workloads
    step: slow-start
    vars: {pod: [web, front, api]}
    world: {nodes: 1, age: 30, files: [{path: pod.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata: {name: <pod>}\nspec: {containers: [{name: web, image: 'nginx:1.27', livenessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 5, failureThreshold: 2}}]}\n"}]}
    form: choice
    ask:
      en: nginx listens on port 80, but its liveness probe checks port 8080. What do you see after two minutes?
      zh-Hans: nginx 监听 80 端口，而存活探针访问的是 8080 端口。两分钟后会看到什么？
    run: [kubectl apply -f pod.yaml, sleep 120, kubectl get pods]
    choices:
      - {text: {en: "0/1 READY, RESTARTS 0", zh-Hans: READY 为 0/1，RESTARTS 为 0}, when: [{object: pod/<pod>, path: ".status.containerStatuses[0].restartCount", equals: 0}, {not: [{object: pod/<pod>, path: ".status.containerStatuses[0].ready", equals: "true"}]}], synonyms: [not ready and no restarts, "0/1"]}
      - {text: {en: "1/1 READY, RESTARTS 0", zh-Hans: READY 为 1/1，RESTARTS 为 0}, when: [{object: pod/<pod>, path: ".status.containerStatuses[0].restartCount", equals: 0}, {object: pod/<pod>, path: ".status.containerStatuses[0].ready", equals: "true"}], synonyms: ["1/1", ready and no restarts]}
      - {text: {en: "RESTARTS keeps increasing", zh-Hans: RESTARTS 不断增加}, right: true, when: [{object: pod/<pod>, path: ".status.containerStatuses[0].restartCount", atLeast: 2}], synonyms: [restarts, keeps restarting, CrashLoopBackOff, crash loop, killed]}
    explain:
      en: |
        The probe keeps failing, so the kubelet keeps restarting a healthy container. The events show why.

        ```console
        $ kubectl get events --field-selector reason=Unhealthy
        ```
      zh-Hans: |
        探针一直失败，kubelet 就会反复重启本来健康的容器。原因可以在事件里看到。

        ```console
        $ kubectl get events --field-selector reason=Unhealthy
        ```

  - id: kubelet-stopped
    step: kubelet-down
    vars: {app: [shop, cart, blog]}
    world: {nodes: 2, age: 30, objects: [{apiVersion: v1, kind: Pod, metadata: {name: <app>}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}, {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}]}
    form: choices
    ask:
      en: The pod <app> runs on node-2, and you stop the kubelet there. Which statements are true a minute later?
      zh-Hans: node-2 的 kubelet 停了，Pod <app> 就在这个节点上。一分钟后哪些说法正确？
    run: [stop kubelet@node-2, sleep 60, kubectl get nodes]
    choices:
      - text: {en: node-2 is NotReady., zh-Hans: node-2 是 NotReady。}
        right: true
        when: [{output: kubectl get node node-2, contains: NotReady}]
        synonyms: [NotReady]
      - text: {en: The pod still serves requests., zh-Hans: 这个 Pod 仍能响应请求。}
        right: true
        when: [{output: "on client curl -s -m 2 http://10.244.1.2/", contains: Welcome to nginx}]
        synonyms: [pod serves, pod keeps running, pod works, pod is reachable]
      - text: {en: The pod has moved to node-1., zh-Hans: 这个 Pod 已经迁移到 node-1。}
        when: [{object: pod/<app>, path: .spec.nodeName, equals: node-1}]
        synonyms: [moved]
      - text: {en: The container was stopped with the kubelet., zh-Hans: 容器随 kubelet 一起停止了。}
        when: [{not: [{output: "on client curl -s -m 2 http://10.244.1.2/", contains: Welcome to nginx}]}]
        synonyms: [container stopped]
    explain:
      en: The container runtime keeps the containers running. After 50 seconds without a heartbeat, the node is marked NotReady, and five minutes later its pods are evicted. A pod never moves; a controller creates a replacement.
      zh-Hans: 容器由运行时管理，不受影响。50 秒没有心跳，节点变为 NotReady；再过 5 分钟，上面的 Pod 会被驱逐。Pod 从不迁移，而是由控制器另建一个。

  - id: cri-layers
    step: scene
    source: https://kubernetes.io/docs/concepts/containers/cri/
    form: match
    ask: {en: Match each component with its job on a node., zh-Hans: 把节点上的组件与各自的职责对应起来。}
    pairs:
      - left: kubelet
        right: {en: Watches for PodSpecs and reports pod status, zh-Hans: 监听 PodSpec，上报 Pod 状态}
      - left: containerd
        right: {en: Pulls images and creates containers, zh-Hans: 拉取镜像，创建容器}
      - left: crictl
        right: {en: Lets you query the runtime directly, zh-Hans: 供运维人员直接查询运行时}
      - left: {en: The Linux kernel, zh-Hans: Linux 内核}
        right: {en: Enforces CPU and memory limits, zh-Hans: 强制执行 CPU 和内存资源限制}
    explain:
      en: The kubelet and crictl are both CRI clients of the runtime. The runtime sets up cgroups, and the kernel enforces them.
      zh-Hans: kubelet 和 crictl 都是运行时的 CRI 客户端。运行时配置 cgroup，由内核负责执行。

  - id: remove-static-pod
    step: mirror-pod
    vars: {app: [agent, proxy, banner]}
    world:
      nodes: 1
      age: 20
      lines:
        - on node-1 mkdir -p /etc/kubernetes/manifests
        - kubectl run <app> --image=nginx:1.27 --dry-run=client -o yaml | on node-1 tee /etc/kubernetes/manifests/<app>.yaml
    form: choice
    ask: {en: "<app>-node-1 is a static pod. Which action stops it for good?", zh-Hans: "<app>-node-1 是静态 Pod。怎样才能彻底停掉它？"}
    reach: [{lines: sleep 30; on node-1 crictl ps -q, equals: 0}]
    choices:
      - {text: {en: Delete the pod with kubectl., zh-Hans: 用 kubectl 删除 Pod。}, run: kubectl delete pod <app>-node-1, synonyms: [kubectl, kubectl delete]}
      - {text: {en: Stop its container with crictl., zh-Hans: 用 crictl 停掉容器。}, run: "on node-1 crictl stop $(on node-1 crictl ps -q)", synonyms: [crictl, stop the container]}
      - {text: {en: Remove its manifest from the node., zh-Hans: 删除节点上的清单文件。}, run: on node-1 rm /etc/kubernetes/manifests/<app>.yaml, right: true, synonyms: [remove the manifest, delete the file, delete the YAML, move the manifest, move the file, rm /etc/kubernetes/manifests]}
    explain:
      en: The file is the source of truth. While it exists, the kubelet restarts the container and recreates the mirror pod.
      zh-Hans: 静态 Pod 以清单文件为准。只要文件还在，kubelet 就会重启容器、重建镜像 Pod。

  - id: qos-limits-only
    step: qos
    vars: {cpu: [200m, 500m], memory: [128Mi, 256Mi]}
    world:
      nodes: 1
      age: 20
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {containers: [{name: app, image: "nginx:1.27", resources: {limits: {cpu: <cpu>, memory: <memory>}}}]}}
    form: word
    ask:
      en: A pod's only container has limits of <cpu> CPU and <memory> memory. Its requests are omitted, so they default to the limits. What is the pod's QoS class?
      zh-Hans: Pod 只有一个容器，CPU 资源限制为 <cpu>，内存资源限制为 <memory>。清单没写资源请求，因此默认等于资源限制。这个 Pod 的 QoS 等级是什么？
    answer: {output: "kubectl get pod app -o jsonpath={.status.qosClass}"}
    wrong: [Burstable, BestEffort]
    explain:
      en: After defaulting, requests equal limits for both CPU and memory, so the pod is Guaranteed.
      zh-Hans: 补上默认值后，CPU 和内存的资源请求都等于资源限制，所以是 Guaranteed。

  - id: qos-with-sidecar
    step: qos
    world:
      nodes: 1
      age: 20
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {containers: [{name: app, image: "nginx:1.27", resources: {limits: {cpu: 200m, memory: 128Mi}}}, {name: cache, image: "redis:7"}]}}
    form: word
    ask:
      en: In a pod's main container, requests equal limits for CPU and memory. Its sidecar has neither. What is the pod's QoS class?
      zh-Hans: 主容器的 CPU 和内存都设置了相等的资源请求和资源限制，sidecar 则什么都没设置。这个 Pod 的 QoS 等级是什么？
    answer: {output: "kubectl get pod app -o jsonpath={.status.qosClass}"}
    wrong: [Guaranteed, BestEffort]
    explain:
      en: The class belongs to the whole pod. Without pod-level resources, Guaranteed requires every container to qualify, so this pod is Burstable.
      zh-Hans: QoS 等级属于整个 Pod。没有 Pod 级资源时，所有容器都满足条件才是 Guaranteed，所以这个 Pod 是 Burstable。

  - id: oom-exit-code
    step: limits
    vars: {limit: [64, 100], used: [200, 300]}
    world:
      nodes: 1
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {restartPolicy: Never, containers: [{name: app, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, <used>M, --vm-hang, "1"], resources: {limits: {memory: <limit>Mi}}}]}}
    form: number
    ask:
      en: A container with a memory limit of <limit>Mi tries to use <used>Mi. What is its exit code?
      zh-Hans: 容器的内存资源限制是 <limit>Mi，程序却要使用 <used>Mi。容器的退出码是多少？
    answer: {output: "kubectl get pod app -o jsonpath={..terminated.exitCode}"}
    wrong: [{answer: 143, because: {en: That's SIGTERM. An OOM kill gives no warning., zh-Hans: 143 对应 SIGTERM，而 OOM Kill 不会事先通知。}}, 1]
    explain:
      en: The kernel sends SIGKILL, which is signal 9, and 128 plus 9 is 137. The reason is OOMKilled.
      zh-Hans: 内核发送 9 号信号 SIGKILL，128 加 9 等于 137，终止原因为 OOMKilled。

  - id: resize-keeps-qos
    step: resize
    world: {nodes: 1, age: 20, objects: [search.yaml], files: [search.yaml]}
    before: sed -i /limits/s/200m/500m/ search.yaml
    form: choice
    fails:
      - kubectl patch pod search --subresource resize --patch-file search.yaml
    ask:
      en: A Guaranteed pod has a CPU request and limit of 200m. You use the `resize` subresource to raise only the limit. What happens?
      zh-Hans: 一个 Guaranteed Pod 的 CPU 资源请求和资源限制都是 200m。你通过 `resize` 子资源只调高资源限制，结果会怎样？
    run: kubectl patch pod search --subresource resize --patch-file search.yaml
    choices:
      - text: {en: The API server rejects the change., zh-Hans: API 服务器拒绝这次修改。}
        when: [{object: pod/search, path: ".spec.containers[0].resources.limits.cpu", equals: 200m}]
        synonyms: [rejected, refused, error, request is rejected, 拒绝, 报错]
      - text: {en: The pod becomes Burstable., zh-Hans: Pod 变成 Burstable。}
        when: [{object: pod/search, path: .status.qosClass, equals: Burstable}]
        synonyms: [Burstable]
      - text: {en: The container restarts with the new limit., zh-Hans: 容器按新的资源限制重启。}
        when: [{object: pod/search, path: ".status.containerStatuses[0].restartCount", atLeast: 1}]
        synonyms: [restarts, 重启]
    explain:
      en: A resize can't change a pod's QoS class. Raise the request along with the limit, and by default the container keeps running.
      zh-Hans: 原地扩缩容不能改变 Pod 的 QoS 等级。同时调高资源请求和资源限制即可，默认不会重启容器。

  - id: allocatable-memory
    step: allocatable
    vars: {system: [1, 2], threshold: [1, 2], left: 7 - <system> - <threshold>, partial: 7 - <system>}
    world:
      nodes: 1
      age: 20
      lines:
        - "printf 'kubeReserved: {memory: 1Gi}\\nsystemReserved: {memory: <system>Gi}\\nevictionHard: {memory.available: <threshold>Gi}\\n' | on node-1 tee -a /var/lib/kubelet/config.yaml"
        - on node-1 systemctl restart kubelet
    form: number
    ask:
      en: A node has 8Gi of memory. kubeReserved is 1Gi, systemReserved is <system>Gi, and the hard eviction threshold is <threshold>Gi. How many Gi can pods request?
      zh-Hans: 节点有 8Gi 内存，kubeReserved 为 1Gi，systemReserved 为 <system>Gi，硬驱逐阈值为 <threshold>Gi。Pod 的资源请求合计最多是多少 Gi？
    answer: {output: "kubectl get node node-1 -o jsonpath={.status.allocatable.memory} | tr -d Gi"}
    wrong: [<partial>, 8]
    explain:
      en: Allocatable is capacity minus both reservations and the hard eviction threshold, which leaves <left>Gi.
      zh-Hans: 可分配资源等于总容量减去两项预留和硬驱逐阈值，还剩 <left>Gi。

  - id: first-to-be-evicted
    step: eviction
    source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#pod-selection-for-kubelet-eviction
    form: choice
    ask:
      en: A node is under memory pressure, and its pods all have the same priority. Which one does the kubelet evict first?
      zh-Hans: 节点内存不足，各 Pod 的优先级相同。kubelet 会先驱逐哪一个？
    choices:
      - text: {en: A Burstable pod that requests 1Gi and uses 3Gi, zh-Hans: Burstable，资源请求为 1Gi，实际使用 3Gi}
        right: true
        synonyms: [Burstable, over its request, exceeds its request, 超出请求]
      - text: {en: A BestEffort pod that uses 50Mi, zh-Hans: BestEffort，实际使用 50Mi}
        because: {en: "It's above its request of zero, but only by 50Mi.", zh-Hans: 这个 Pod 的资源请求为零，但只超出了 50Mi。}
        synonyms: [BestEffort, best effort]
      - text: {en: A Guaranteed pod that requests 4Gi and uses 3.5Gi, zh-Hans: Guaranteed，资源请求为 4Gi，实际使用 3.5Gi}
        because: {en: It's within its request., zh-Hans: 这个 Pod 没有超过资源请求。}
        synonyms: [Guaranteed]
    explain:
      en: At equal priority, the pod that exceeds its request by the most goes first, whatever its QoS class.
      zh-Hans: 优先级相同时，超出资源请求最多的 Pod 先被驱逐，与 QoS 等级无关。

  - id: time-after-prestop
    step: graceful
    source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#hook-handler-execution
    vars: {grace: [45, 60], hook: [10, 20], left: <grace> - <hook>}
    form: number
    ask:
      en: A pod's grace period is <grace> seconds, and its preStop hook takes <hook>. How many seconds does the application have between SIGTERM and SIGKILL?
      zh-Hans: Pod 的宽限期是 <grace> 秒，preStop 钩子耗时 <hook> 秒。从 SIGTERM 到 SIGKILL，应用有多少秒可用？
    answer: <left>
    wrong: [<grace>, <hook>]
    explain:
      en: The grace period starts before the hook runs, and SIGTERM is sent when the hook finishes.
      zh-Hans: 宽限期在钩子执行前就开始计时，钩子结束后才发送 SIGTERM。
