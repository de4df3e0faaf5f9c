# Follows one command from kubectl to a running container, then stops each component in turn.
# Sources are beside the steps. "components" is
# https://kubernetes.io/docs/concepts/overview/components/ and "nodes" is https://kubernetes.io/docs/concepts/architecture/nodes/.
format: 1
id: architecture
version: 5
title: {en: Cluster architecture, zh-Hans: 集群架构}
summary:
  en: Follow one command through the cluster, then stop each component to see what breaks.
  zh-Hans: 跟踪一条命令在集群中的全过程，再逐个停掉组件，看看哪里会出问题。
parts:
  - {title: {en: From a command to a pod, zh-Hans: 从命令到 Pod}, start: scene, minutes: 13}
  - {title: {en: Break the control plane, zh-Hans: 给控制平面制造故障}, start: kubectl, minutes: 11}
  - {title: {en: Kubelets and outages, zh-Hans: kubelet 与故障排查}, start: who-decides, minutes: 16}
scene: cluster
needs: [services]
primer:
  en: |
    Kubernetes runs containers on machines called *nodes*. You describe the *desired state* with kubectl, and *controllers* work to reach it.

    - A *pod* is one or more containers that run together on a node and share an IP address.
    - A *Deployment* creates a *ReplicaSet*, which keeps a set number of identical pods running.
    - A *Service* is a stable address for those pods. On each node, *kube-proxy* writes the rules that forward its traffic.
    - The *kubelet* is the agent that starts a node's pods.

    `kubectl get pods -o wide` lists the pods with their nodes, and `kubectl describe pod NAME` shows what happened to one.
  zh-Hans: |
    Kubernetes 在一组机器上运行容器，这些机器叫*节点*。你用 kubectl 描述*期望状态*，*控制器*负责实现。

    - *Pod* 是在同一节点上一起运行的一个或几个容器，共用一个 IP 地址。
    - *Deployment* 创建 *ReplicaSet*，后者维持指定数量的相同 Pod。
    - *Service* 是这些 Pod 的固定地址，转发规则由各节点上的 *kube-proxy* 写入。
    - *kubelet* 是节点上的代理程序，负责启动 Pod。

    `kubectl get pods -o wide` 列出 Pod 及其所在的节点，`kubectl describe pod 名称` 显示某个 Pod 的详情和事件。
world:
  nodes: 3
  age: 30
  files: [pair.yaml, direct.yaml, huge.yaml, web.yaml]

