format: 1
lesson: workloads

questions:
  - id: replicasets-of-a-deployment
    step: rolling-update
    study: {step: rollback}
    vars: {app: [shop, cart, blog], copies: [2, 4]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.25 --replicas=<copies>"]}
    form: number
    ask:
      en: |
        The Deployment <app> runs <copies> replicas of nginx:1.25. You roll out nginx:1.26, and then nginx:1.27.

        ? How many ReplicaSets does it have afterward?
      zh-Hans: |
        Deployment <app> 有 <copies> 个 nginx:1.25 的副本。你先发布 nginx:1.26，再发布 nginx:1.27。

        ? 之后它有几个 ReplicaSet？
    run: ["kubectl set image deployment/<app> nginx=nginx:1.26", "kubectl set image deployment/<app> nginx=nginx:1.27"]
    answer: {count: kubectl get rs -o name}
    wrong:
      - answer: 1
        because: {en: "Old ReplicaSets are scaled to zero, not deleted.", zh-Hans: 旧的 ReplicaSet 只是缩到 0，并没有删除。}
      - <copies>
    explain:
      en: |
        Each version of the pod template has its own ReplicaSet. The old ones are kept for rollbacks, up to `revisionHistoryLimit`, which defaults to 10.

        ```console
        $ kubectl get rs
        ```
      zh-Hans: |
        Pod 模板的每个修订版本各有一个 ReplicaSet。旧的留着供回滚使用，保留几个由 `revisionHistoryLimit` 决定，默认是 10。

        ```console
        $ kubectl get rs
        ```

  - id: undo-goes-one-back
    step: rollback
    vars: {app: [shop, cart, blog]}
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.25
        - kubectl set image deployment/<app> nginx=nginx:1.26
        - kubectl set image deployment/<app> nginx=nginx:1.27
    form: choice
    ask:
      en: |
        The Deployment <app> ran nginx 1.25, then 1.26, and now runs 1.27. You run `kubectl rollout undo deployment/<app>` twice.

        ? Which version does it end up running?
      zh-Hans: |
        Deployment <app> 先后运行过 nginx 1.25、1.26，现在是 1.27。你连续执行两次 `kubectl rollout undo deployment/<app>`。

        ? 最后运行的是哪个版本？
    run: [kubectl rollout undo deployment/<app>, kubectl rollout undo deployment/<app>]
    choices:
      - text: "1.25"
        when: [{object: deploy/<app>, path: ".spec.template.spec.containers[0].image", equals: "nginx:1.25"}]
        because: {en: "After the first rollback, the previous revision is the one with 1.27.", zh-Hans: 第一次回滚之后，“上一个修订版本”就成了 1.27。}
        synonyms: [oldest, 最早, 最老]
      - {text: "1.26", when: [{object: deploy/<app>, path: ".spec.template.spec.containers[0].image", equals: "nginx:1.26"}]}
      - {text: "1.27", right: true, when: [{object: deploy/<app>, path: ".spec.template.spec.containers[0].image", equals: "nginx:1.27"}], synonyms: [newest, latest, 最新]}
    explain:
      en: A rollback makes an old template the newest revision, so the second rollback undoes the first. To go further back, use `--to-revision`.
      zh-Hans: 回滚会把旧模板变成最新的修订版本，所以第二次回滚撤销的是第一次。想回到更早的修订版本，要用 `--to-revision`。

  - id: broken-update
    step: bad-release
    vars: {app: [shop, cart, blog], copies: [4, 8]}
    world: {nodes: 3, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]}
    form: number
    ask:
      en: |
        The Deployment <app> has <copies> ready pods, and both `maxSurge` and `maxUnavailable` are 25%. You set its image to nginx:1.99, which doesn't exist.

        ? How many pods stay ready?
      zh-Hans: |
        Deployment <app> 有 <copies> 个就绪的 Pod，`maxSurge` 和 `maxUnavailable` 都是 25%。你把镜像改成了不存在的 nginx:1.99。

        ? 之后还有几个 Pod 就绪？
    run: ["kubectl set image deployment/<app> nginx=nginx:1.99", kubectl get pods]
    answer: {output: "kubectl get deployment <app> -o jsonpath={.status.readyReplicas}"}
    wrong:
      - 0
      - answer: <copies>
        because: {en: "`maxUnavailable` lets a quarter of the old pods go right away.", zh-Hans: "`maxUnavailable` 允许立即下线四分之一的旧 Pod。"}
    explain:
      en: No new pod becomes ready, so the rollout stalls with three quarters of the old pods still serving. It stays that way until you fix it or roll back.
      zh-Hans: 新 Pod 一直不就绪，发布就卡住了，四分之三的旧 Pod 继续提供服务，直到你修复或回滚。

  - id: deleted-pod-returns
    step: phases
    vars: {app: [shop, cart, blog], copies: [2, 3, 4], more: <copies> + 1}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>", "kubectl run solo --image=nginx:1.27"]}
    form: number
    ask:
      en: |
        The Deployment <app> has <copies> pods. Another pod, solo, was created with `kubectl run`. You run `kubectl delete pods --all`.

        ? How many pods are there a minute later?
      zh-Hans: |
        Deployment <app> 有 <copies> 个 Pod，另外还有一个用 `kubectl run` 创建的 Pod，名叫 solo。你执行了 `kubectl delete pods --all`。

        ? 一分钟后有几个 Pod？
    run: kubectl delete pods --all
    answer: {count: kubectl get pods -o name}
    wrong: [0, <more>]
    explain:
      en: The ReplicaSet replaces the Deployment's pods. No controller owns solo, and a restart policy only restarts containers, so that pod is gone for good.
      zh-Hans: ReplicaSet 会补齐 Deployment 的 Pod。solo 不归任何控制器管理，而重启策略只负责重启容器，所以 solo 不会再回来。

  - id: last-of-a-statefulset
    step: scale-down
    vars: {app: [db, queue, store], copies: [3, 4, 5], last: <copies> - 1}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {clusterIP: None, selector: {app: <app>}, ports: [{port: 80}]}}
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: <app>}
          spec:
            replicas: <copies>
            serviceName: <app>
            selector: {matchLabels: {app: <app>}}
            template:
              metadata: {labels: {app: <app>}}
              spec: {containers: [{name: web, image: "nginx:1.27"}]}
    form: choice
    ask:
      en: The StatefulSet <app> has <copies> pods, and you scale it down by one. Which pod is deleted?
      zh-Hans: StatefulSet <app> 有 <copies> 个 Pod，现在缩容一个。哪个 Pod 会被删除？
    run: kubectl scale statefulset <app> --replicas=<last>
    choices:
      - {text: <app>-0, when: [{object: pod/<app>-0, exists: false}], synonyms: [lowest, smallest, 序号最小, 编号最小, the first one]}
      - {text: <app>-1, when: [{object: pod/<app>-1, exists: false}]}
      - {text: <app>-<last>, right: true, when: [{object: pod/<app>-<last>, exists: false}], synonyms: [highest, highest ordinal, largest, newest, 最大, 序号最大, 编号最大, the last one]}
      - {text: {en: It could be any of them., zh-Hans: 哪个都有可能。}, synonyms: [random, any, 随机]}
    explain:
      en: A StatefulSet numbers its pods from 0 and removes the highest number first. By default, that pod's PVC is kept.
      zh-Hans: StatefulSet 从 0 开始编号，缩容时先删除序号最大的 Pod。默认情况下，它的 PVC 会保留。

  - id: pods-of-a-job
    step: job
    vars: {job: [import, backup, report], done: [4, 5, 6], at: [2, 3]}
    world: {nodes: 2, age: 30, files: [{path: job.yaml, text: "apiVersion: batch/v1\nkind: Job\nmetadata: {name: <job>}\nspec: {completions: <done>, parallelism: <at>, template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'busybox:1.36', command: [sleep, '3']}]}}}\n"}]}
    form: number
    ask:
      en: |
        A Job has `completions: <done>` and `parallelism: <at>`. Every pod succeeds.

        ? How many pods does the Job create in total?
      zh-Hans: |
        某个 Job 设置了 `completions: <done>` 和 `parallelism: <at>`，每个 Pod 都能成功结束。

        ? 这个 Job 一共会创建几个 Pod？
    run: [kubectl apply -f job.yaml, "kubectl wait --for=condition=complete job/<job> --timeout=60s"]
    answer: {count: "kubectl get pods -l job-name=<job> -o name"}
    wrong: [<at>, 1]
    explain:
      en: It needs <done> successful pods, and runs up to <at> at a time. They're kept so that you can read their logs. Set `ttlSecondsAfterFinished` to clean up automatically.
      zh-Hans: 需要 <done> 个 Pod 成功，同时最多运行 <at> 个。结束的 Pod 会保留下来供查看日志，设置 `ttlSecondsAfterFinished` 可以自动清理。

  - id: daemonset-and-taint
    step: daemonset
    study: {lesson: scheduler, step: taint}
    vars: {app: [agent, exporter, collector], nodes: [3, 4, 5]}
    world: {nodes: <nodes>, age: 30, lines: ["kubectl taint node node-1 team=web:NoSchedule"], files: [{path: ds.yaml, text: "apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: <app>}\nspec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: 'nginx:1.27'}]}}}\n"}]}
    form: number
    ask:
      en: |
        A cluster has <nodes> nodes. One has the taint `team=web:NoSchedule`, which keeps away new pods that don't tolerate it. You create a DaemonSet with no tolerations.

        ? How many pods does it run?
      zh-Hans: |
        集群有 <nodes> 个节点，其中一个带有污点 `team=web:NoSchedule`，不能容忍这个污点的 Pod 不会调度上去。你创建了一个没有配置容忍度的 DaemonSet。

        ? 它会运行几个 Pod？
    run: kubectl apply -f ds.yaml
    answer: {count: "kubectl get pods --field-selector status.phase=Running -o name"}
    wrong:
      - answer: <nodes>
        because:
          en: DaemonSet pods automatically tolerate some built-in taints, such as disk pressure, but not yours.
          zh-Hans: DaemonSet 的 Pod 会自动容忍磁盘压力等部分内置污点，但不包括你自己加的污点。
      - 1
    explain:
      en: A DaemonSet runs one pod on each eligible node, and the tainted node isn't eligible. That's why log and monitoring agents often tolerate all taints.
      zh-Hans: DaemonSet 在每个符合条件的节点上运行一个 Pod，带污点的节点不符合条件。所以日志和监控 agent 常常配置为容忍所有污点。

  - id: exit-with-an-error
    step: phases
    vars: {pod: [once, task, batch], code: [1, 2, 3]}
    world: {nodes: 1, age: 30}
    form: choice
    ask:
      en: |
        ```
        kubectl run <pod> --image=busybox:1.36 --restart=Never -- sh -c 'exit <code>'
        ```

        ? Which STATUS does `kubectl get pods` show 30 seconds later?
      zh-Hans: |
        ```
        kubectl run <pod> --image=busybox:1.36 --restart=Never -- sh -c 'exit <code>'
        ```

        ? 30 秒后，`kubectl get pods` 显示的 STATUS 是什么？
    run: ["kubectl run <pod> --image=busybox:1.36 --restart=Never -- sh -c 'exit <code>'", sleep 30, kubectl get pods]
    choices:
      - {text: CrashLoopBackOff, when: [{output: kubectl get pod <pod>, contains: CrashLoopBackOff}], because: {en: That takes a restart policy of Always or OnFailure., zh-Hans: 重启策略是 Always 或 OnFailure 时才会这样。}, synonyms: [crash loop, keeps restarting]}
      - {text: Completed, when: [{output: kubectl get pod <pod>, contains: Completed}], synonyms: [succeeded, 完成]}
      - {text: Error, right: true, when: [{output: kubectl get pod <pod>, contains: Error}], synonyms: [failed]}
      - {text: Running, when: [{output: kubectl get pod <pod>, contains: Running}], synonyms: [running]}
    explain:
      en: The kubelet doesn't restart the container. It exited with code <code>, so the phase is Failed, and STATUS shows Error. Completed would mean exit code 0.
      zh-Hans: kubelet 不会重启这个容器。退出码是 <code>，所以阶段是 Failed，STATUS 显示 Error。退出码为 0 才会显示 Completed。

  - id: grace-period
    step: rolling-update
    study: {lesson: architecture, step: silence}
    vars: {app: [shop, cart, blog], copies: [2, 3]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>", "kubectl expose deployment <app> --port=80"]}
    form: order
    ask:
      en: You delete one of the pods in the Deployment <app>, and it takes a while to shut down. Put these events in order.
      zh-Hans: 你删除了 Deployment <app> 的一个 Pod，它需要一点时间才能退出。请给下面的事件排序。
    run: kubectl delete $(kubectl get pods -o name | head -n 1)
    items:
      - text: {en: The API server marks the pod for deletion., zh-Hans: API 服务器把 Pod 标记为待删除。}
        event: {does: changes, kind: pod, path: .metadata.deletionTimestamp}
        synonyms: [terminating, deletionTimestamp, mark the old one]
      - text: {en: The ReplicaSet controller creates a replacement., zh-Hans: ReplicaSet 控制器创建新的 Pod。}
        event: {does: creates, kind: pod}
        synonyms: [new pod]
      - text: {en: The old pod disappears from the API., zh-Hans: 旧 Pod 从 API 中消失。}
        event: {does: deletes, kind: pod}
        synonyms: [gone, removed]
    explain:
      en: Deletion starts by setting `deletionTimestamp`. The containers then have a grace period, 30 seconds by default, to exit. The ReplicaSet doesn't count a terminating pod, so it replaces it right away.
      zh-Hans: 删除的第一步是设置 `deletionTimestamp`，随后容器有一段宽限期用来退出，默认 30 秒。ReplicaSet 不把正在终止的 Pod 计入副本数，所以会立即补一个新的。

  - id: three-of-a-kind
    step: daemonset
    study: {step: summary}
    source: https://kubernetes.io/docs/concepts/workloads/controllers/
    form: match
    ask: {en: Match each workload with the right resource., zh-Hans: 为每种工作负载选择合适的资源类型。}
    pairs:
      - left: {en: a stateless web server, zh-Hans: 无状态的 Web 服务}
        right: Deployment
      - left: {en: a database whose members each have their own data, zh-Hans: 每个成员各有一份数据的数据库}
        right: StatefulSet
      - left: {en: a log collector on every node, zh-Hans: 每个节点都要运行的日志采集程序}
        right: DaemonSet
      - left: {en: a one-time data migration, zh-Hans: 一次性的数据迁移}
        right: Job
    explain:
      en: "All four create pods from a template. They differ in the desired state: a number of replicas, a set of identities, one pod per node, or a number of completions."
      zh-Hans: 四种资源都按模板创建 Pod，区别在于期望状态：分别是固定的副本数、一组固定的身份、每个节点一个，以及成功完成的次数。

  - id: scale-and-update
    step: rolling-update
    vars: {app: [shop, cart, blog], copies: [3, 4, 5]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.26"]}
    ask:
      en: Scale the Deployment <app> to <copies> ready pods, and update them all to nginx:1.27.
      zh-Hans: 把 Deployment <app> 扩容到 <copies> 个就绪的 Pod，并全部更新为 nginx:1.27。
    marks:
      - words: {en: "<copies> pods are ready", zh-Hans: "有 <copies> 个就绪的 Pod"}
        lesson: docker-and-kubernetes
        step: what-it-does
        when: [{object: deploy/<app>, path: .status.readyReplicas, equals: <copies>}]
      - words: {en: The rollout of nginx:1.27 is complete, zh-Hans: 已全部更新为 nginx:1.27}
        when:
          - {object: deploy/<app>, path: ".spec.template.spec.containers[0].image", equals: "nginx:1.27"}
          - {lines: "kubectl get pods -l app=<app> -o jsonpath='{range .items[*]}{.spec.containers[0].image}{\"\\n\"}{end}' | grep -v 1.27", equals: 0}
          - {output: "kubectl rollout status deployment/<app> --timeout=1s", contains: successfully}
    solution: ["kubectl set image deployment/<app> nginx=nginx:1.27", kubectl scale deployment <app> --replicas=<copies>]
    attempts:
      - {lines: kubectl scale deployment <app> --replicas=<copies>, earns: 50}
      - {lines: "kubectl set image deployment/<app> <app>=nginx:1.27", earns: 0}
    hints:
      - en: "`kubectl set image` takes the container's name, which is nginx here."
        zh-Hans: "`kubectl set image` 需要容器名，这里的容器叫 nginx。"
    explain:
      en: You can make the two changes in either order. Only the new image starts a rollout, because the replica count isn't part of the pod template.
      zh-Hans: 两处修改不分先后。只有改镜像会触发发布，因为副本数不属于 Pod 模板。

  - id: config-in-a-variable
    lesson: configuration-and-storage
    step: updates
    vars: {app: [shop, cart, blog], old: [red, green], new: [blue, black]}
    source: https://kubernetes.io/docs/concepts/configuration/configmap/
    form: choice
    ask:
      en: |
        The Deployment <app> reads the environment variable COLOR from a ConfigMap, a separate object that holds settings. You change the value there from <old> to <new>. The pod template stays the same.

        ? What is COLOR in the containers five minutes later?
      zh-Hans: |
        Deployment <app> 的环境变量 COLOR 来自 ConfigMap（一种单独存放配置的对象）。你把其中的值从 <old> 改成了 <new>，Pod 模板没有变。

        ? 五分钟后，容器里的 COLOR 是什么？
    choices:
      - {text: <old>, right: true, synonyms: [old value, old, unchanged]}
      - {text: <new>, because: {en: Only a change to the pod template starts a rollout., zh-Hans: 只有 Pod 模板变了才会触发发布。}, synonyms: [new value, updated, "changes to <new>"]}
      - {text: {en: It's no longer set., zh-Hans: 这个变量不存在了。}, synonyms: [unset variable, empty, 为空]}
    explain:
      en: A process gets its environment when it starts, and nothing has restarted these containers. `kubectl rollout restart` replaces the pods so that they pick up the new value.
      zh-Hans: 环境变量在进程启动时就确定了，而这些容器并没有重启。执行 `kubectl rollout restart` 重建 Pod，新值才会生效。

  - id: restarts-by-readiness
    step: readiness
    vars: {pod: [shop, cart, blog], period: [5, 10], tries: [2, 3]}
    world:
      nodes: 1
      age: 10
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <pod>}, spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {path: /missing, port: 80}, periodSeconds: <period>, failureThreshold: <tries>}}]}}
    form: number
    ask:
      en: |
        The pod <pod> has just one probe, a readiness probe with `periodSeconds: <period>` and `failureThreshold: <tries>`. It gets a 404 every time.

        ? How many times is the container restarted in the next minute?
      zh-Hans: |
        Pod <pod> 只配置了就绪探针，`periodSeconds` 是 <period>，`failureThreshold` 是 <tries>，每次探测都得到 404。

        ? 接下来的一分钟里，容器会重启几次？
    run: [sleep 60, kubectl get pods]
    answer: {output: "kubectl get pod <pod> -o jsonpath={.status.containerStatuses[0].restartCount}"}
    wrong: [1, <tries>]
    explain:
      en: A failing readiness probe only marks the pod as not ready. It's the liveness and startup probes that cause restarts.
      zh-Hans: 就绪探针失败只会把 Pod 标记为未就绪。会触发重启的是存活探针和启动探针。

  - id: startup-allowance
    step: startup
    vars: {period: [5, 10], tries: [12, 18, 30], total: <period> * <tries>}
    source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
    form: number
    ask:
      en: |
        A container has a startup probe with `periodSeconds: <period>` and `failureThreshold: <tries>`. Its liveness probe has `periodSeconds: 2` and `failureThreshold: 3`.

        ? About how many seconds does the application have to start?
      zh-Hans: |
        某容器的启动探针设置了 `periodSeconds: <period>` 和 `failureThreshold: <tries>`，存活探针设置了 `periodSeconds: 2` 和 `failureThreshold: 3`。

        ? 应用大约有多少秒的启动时间？
    answer: <total>
    wrong:
      - answer: 6
        because: {en: The liveness probe doesn't run until the startup probe has succeeded., zh-Hans: 启动探针成功之前，存活探针不会执行。}
    explain:
      en: The startup probe can fail <tries> times, <period> seconds apart, before the kubelet kills the container.
      zh-Hans: 启动探针每 <period> 秒执行一次，连续失败 <tries> 次后，kubelet 才会杀掉容器。