steps:
  # components.
  - id: scene
    kind: text
    stage: kubectl control-plane nodes component/kubelet
    picture: control-plane nodes component/kubelet
    mark: ["kube-apiserver"]
    claims:
      - {count: nodes, equals: 3}
      - {count: pods, equals: 0}

  # https://kubernetes.io/docs/concepts/security/controlling-access/; https://kubernetes.io/docs/concepts/architecture/controller/.
  # Defaults: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy.
  - id: journey
    kind: walk
    autostart: true
    scene: cluster
    picture: deploy/web
    needs:
      - {object: deployment/web, exists: false}
      - {not: [{output: map cluster, contains: ✗}]}
    run: kubectl create deployment web --image=nginx:1.25
    pauses:
      - id: stored
        event: {change: created, kind: deployment, name: web}
        claims:
          - {count: rs, equals: 0}
          - {count: pods, equals: 0}
        inspect: {command: kubectl get deployment web -o yaml | grep -A4 strategy, shows: RollingUpdate}
      - id: replicaset
        event: {change: created, kind: rs, name: web-*}
        claims:
          - {count: pods, equals: 0}
        predict:
          next: [{change: started, kind: pod}, {change: bound}, {change: created, kind: pod}]
      - id: pod
        event: {change: created, kind: pod, name: web-*}
        claims:
          - {count: pods, owner: none, equals: 0}
          - {lines: "kubectl get pods --field-selector spec.nodeName= -o name", equals: 1}
        predict:
          next: [{change: bound, by: kube-scheduler}, {change: bound, by: kubelet}, {change: bound, by: replicaset-controller}]
      - id: bound
        event: {change: bound, kind: pod, name: web-*}
        claims:
          - {lines: "kubectl get pods --field-selector spec.nodeName= -o name", equals: 0}
          - {lines: "kubectl get pods --field-selector status.phase=Running -o name", equals: 0}
        inspect: {command: kubectl get events, shows: Created pod}
      - id: running
        event: {change: started, kind: pod, name: web-*}
        scene: cluster
        picture: deploy/web addresses
    proves:
      - {lines: "kubectl get pods -l app=web --field-selector status.phase=Running -o name", equals: 1}

  # https://kubernetes.io/docs/concepts/overview/working-with-objects/#object-spec-and-status.
  - id: reconcile
    kind: task
    picture: deploy/web .status.readyReplicas
    points: 2
    needs:
      - {object: deployment/web, path: .spec.replicas, equals: 1}
      - {object: deployment/web, path: .status.readyReplicas, equals: 1}
      - {not: [{output: map cluster, contains: ✗}]}
    checks:
      - goal: {en: "The Deployment web asks for three replicas.", zh-Hans: "Deployment web 期望 3 个副本。"}
        when:
          - {object: deployment/web, path: .spec.replicas, equals: 3}
      - goal: {en: "All three are ready.", zh-Hans: "3 个副本全部就绪。"}
        when:
          - {object: deployment/web, path: .status.readyReplicas, equals: 3}
    hints:
      - id: by-hand
        prompt: true
        when: [{typed: "kubectl run *"}, {failed: false}]
      - id: replicaset
        prompt: true
        when:
          - any: [{typed: "kubectl scale*rs*"}, {typed: "kubectl scale*replicaset*"}]
          - {failed: false}
      - id: number
        prompt: true
        when:
          - any:
              - {object: deployment/web, path: .spec.replicas, equals: 2}
              - {object: deployment/web, path: .spec.replicas, atLeast: 4}
      - {id: scale, free: true}
    solution: kubectl scale deployment web --replicas=3
    others:
      - ["kubectl patch deployment web -p '{\"spec\":{\"replicas\":3}}'"]
      - [kubectl scale deploy/web --replicas 3]
    attempts:
      - {lines: "kubectl run web-2 --image=nginx:1.25", draws: by-hand}
      - {lines: kubectl scale rs -l app=web --replicas=3, draws: replicaset}
      - {lines: kubectl scale deployment web --replicas=2, draws: number}

  # components; https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/: the API server connects to
  # kubelets for logs, attach and port forwarding.
  - id: two-parts
    kind: question
    form: choice
    answer: {known: c}
    wrong: [a, b]

  # https://kubernetes.io/docs/concepts/workloads/pods/#pod-networking. A dual-stack pod has one address per IP family.
  - id: pod
    kind: predict
    picture: pod/pair containers addresses
    form: number
    needs:
      - {object: pod/pair, exists: false}
      - {not: [{output: map cluster, contains: ✗}]}
    experiment:
      - kubectl apply -f pair.yaml
      - kubectl get pod pair -o jsonpath='{.status.podIPs}{"\n"}'
      - kubectl exec pair -c sidecar -- wget -qO- localhost | grep works
    answer:
      count: kubectl get pod pair -o jsonpath='{range .status.podIPs[*]}{.ip}{"\n"}{end}'
    wrong: [2, 0]
    proves:
      - {output: "kubectl get pod pair -o jsonpath={.status.containerStatuses[*].ready}", equals: true true}
      - {output: kubectl exec pair -c sidecar -- wget -qO- localhost, contains: It works}

  # https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes.
  - id: list-watch
    kind: task
    stage: kubectl
    picture: pod/brief etcd//registry/pods/default/brief
    points: 1
    world: fresh
    before:
      - kubectl apply -f web.yaml
      - kubectl run brief --image=busybox:1.36 --restart=Never -- sleep 20
    claims:
      - {object: pod/brief, path: .status.phase, equals: Running}
    checks:
      - goal: {en: You have watched the pods until brief exited., zh-Hans: 已监听 Pod，直到 brief 退出。}
        when:
          - any: [{typed: "k* get *po* -w*"}, {typed: "k* get *po* --watch*"}, {typed: "k* get -w* po*"}, {typed: "k* get --watch* po*"}]
          - {failed: false}
          - {object: pod/brief, path: .status.phase, equals: Succeeded}
    hints:
      - id: polling
        prompt: true
        when: [{typed: "watch *"}]
      - id: missed
        prompt: true
        when: [{object: pod/brief, path: .status.phase, equals: Succeeded}]
      - id: list-only
        prompt: true
        when: [{typed: "k* get po*"}, {failed: false}]
      - {id: flag, free: true}
    solution: kubectl get pods --watch
    others:
      - [kubectl get po -w]
      - [kubectl get pods, kubectl get -w pod brief]
      - [sleep 30, undo, kubectl get pod/brief --watch -o wide]
    attempts:
      - {lines: kubectl get pods, draws: list-only}
      - {lines: watch kubectl get pods, draws: polling}
      - {lines: sleep 30, draws: missed}

  # https://kubernetes.io/docs/reference/kubectl/; https://kubernetes.io/docs/concepts/architecture/#kube-apiserver: it scales
  # horizontally.
  - id: kubectl
    kind: predict
    stage: kubectl control-plane nodes component/kubelet
    result: commands/kubectl* component/kube-apiserver traffic
    fails:
      - kubectl get pods
    form: choice
    world: fresh
    mark: [was refused, 200 OK]
    before:
      - kubectl apply -f web.yaml
      - kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80
    experiment:
      - stop kube-apiserver
      - kubectl get pods
      - on node-1 curl -sI 10.96.0.80 | head -1
    answer:
      choices:
        - id: a
          when: [{not: [{output: on node-1 curl -sI -m 2 10.96.0.80, contains: 200 OK}]}]
        - id: b
          when:
            - {output: kubectl get pods, contains: was refused}
            - {output: on node-1 curl -sI -m 2 10.96.0.80, contains: 200 OK}
        - id: c
          when: [{output: kubectl get pods, contains: Running}]
    wrong: [a, c]

  # https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy: the kubelet restarts containers on its node.
  - id: api-server
    kind: predict
    result: component/kube-apiserver component/kubelet@node-1 commands/*crictl*
    form: choice
    mark: [Running]
    needs:
      - {output: kubectl get pods, contains: was refused}
      - {output: on node-1 systemctl is-active kubelet, equals: active}
      - {lines: on node-1 crictl ps -q, equals: 1}
      - {count: pods, selector: app=web, equals: 3}
    experiment:
      - on node-1 pkill nginx
      - on node-1 crictl ps | cut -c41-115
    answer:
      choices:
        - id: a
          when: [{lines: on node-1 crictl ps -q, equals: 1}]
        - id: b
          when: [{lines: on node-1 crictl ps -q, equals: 0}]
        - id: c
          when: [{count: pods, selector: app=web, atLeast: 4}]
    wrong: [b, c]

  # Measured on a real 1.32 control plane: with its only etcd member down, `get pods` times out after 60 seconds. With kubeadm,
  # the API server's liveness probe fails too: https://kubernetes.io/docs/reference/using-api/health-checks/.
  # Quorum: https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance.
  - id: etcd
    kind: task
    fails:
      - kubectl get pods
    picture: deploy/web
    diagnosis: true
    points: 2
    world: fresh
    before: [kubectl apply -f web.yaml, stop etcd]
    claims:
      - {output: kubectl get pods, contains: in the time allotted}
    checks:
      - goal: {en: "The cluster can serve kubectl's requests again.", zh-Hans: "集群又能处理 kubectl 的请求了。"}
        when:
          - any: [{output: kubectl get --raw /readyz, equals: ok}]
    hints:
      - id: not-refused
        prompt: true
        when: [{typed: "start *apiserver*"}]
      - id: not-in-path
        prompt: true
        when:
          - any: [{typed: "start *scheduler*"}, {typed: "start *controller-manager*"}, {typed: "start kubelet*"}]
      - id: storage
    solution: start etcd
    others:
      - [kubectl get pods, start etcd]
    attempts:
      - {lines: start kube-apiserver, draws: not-refused}
      - {lines: start kube-controller-manager, draws: not-in-path}
      - {lines: start kubelet@node-1, draws: not-in-path}
    proves:
      - {output: etcdctl get /registry/deployments --prefix --keys-only, equals: /registry/deployments/default/web}

  # components, kube-controller-manager.
  - id: controllers
    kind: predict
    picture: component/kube-controller-manager deploy/web
    result: component/kube-controller-manager deploy/web .status.readyReplicas
    form: number
    world: fresh
    mark: [3/3]
    before: [kubectl apply -f web.yaml]
    claims:
      - {count: pods, selector: app=web, equals: 3}
    experiment:
      - stop kube-controller-manager
      - kubectl delete pod --field-selector spec.nodeName=node-1
      - kubectl get pods
      - kubectl get deployment web
    answer: {output: "kubectl get deployment web -o jsonpath={.status.readyReplicas}"}
    wrong: [2, 0]
    proves:
      - {count: pods, selector: app=web, equals: 2}

  # Level-based logic: https://github.com/kubernetes/design-proposals-archive/blob/main/architecture/principles.md#control-logic.
  # https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/: --leader-elect-lease-duration, 15s.
  - id: late
    kind: walk
    autostart: true
    picture: component/kube-controller-manager deploy/web deploy/late
    needs:
      - {count: pods, selector: app=web, equals: 2}
      - {object: deployment/web, path: .spec.replicas, equals: 3}
      - {count: rs, selector: app=late, equals: 0}
      - {output: kubectl get componentstatuses scheduler, contains: Healthy}
    before: kubectl create deployment late --image=httpd:2.4
    run: start kube-controller-manager
    then: sleep 30
    pauses:
      - id: leader
        event: {change: leader, by: kube-controller-manager}
        claims: [{count: pods, equals: 2}]
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{count: pods, selector: app=late, equals: 1}, {count: pods, selector: app=web, equals: 3}]}
              - {id: b, when: [{count: pods, selector: app=late, equals: 0}, {count: pods, selector: app=web, equals: 3}]}
              - {id: c, when: [{count: pods, equals: 2}]}
      - id: caught-up
        event: {change: created, kind: pod, name: late-*}
    proves:
      - {count: pods, selector: app=web, equals: 3}
      - {count: pods, selector: app=late, equals: 1}

  # https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/: filtering, scoring and binding.
  - id: scheduler
    kind: task
    picture: component/kube-scheduler nodes plain
    points: 2
    world: fresh
    mark: [<none>]
    before: [kubectl apply -f web.yaml]
    claims:
      - {count: pods, selector: app=web, equals: 3}
    checks:
      - goal: {en: "web asks for five replicas.", zh-Hans: "web 期望 5 个副本。"}
        when:
          - {object: deployment/web, path: .spec.replicas, equals: 5}
      - goal: {en: "Two of its pods have no node.", zh-Hans: "其中 2 个 Pod 没有节点。"}
        when:
          - {lines: "kubectl get pods -l app=web --field-selector spec.nodeName= -o name", equals: 2}
      - goal: {en: "No pod is marked as unschedulable.", zh-Hans: "没有 Pod 被标记为无法调度。"}
        when:
          - not: [&refused {objects: pods, selector: app=web, matches: [{status: {conditions: [{type: PodScheduled, status: "False"}]}}]}]
    hints:
      - id: too-late
        prompt: true
        when: [{lines: "kubectl get pods -l app=web --field-selector spec.nodeName!= -o name", atLeast: 4}]
      - {id: refused, prompt: true, when: [*refused]}
      - id: no-pods
        prompt: true
        when:
          - any: [{typed: "stop *controller-manager*"}, {typed: "stop *apiserver*"}, {typed: "stop etcd*"}]
      - id: not-kubelet
        prompt: true
        when: [{typed: "stop kubelet*"}]
      - {id: forms, free: true}
      - id: order
    solution: [stop kube-scheduler, kubectl scale deployment web --replicas=5]
    others:
      - [kubectl scale deployment web --replicas=5, kubectl scale deployment web --replicas=3, stop kube-scheduler, kubectl scale deployment web --replicas=5]
    attempts:
      - {lines: [kubectl cordon -l kubernetes.io/os, kubectl scale deployment web --replicas=5], draws: refused}
      - {lines: [kubectl scale deployment web --replicas=5, stop kube-scheduler], draws: too-late}
      - {lines: [stop kube-controller-manager, kubectl scale deployment web --replicas=5], draws: no-pods}
      - {lines: stop kubelet@node-1, draws: not-kubelet}
    proves:
      - {lines: "kubectl get pods --field-selector status.phase=Running -o name", equals: 3}
      - {output: "kubectl get events --field-selector reason=FailedScheduling", contains: No resources found}

  # https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename: the scheduler ignores the pod, and it fails
  # with OutOfcpu or OutOfmemory if the node lacks the resources.
  - id: who-decides
    kind: predict
    stage: kubectl control-plane nodes component/kubelet
    picture: component/kube-scheduler nodes plain
    form: choice
    mark: [Running]
    needs:
      - {lines: "kubectl get pods --field-selector spec.nodeName= -o name", equals: 2}
      - {output: on node-2 systemctl is-active kubelet, equals: active}
      - {object: pod/direct, exists: false}
      - {object: pod/huge, exists: false}
    experiment:
      - kubectl apply -f direct.yaml -f huge.yaml
      - kubectl get pods direct huge
    answer:
      choices:
        - id: a
          when: [{object: pod/direct, path: .status.phase, equals: Pending}]
        - id: b
          when: [{object: pod/direct, path: .status.phase, equals: Running}]
        - id: c
          when: [{object: pod/direct, exists: false}]
    wrong: [a, c]
    proves:
      - {object: pod/huge, path: .status.reason, equals: OutOfcpu}

  # nodes, "Node heartbeats": the Lease is renewed every 10 seconds. --node-monitor-grace-period is 50s since 1.32:
  # https://github.com/kubernetes/kubernetes/pull/126287.
  - id: kubelet
    kind: task
    picture: component/kubelet@node-2 nodes
    points: 2
    world: fresh
    mark: [NotReady]
    before: [kubectl apply -f web.yaml]
    checks:
      - goal: {en: "The kubelet on node-2 is stopped.", zh-Hans: "node-2 的 kubelet 已停止。"}
        when:
          - {output: on node-2 systemctl is-active kubelet, equals: inactive}
      - goal: {en: "node-2 shows as NotReady.", zh-Hans: "node-2 显示为 NotReady。"}
        when:
          - {output: kubectl get node node-2 --no-headers, contains: NotReady}
    hints:
      - id: other-node
        prompt: true
        when:
          - any:
              - {output: on node-1 systemctl is-active kubelet, equals: inactive}
              - {output: on node-3 systemctl is-active kubelet, equals: inactive}
      - id: cordoned
        prompt: true
        when: [{object: node/node-2, path: .spec.unschedulable, equals: true}]
      - id: still-running
        prompt: true
        when: [{typed: "sleep *"}, {output: on node-2 systemctl is-active kubelet, equals: active}]
      - id: too-soon
        when: [{output: on node-2 systemctl is-active kubelet, equals: inactive}]
      - {id: time, free: true}
      - id: stop-and-wait
    solution: [on node-2 systemctl stop kubelet, sleep 60]
    others:
      - [stop kubelet@node-2, sleep 30, sleep 30]
      - [ssh node-2, sudo systemctl stop kubelet, sleep 120]
    attempts:
      - {lines: on node-1 systemctl stop kubelet, draws: other-node}
      - {lines: kubectl cordon node-2, draws: cordoned}
      - {lines: sleep 20, draws: still-running}
      - {lines: [on node-2 systemctl stop kubelet, sleep 20], draws: too-soon}
    proves:
      - {lines: on node-2 crictl ps -q, equals: 1}

  # https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions: 300 seconds by default.
  - id: silence
    kind: walk
    autostart: true
    picture: component/kubelet@node-2 nodes
    needs:
      - {output: kubectl get node node-2 --no-headers, contains: NotReady}
      - {output: on node-2 systemctl is-active kubelet, equals: inactive}
      - {lines: "kubectl get pods -l app=web -o name", equals: 3}
      - {count: pods, selector: app=web, equals: 3}
    run: sleep 330
    then: on node-2 systemctl start kubelet
    pauses:
      - id: told-to-go
        event: {change: evicted, kind: pod, name: web-*}
        predict:
          next: [{change: deleted, kind: pod}, {change: created, kind: pod}]
      - id: replaced
        event: {change: ready, kind: pod, name: web-*}
        claims: [{lines: on node-2 crictl ps -q, equals: 1}]
        inspect: {command: on node-2 crictl ps, shows: ATTEMPT}
      - id: back
        event: {change: ready, kind: node, name: node-2}
        predict:
          next: [{change: deleted, kind: pod}, {change: terminating, kind: pod}, {change: ready, kind: pod}]
      - id: confirmed
        event: {change: deleted, kind: pod, name: web-*}
    proves:
      - {lines: "kubectl get pods -l app=web --field-selector status.phase=Running,spec.nodeName!=node-2 -o name", equals: 3}
      - {lines: on node-2 crictl ps -q, equals: 0}

  # https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/: deleting the mirror pod does not stop the static pod.
  - id: static
    kind: predict
    stage: kubectl nodes component/kubelet kube-system:pod/*-control-plane
    picture: kube-system:pod/*-control-plane
    result: commands/*delete* kube-system:pod/kube-scheduler-* pod/new
    form: choice
    world: kubeadm
    mark: [Running]
    experiment:
      - kubectl delete pod -n kube-system kube-scheduler-control-plane
      - kubectl run new --image=nginx:1.25
      - kubectl get pod new
    answer:
      choices:
        - id: a
          when: [{object: pod/new, path: .status.phase, equals: Running}]
        - id: b
          when: [{object: pod/new, path: .status.phase, equals: Pending}]
    wrong: [b]

  # The same page, "Dynamic addition and removal of static pods".
  - id: repair
    kind: task
    stage: kubectl nodes component/kubelet
    picture: deploy/web
    diagnosis: true
    world: kubeadm
    mark: [Pending]
    before:
      - kubectl create deployment web --image=nginx:1.25 --replicas=3
      - sleep 10
      - on control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
      - sleep 25
      - kubectl scale deployment web --replicas=5
    checks:
      - goal: {en: "All five of web's pods are ready.", zh-Hans: "web 的 5 个 Pod 全部就绪。"}
        when:
          - {object: deployment/web, path: .spec.replicas, equals: 5}
          - {object: deployment/web, path: .status.readyReplicas, equals: 5}
      - goal: {en: "The cause is fixed the way it would be on a real kubeadm cluster.", zh-Hans: "已按真实 kubeadm 集群的做法消除故障原因。"}
        when:
          - any: [{object: "kube-system:pod/kube-scheduler-control-plane"}]
    hints:
      - id: deleted
        prompt: true
        when: [{typed: "kubectl delete po*"}]
      - id: fewer
        prompt: true
        when: [{object: deployment/web, path: .spec.replicas, atMost: 4}]
      - id: shortcut
        prompt: true
        when: [{typed: "start *scheduler*"}]
      - id: other-part
        prompt: true
        when:
          - any: [{typed: "start *controller-manager"}, {typed: "start etcd"}, {typed: "start *apiserver"}, {typed: "start kubelet*"}]
      - id: no-node
      - id: ask-them
    solution: on control-plane mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
    others:
      - [ssh control-plane, sudo cp /root/kube-scheduler.yaml /etc/kubernetes/manifests/]
      - [start kube-scheduler, on control-plane cp /root/kube-scheduler.yaml /etc/kubernetes/manifests]
    attempts:
      - {lines: kubectl delete pods -l app=web --field-selector status.phase=Pending, draws: deleted}
      - {lines: kubectl scale deployment web --replicas=3, draws: fewer}
      - {lines: start kube-controller-manager, draws: other-part}
      - {lines: start kube-scheduler, draws: shortcut}

  # components, kube-controller-manager: it runs the node and EndpointSlice controllers. The steps kubectl, api-server and
  # controllers show each part of the answer.
  - id: interview
    kind: question
    form: choice
    world: fresh
    before:
      - kubectl apply -f web.yaml
      - kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80
      - stop kube-scheduler
      - stop kube-controller-manager
      - stop kube-apiserver
      - stop etcd
    answer: {known: b}
    wrong: [a, c]

  # https://kubernetes.io/docs/concepts/architecture/leases/.
  - id: second-repair
    kind: task
    stage: kubectl control-plane nodes component/kubelet
    picture: deploy/web images
    diagnosis: true
    points: 6
    world: fresh
    before:
      - kubectl apply -f web.yaml
      - hang kube-controller-manager
      - stop kubelet@node-3
      - kubectl set image deployment web web=nginx:1.27
      - sleep 120
    claims:
      - {output: kubectl get node node-3 --no-headers, contains: " Ready "}
    checks:
      - goal: {en: "web has three ready nginx:1.27 pods and no old ones.", zh-Hans: "web 有 3 个就绪的 nginx:1.27 Pod，没有旧 Pod。"}
        when:
          - {object: deployment/web, path: .status.updatedReplicas, equals: 3}
          - {output: "kubectl get pods -l app=web -o jsonpath={.items[*].spec.containers[0].image}", equals: "nginx:1.27 nginx:1.27 nginx:1.27"}
          - {object: deployment/web, path: .status.readyReplicas, equals: 3}
      - goal: {en: "Both failed components are working again.", zh-Hans: "两个故障组件都已恢复。"}
        when:
          - {count: rs, atLeast: 2}
          - {output: on node-3 systemctl is-active kubelet, equals: active}
    hints:
      - id: again
        prompt: true
        when: [{typed: "kubectl rollout restart*"}]
      - id: deleted-pods
        prompt: true
        when: [{typed: "kubectl delete po*"}]
      - id: wrong-part
        prompt: true
        when:
          - any: [{typed: "start *scheduler"}, {typed: "start etcd"}, {typed: "start *apiserver"}]
      - id: one-more
        when:
          - {count: rs, atLeast: 2}
          - {output: on node-3 systemctl is-active kubelet, equals: inactive}
      - id: wait
        when: [{count: rs, atLeast: 2}]
      - id: who-would-act
      - id: lease
    solution: [start kubelet@node-3, start kube-controller-manager]
    others:
      - [start kube-controller-manager, sleep 70, on node-3 systemctl restart kubelet, sleep 30]
      - [on node-3 systemctl start kubelet, crash kube-controller-manager, sleep 40]
    attempts:
      - {lines: kubectl rollout restart deployment web, draws: again}
      - {lines: kubectl delete pods -l app=web --wait=false, draws: deleted-pods}
      - {lines: start kube-scheduler, draws: wrong-part}
      - {lines: [start kube-controller-manager, sleep 30], draws: one-more}

  - id: summary
    kind: text
