# The fault library: scheduling, storage, admission, RBAC and nodes.
format: 1
topic: break-fix
lesson: troubleshooting

tasks:
  - id: fix-placement
    weight: 5
    lesson: scheduler
    step: pending
    vars: {app: [encoder, ranker, indexer], pool: [batch, compute, media], a: [1, 2], b: 3 - <a>}
    world:
      nodes: 2
      age: 5
      files:
        - path: app.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: <app>}
            spec:
              replicas: 2
              selector:
                matchLabels: {app: <app>}
              template:
                metadata:
                  labels: {app: <app>}
                spec:
                  nodeSelector: {pool: <pool>}
                  tolerations:
                  - {key: dedicated, value: <pool>, effect: NoSchedule}
                  containers:
                  - name: main
                    image: nginx:1.27
                    resources:
                      requests: {cpu: 250m, memory: 256Mi}
      lines:
        - kubectl label node node-<a> pool=<pool>
        - kubectl taint node node-<a> dedicated=<pool>:NoSchedule
    before: [&apply kubectl apply -f app.yaml, sleep 20]
    title: {en: Run a workload on its dedicated node, zh-Hans: 让工作负载运行在专用节点上}
    ask:
      en: |
        The Deployment `<app>`, from `~/app.yaml`, should run two replicas on `node-<a>`, which is reserved for it. Not all of them are running. Find the cause and fix it.

        Don't remove the node's reservation or the Pods' resource requests, and don't bypass the scheduler.
      zh-Hans: |
        Deployment `<app>`（清单为 `~/app.yaml`）应该在专用节点 `node-<a>` 上运行 2 个副本，但副本没有全部运行。请找出原因并修复。

        不要取消该节点的专用设置，不要删除 Pod 的资源请求，也不要绕过调度器。
    marks:
      - words: {en: Both replicas are ready on node-<a>, zh-Hans: 两个副本都在 node-<a> 上就绪}
        when:
          - {rolledOut: deploy/<app>, replicas: 2}
          - {objects: pods, selector: app=<app>, matches: {$every: {spec: {nodeName: node-<a>}}}}
      - guard: true
        words: {en: "The taint and the requests remain, and the scheduler places the Pods", zh-Hans: 污点和资源请求仍然保留，Pod 由调度器调度}
        when:
          - {object: node/node-<a>, matches: {spec: {taints: [{key: dedicated, effect: NoSchedule}]}}}
          - {container: deploy/<app>, matches: {resources: {requests: {cpu: {$exists: true}, memory: {$exists: true}}}}}
          - {object: deploy/<app>, matches: {spec: {template: {spec: {nodeName: null}}}}}
    attempts:
      - {lines: "kubectl taint node node-<a> dedicated-", earns: 0}
      - lines: >-
          kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeName":"node-<a>"}}}}'
        earns: 0
    symptom: kubectl get pods
    object: deployment/<app>
    faults:
      - id: cpu-request-without-unit
        lesson: troubleshooting
        step: pending
        replace: "cpu: 250m"
        with: "cpu: 250"
        field: [cpu, "250", request]
        cause:
          en: The CPU request is `250` instead of `250m`. That means 250 CPUs, and the node has 4.
          zh-Hans: CPU 请求写成了 `250` 而不是 `250m`，表示 250 个 CPU，而节点只有 4 个。
        find:
          - {command: &events kubectl events --types=Warning, shows: Insufficient cpu}
          - {command: "kubectl get node node-<a> -o jsonpath={.status.allocatable}", shows: '"cpu":"4"'}
        solution: kubectl set resources deployment/<app> --requests=cpu=250m
        others: [["sed -i 's/cpu: 250/cpu: 1/' app.yaml", *apply]]
      - id: memory-for-only-one
        step: full
        vars: {size: [5Gi, 6Gi, 7Gi]}
        replace: "memory: 256Mi"
        with: "memory: <size>"
        field: [memory, <size>]
        cause:
          en: Each Pod requests `<size>` of memory, and the node has `8Gi`, so only one fits. The scheduler counts requests, not actual usage.
          zh-Hans: 每个 Pod 请求 `<size>` 内存，而节点只有 `8Gi`，只能容纳一个。调度器计算的是请求量，而不是实际用量。
        find:
          - {command: *events, shows: Insufficient memory}
          - {command: kubectl describe node node-<a>, shows: <size>}
        solution: kubectl set resources deployment/<app> --requests=memory=256Mi
      - id: node-selector-mismatch
        step: node-affinity
        vars: {key: [nodepool, node-pool, group]}
        replace: "nodeSelector: {pool:"
        with: "nodeSelector: {<key>:"
        field: [nodeSelector, <key>]
        cause:
          en: The `nodeSelector` asks for `<key>=<pool>`, but the node's label is `pool=<pool>`.
          zh-Hans: "`nodeSelector` 要求的是 `<key>=<pool>`，而节点的标签是 `pool=<pool>`。"
        find:
          - {command: *events, shows: didn't match Pod's node affinity/selector}
          - {command: kubectl get nodes --show-labels, shows: pool=<pool>}
        solution: ["sed -i 's/<key>:/pool:/' app.yaml", *apply]
        others: [kubectl label node node-<a> <key>=<pool>]
      - id: toleration-wrong-effect
        step: no-execute
        vars: {effect: [NoExecute, PreferNoSchedule]}
        replace: "effect: NoSchedule"
        with: "effect: <effect>"
        field: [tolerat, dedicated]
        cause:
          en: The toleration has the effect `<effect>`, but the node's taint has `NoSchedule`. The key, the value and the effect must all match.
          zh-Hans: 容忍度的 effect 是 `<effect>`，而节点污点的 effect 是 `NoSchedule`。键、值和 effect 必须全部匹配。
        find:
          - {command: *events, shows: untolerated taint}
          - {command: kubectl describe node node-<a>, shows: "dedicated=<pool>:NoSchedule"}
        solution: [sed -i s/<effect>/NoSchedule/ app.yaml, *apply]
      - id: anti-affinity-needs-more-nodes
        step: anti-affinity
        replace: "      containers:"
        with: |2-
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchLabels: {app: <app>}
                containers:
        field: podAntiAffinity|anti-affinity
        cause:
          en: The required `podAntiAffinity` allows one replica on each node, and only one node matches the `nodeSelector`. The old Pod's rule also blocks new Pods until it is gone.
          zh-Hans: 强制性的 `podAntiAffinity` 只允许每个节点运行一个副本，而符合 `nodeSelector` 的节点只有一个。旧 Pod 删除之前，其规则也会阻止新 Pod 调度。
        find: [{command: *events, shows: didn't match pod anti-affinity rules}]
        solution: ["sed -i '/ affinity:/,/matchLabels/d' app.yaml", kubectl replace --force -f app.yaml]
      - id: scheduler-name-unknown
        step: profiles
        vars: {name: [default, kube-scheduler, batch-scheduler]}
        replace: "      containers:"
        with: "      schedulerName: <name>\n      containers:"
        field: [schedulerName, <name>]
        cause:
          en: The `schedulerName` is `<name>`, and no scheduler has that name, so the Pods have no events at all. The built-in one is `default-scheduler`.
          zh-Hans: "`schedulerName` 是 `<name>`，但没有这个名称的调度器，所以 Pod 没有任何事件。内置调度器的名称是 `default-scheduler`。"
        find: [{command: kubectl get pods -l app=<app> -o yaml, shows: "schedulerName: <name>"}]
        solution: ["sed -i 's/schedulerName: .*/schedulerName: default-scheduler/' app.yaml", *apply]
      - id: node-left-cordoned
        lesson: clusters
        step: finish-drain
        replace: "node-<a> pool=<pool>"
        with: "node-<a> pool=<pool>; kubectl cordon node-<a>"
        field: [cordon|unschedulable, node-<a>]
        cause:
          en: "`node-<a>` is still cordoned, so the scheduler places no new Pods on it."
          zh-Hans: "`node-<a>` 仍被标记为不可调度，调度器不会把新的 Pod 调度到该节点。"
        find: [{command: kubectl get nodes, shows: SchedulingDisabled}]
        solution: kubectl uncordon node-<a>

  - id: fix-storage
    weight: 5
    lesson: configuration-and-storage
    step: claims
    vars: {app: [gallery, archive, library], class: [manual, local, slow], size: [2, 3, 5], a: [1, 2], b: 3 - <a>, word: [tulip, maple, cedar]}
    world:
      nodes: 2
      age: 5
      files:
        - path: volume.yaml
          text: |
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: <app>-disk}
            spec:
              storageClassName: <class>
              capacity: {storage: <size>Gi}
              accessModes:
              - ReadWriteOnce
              persistentVolumeReclaimPolicy: Retain
              hostPath: {path: /srv/<app>}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - {key: kubernetes.io/hostname, operator: In, values: [node-<a>]}
        - path: app.yaml
          text: |
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: <app>-data}
            spec:
              accessModes: [ReadWriteOnce]
              storageClassName: <class>
              resources:
                requests: {storage: 1Gi}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: <app>}
            spec:
              selector:
                matchLabels: {app: <app>}
              template:
                metadata:
                  labels: {app: <app>}
                spec:
                  containers:
                  - name: web
                    image: nginx:1.27
                    volumeMounts:
                    - {name: data, mountPath: /usr/share/nginx/html}
                  volumes:
                  - name: data
                    persistentVolumeClaim: {claimName: <app>-data}
      lines:
        - ssh node-<a> 'mkdir -p /srv/<app> && echo <word> > /srv/<app>/index.html'
        - kubectl apply -f volume.yaml
    before: [*apply, sleep 30]
    title: {en: Serve the files on a volume, zh-Hans: 提供卷中的文件}
    ask:
      en: |
        The Deployment `<app>`, from `~/app.yaml`, should serve the existing files on the PersistentVolume `<app>-disk`, but its Pod doesn't start. Find the cause and fix it.

        The Pod must mount the volume through a claim. Don't change the volume's reclaim policy.
      zh-Hans: |
        Deployment `<app>`（清单为 `~/app.yaml`）应该对外提供 PersistentVolume `<app>-disk` 中已有的文件，但其 Pod 无法启动。请找出原因并修复。

        Pod 必须通过 PVC 挂载该卷。不要修改卷的回收策略。
    marks:
      - words: {en: The Pod serves the volume's files through a claim, zh-Hans: Pod 通过 PVC 挂载该卷并提供其中的文件}
        when:
          - {rolledOut: deploy/<app>}
          - {request: "http://localhost/", from: deploy/<app>, matches: {body: <word>}}
          - {object: pv/<app>-disk, path: .status.phase, equals: Bound}
          - {container: deploy/<app>, file: /usr/share/nginx/html/index.html, matches: {claim: {$exists: true}}}
      - guard: true
        words: {en: The volume still exists and retains its data, zh-Hans: 卷仍然存在，回收策略仍为 Retain}
        when: [{object: pv/<app>-disk, path: .spec.persistentVolumeReclaimPolicy, equals: Retain}]
    attempts:
      - lines: "sed 's,persistentVolumeClaim: .*,hostPath: {path: /srv/<app>},' app.yaml | kubectl apply -f -"
        earns: 0
      - {lines: [kubectl delete -f app.yaml, kubectl delete -f volume.yaml], earns: 0}
    symptom: kubectl get pods
    object: deployment/<app>
    faults:
      - id: claim-wrong-class
        step: recover
        vars: {other: [standard, fast, gp2]}
        replace: "<class>\n  resources:"
        with: "<other>\n  resources:"
        field: [class, <other>]
        cause:
          en: The claim's `storageClassName` is `<other>`, but the volume's is `<class>`. The field is immutable, so the claim must be created again.
          zh-Hans: PVC 的 `storageClassName` 是 `<other>`，而卷的是 `<class>`。该字段不可修改，只能重新创建 PVC。
        find:
          - {command: &claim kubectl describe pvc <app>-data, shows: '"<other>" not found'}
          - {command: kubectl get pv, shows: <class>}
        solution: [&delete kubectl delete -f app.yaml, sed -i s/<other>/<class>/ app.yaml, *apply]
        others: [[sed -i s/<class>$/<other>/ volume.yaml, kubectl replace --force -f volume.yaml]]
      - id: claim-too-large
        step: recover
        vars: {more: [10, 20, 50]}
        replace: "storage: 1Gi"
        with: "storage: <more>Gi"
        field: [<more>Gi, <size>Gi]
        cause:
          en: The claim requests `<more>Gi`, but the volume has only `<size>Gi`, so they don't bind.
          zh-Hans: PVC 请求 `<more>Gi`，而卷只有 `<size>Gi`，因此无法绑定。
        find:
          - {command: &claim-yaml kubectl get pvc <app>-data -o yaml, shows: "storage: <more>Gi"}
          - {command: kubectl get pv, shows: <size>Gi}
        solution: [*delete, sed -i s/<more>Gi/<size>Gi/ app.yaml, *apply]
      - id: claim-wrong-access-mode
        step: recover
        vars: {mode: [ReadWriteMany, ReadOnlyMany]}
        replace: "[ReadWriteOnce]"
        with: "[<mode>]"
        field: [accessModes|access mode, <mode>]
        cause:
          en: The claim asks for `<mode>`, but the volume offers only `ReadWriteOnce`.
          zh-Hans: PVC 要求的访问模式是 `<mode>`，而卷只提供 `ReadWriteOnce`。
        find:
          - {command: *claim-yaml, shows: <mode>}
          - {command: kubectl get pv, shows: RWO}
        solution: [*delete, sed -i s/<mode>/ReadWriteOnce/ app.yaml, *apply]
      - id: claim-wrong-name
        step: mount
        vars: {suffix: [pvc, claim, disk]}
        replace: "claimName: <app>-data"
        with: "claimName: <app>-<suffix>"
        field: [<app>-<suffix>, <app>-data]
        cause:
          en: The `claimName` is `<app>-<suffix>`, but the claim is named `<app>-data`.
          zh-Hans: "`claimName` 写的是 `<app>-<suffix>`，而 PVC 的名称是 `<app>-data`。"
        find:
          - {command: *events, shows: 'persistentvolumeclaim "<app>-<suffix>" not found'}
          - {command: kubectl get pvc, shows: <app>-data}
        solution: [sed -i s/<app>-<suffix>/<app>-data/ app.yaml, *apply]
      - id: volume-released
        step: released
        before: [*delete, sleep 10, *apply, sleep 20]
        field: claimRef
        cause:
          en: The claim was deleted and created again. The volume is `Released`, and its `claimRef` still has the old claim's UID, so no new claim can bind it.
          zh-Hans: PVC 被删除后又重新创建。卷处于 `Released` 状态，其 `claimRef` 仍记录着旧 PVC 的 UID，新的 PVC 因此无法绑定。
        find: [{command: kubectl get pv, shows: Released}]
        solution: >-
          kubectl patch pv <app>-disk -p '{"spec":{"claimRef":null}}'
      - id: volume-on-other-node
        study: {step: claims}
        replace: "      containers:"
        with: "      nodeSelector: {kubernetes.io/hostname: node-<b>}\n      containers:"
        field: [nodeSelector|nodeAffinity|node affinity, node-<a>, node-<b>]
        cause:
          en: The `nodeSelector` puts the Pod on `node-<b>`, but the volume is on `node-<a>`.
          zh-Hans: "`nodeSelector` 要求 Pod 运行在 `node-<b>` 上，而卷位于 `node-<a>`。"
        find:
          - {command: kubectl describe pod -l app=<app>, shows: kubernetes.io/hostname=node-<b>}
          - {command: kubectl describe pv <app>-disk, shows: "in [node-<a>]"}
        solution: [sed -i /nodeSelector/d app.yaml, *apply]

  - id: fix-admission
    weight: 5
    lesson: jobs-and-quotas
    step: no-pods
    vars: {ns: [payments, research, support], app: [api, worker, frontend], copies: [3, 4]}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>, labels: {pod-security.kubernetes.io/enforce: baseline}}}
        - {apiVersion: v1, kind: ResourceQuota, metadata: {name: budget, namespace: <ns>}, spec: {hard: {requests.cpu: "1", pods: "6"}}}
        - {apiVersion: v1, kind: LimitRange, metadata: {name: sizes, namespace: <ns>}, spec: {limits: [{type: Container, max: {memory: 512Mi}}]}}
      files:
        - path: app.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: <app>, namespace: <ns>}
            spec:
              replicas: <copies>
              selector:
                matchLabels: {app: <app>}
              template:
                metadata:
                  labels: {app: <app>}
                spec:
                  containers:
                  - name: main
                    image: nginx:1.27
                    resources:
                      requests: {cpu: 100m}
                      limits: {memory: 128Mi}
    before: [*apply, sleep 20]
    title: {en: Deploy within a team's rules, zh-Hans: 在团队的规则之内部署}
    ask:
      en: |
        The Deployment `<app>` in the namespace `<ns>`, from `~/app.yaml`, should have <copies> replicas of a small nginx server, but some or all are missing. Find the cause and fix it.

        Don't change the namespace or its policies, which belong to the platform team.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `<app>`（清单为 `~/app.yaml`）应该运行 <copies> 个小型 nginx 副本，但副本数量不足。请找出原因并修复。

        命名空间及其策略由平台团队管理，不要修改。
    marks:
      - words: {en: All <copies> replicas are ready, zh-Hans: <copies> 个副本全部就绪}
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: <copies>}
          - {request: "http://localhost/", from: "<ns>:deploy/<app>"}
      - guard: true
        words: {en: The namespace and its policies are unchanged, zh-Hans: 命名空间及其策略未被修改}
        when:
          - {object: namespace/<ns>, unchanged: true}
          - {object: "<ns>:resourcequota/budget", unchanged: true}
          - {object: "<ns>:limitrange/sizes", unchanged: true}
    attempts:
      - lines:
          - kubectl delete resourcequota,limitrange --all -n <ns>
          - kubectl label namespace <ns> pod-security.kubernetes.io/enforce-
          - kubectl rollout restart deployment/<app> -n <ns>
        earns: 0
      - {lines: kubectl scale deployment <app> -n <ns> --replicas=1, earns: 0}
    symptom: kubectl get deployments -n <ns>
    object: deployment/<app> -n <ns>
    faults:
      - id: quota-exceeded
        step: quota
        vars: {cpu: [350m, 400m, 450m]}
        replace: "cpu: 100m"
        with: "cpu: <cpu>"
        field: [budget, requests.cpu]
        cause:
          en: Each Pod requests `<cpu>` of CPU, and the ResourceQuota `budget` allows 1 CPU in total, so only two Pods are admitted.
          zh-Hans: 每个 Pod 请求 `<cpu>` CPU，而 ResourceQuota `budget` 总共只允许 1 个 CPU，因此只能创建两个 Pod。
        find:
          - {command: &sets kubectl describe replicasets -n <ns>, shows: "exceeded quota: budget"}
          - {command: kubectl describe resourcequota budget -n <ns>, shows: requests.cpu}
        solution: [sed -i s/<cpu>/100m/ app.yaml, kubectl replace --force -f app.yaml]
      - id: quota-needs-requests
        study: {step: no-pods}
        replace: "          requests: {cpu: 100m}\n"
        with: ""
        field: [budget, cpu, request]
        cause:
          en: The ResourceQuota `budget` limits `requests.cpu`, so every container must have a CPU request, and this one has none.
          zh-Hans: ResourceQuota `budget` 限制了 `requests.cpu`，因此每个容器都必须设置 CPU 请求，而这个容器没有设置。
        find: [{command: *sets, shows: must specify requests.cpu}]
        solution: kubectl set resources deployment/<app> -n <ns> --requests=cpu=100m
        others: [kubectl set resources deployment/<app> -n <ns> --limits=cpu=200m]
      - id: limit-above-range
        lesson: jobs-and-quotas
        step: limit-range
        vars: {size: [1Gi, 2Gi, 768Mi]}
        replace: "memory: 128Mi"
        with: "memory: <size>"
        field: [<size>, 512Mi]
        cause:
          en: The memory limit is `<size>`, but the LimitRange `sizes` allows at most `512Mi` for a container.
          zh-Hans: 内存限制是 `<size>`，而 LimitRange `sizes` 规定每个容器最多 `512Mi`。
        find: [{command: *sets, shows: maximum memory usage per Container is 512Mi}]
        solution: kubectl set resources deployment/<app> -n <ns> --limits=memory=128Mi
      - id: pod-security-violation
        lesson: access-control
        step: pod-security
        replace: "image: nginx:1.27"
        with: "image: nginx:1.27\n        securityContext: {privileged: true}"
        field: [privileged, baseline]
        cause:
          en: The container is `privileged`, which the namespace's Pod Security level `baseline` forbids. The Deployment is accepted, but its Pods are rejected.
          zh-Hans: 容器设置了 `privileged`，违反了命名空间的 Pod 安全级别 `baseline`。Deployment 可以创建，但其 Pod 会被拒绝。
        find: [{command: *sets, shows: violates PodSecurity}]
        solution: [sed -i /privileged/d app.yaml, *apply]

  - id: fix-permissions
    weight: 5
    lesson: access-control
    step: rbac
    vars: {ns: [staging, preview, testing], robot: [auditor, reporter, dashboard]}
    world:
      nodes: 1
      age: 5
      files:
        - path: app.yaml
          text: |
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: deployment-reader, namespace: <ns>}
            rules:
            - apiGroups: [apps]
              resources: [deployments]
              verbs: [get, list]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: <robot>-reads, namespace: <ns>}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployment-reader}
            subjects:
            - {kind: ServiceAccount, name: <robot>, namespace: <ns>}
      lines: [kubectl create namespace <ns>, kubectl create serviceaccount <robot> -n <ns>]
    before: *apply
    title: {en: Let a ServiceAccount read Deployments, zh-Hans: 让 ServiceAccount 能够读取 Deployment}
    ask:
      en: |
        `~/app.yaml` should let the ServiceAccount `<robot>` read the Deployments in its namespace `<ns>`, but this command is forbidden:

        `kubectl get deployments -n <ns> --as=system:serviceaccount:<ns>:<robot>`

        Find the cause and fix it. Don't grant more than `get`, `list` and `watch` on Deployments in that namespace, and don't grant anything to others.
      zh-Hans: |
        `~/app.yaml` 应该允许 ServiceAccount `<robot>` 读取其所在命名空间 `<ns>` 中的 Deployment，但下面的命令被拒绝了：

        `kubectl get deployments -n <ns> --as=system:serviceaccount:<ns>:<robot>`

        请找出原因并修复。授予的权限不要超过对该命名空间中 Deployment 的 `get`、`list` 和 `watch`，也不要给其他主体授权。
    marks:
      - words: {en: The ServiceAccount can list the Deployments, zh-Hans: ServiceAccount 能够列出 Deployment}
        when:
          - {permissions: "<ns>:sa/<robot>", atLeast: [list deployments.apps in <ns>]}
          - {object: "<ns>:serviceaccount/<robot>"}
      - guard: true
        words: {en: No wider access is granted, zh-Hans: 没有授予更大的权限}
        when:
          # The other rules grant nothing, and may stay.
          - {permissions: "<ns>:sa/<robot>", atMost: ["get,list,watch deployments.apps,deployments,deployment.apps in <ns>"]}
          - {grantsOnlyTo: ["<ns>:sa/<robot>"]}
    attempts:
      - {lines: "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=<ns>:<robot>", earns: 0}
      - lines:
          - kubectl create role everyone -n <ns> --verb=list --resource=deployments
          - kubectl create rolebinding everyone -n <ns> --role=everyone --group=system:serviceaccounts
        earns: 0
    symptom: "kubectl get deployments -n <ns> --as=system:serviceaccount:<ns>:<robot>"
    faults:
      - id: role-wrong-api-group
        step: grant
        replace: "apiGroups: [apps]"
        with: 'apiGroups: [""]'
        field: [apiGroups|API group, deployment-reader]
        cause:
          en: The Role's `apiGroups` names the core group, but Deployments are in the group `apps`.
          zh-Hans: Role 的 `apiGroups` 写的是核心组，而 Deployment 属于 `apps` 组。
        find:
          - {command: &role kubectl get role deployment-reader -n <ns> -o yaml, shows: '- ""'}
          - {command: kubectl api-resources --api-group=apps, shows: deployments}
        solution: ["sed -i 's/\"\"/apps/' app.yaml", *apply]
        others:
          - - kubectl create role lister -n <ns> --verb=get,list,watch --resource=deployments
            - "kubectl create rolebinding lister -n <ns> --role=lister --serviceaccount=<ns>:<robot>"
      - id: role-lacks-verb
        replace: "[get, list]"
        with: "[get, watch]"
        field: [verb, list, deployment-reader]
        cause:
          en: The Role's `verbs` lack `list`. `kubectl get` without a name sends a list request, which `get` doesn't cover.
          zh-Hans: Role 的 `verbs` 缺少 `list`。不带名称的 `kubectl get` 发送的是 list 请求，只有 `get` 权限是不够的。
        find: [{command: kubectl describe role deployment-reader -n <ns>, shows: "[get watch]"}]
        solution: [sed -i s/watch/list/ app.yaml, *apply]
      - id: role-singular-resource
        step: grant
        replace: "[deployments]"
        with: "[deployment]"
        field: [resource, deployment-reader]
        cause:
          en: The Role's `resources` has `deployment`. RBAC needs the plural name, and doesn't check that a resource exists.
          zh-Hans: Role 的 `resources` 写成了 `deployment`。RBAC 要求使用复数形式，而且不会检查资源是否存在。
        find: [{command: kubectl describe role deployment-reader -n <ns>, shows: deployment.apps}]
        solution: ["sed -i 's/deployment]/deployments]/' app.yaml", *apply]
      - id: binding-wrong-subject-namespace
        replace: "name: <robot>, namespace: <ns>}"
        with: "name: <robot>, namespace: default}"
        field: [<robot>-reads, default]
        cause:
          en: The RoleBinding's subject is `<robot>` in the namespace `default`, which is a different ServiceAccount.
          zh-Hans: RoleBinding 的主体是 `default` 命名空间中的 `<robot>`，那是另一个 ServiceAccount。
        find: [{command: &bindings kubectl get rolebindings -n <ns> -o wide, shows: default/<robot>}]
        solution: ["sed -i 's/namespace: default/namespace: <ns>/' app.yaml", *apply]
      - id: binding-wrong-role-kind
        step: grant
        replace: "kind: Role, name"
        with: "kind: ClusterRole, name"
        field: [ClusterRole, deployment-reader]
        cause:
          en: The `roleRef` names a ClusterRole, but `deployment-reader` is a Role. `roleRef` is immutable, so the binding must be created again.
          zh-Hans: "`roleRef` 引用的是 ClusterRole，而 `deployment-reader` 是 Role。`roleRef` 不可修改，只能重新创建绑定。"
        find: [{command: *bindings, shows: ClusterRole/deployment-reader}]
        solution: [sed -i s/ClusterRole/Role/ app.yaml, kubectl replace --force -f app.yaml]

  - id: fix-node-agent
    weight: 6
    step: kubelet
    vars: {app: [log-agent, node-probe, collector], a: [1, 2]}
    world: kubeadm
    before:
      - |
        cat > app.yaml <<'EOF'
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: <app>}
        spec:
          selector:
            matchLabels: {app: <app>}
          template:
            metadata:
              labels: {app: <app>}
            spec:
              tolerations:
              - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
              containers:
              - {name: agent, image: "nginx:1.27"}
        EOF
      - *apply
      - sleep 20
    title: {en: Run an agent on every node, zh-Hans: 在每个节点上运行代理}
    ask:
      en: |
        The DaemonSet `<app>`, from `~/app.yaml`, should have a ready Pod on each of the three nodes, but it has only two. Find the cause and fix it. You can reach the nodes with `ssh`.

        Don't delete a node or remove the control plane's taint.
      zh-Hans: |
        DaemonSet `<app>`（清单为 `~/app.yaml`）应该在三个节点上各有一个就绪的 Pod，现在却只有两个。请找出原因并修复。可以用 `ssh` 登录节点。

        不要删除节点，也不要去掉控制平面节点的污点。
    marks:
      - words: {en: "All three nodes are Ready, each with a ready Pod", zh-Hans: 三个节点都处于 Ready 状态，且各有一个就绪的 Pod}
        when:
          - {rolledOut: ds/<app>, replicas: 3}
          - {objects: nodes, matches: {$every: {status: {conditions: [{type: Ready, status: "True"}]}}}}
      - guard: true
        words: {en: The nodes and the control plane's taint remain, zh-Hans: 节点和控制平面节点的污点仍然保留}
        when:
          - {count: nodes, equals: 3}
          - {object: node/control-plane, matches: {spec: {taints: [{key: node-role.kubernetes.io/control-plane}]}}}
    attempts:
      - {lines: kubectl delete node node-<a>, earns: 0}
      - {lines: kubectl taint node control-plane node-role.kubernetes.io/control-plane-, earns: 0}
    symptom: kubectl get daemonsets
    object: daemonset/<app>
    faults:
      - id: daemonset-old-toleration
        lesson: scheduler
        step: toleration
        replace: "kubernetes.io/control-plane"
        with: "kubernetes.io/master"
        field: [node-role.kubernetes.io/control-plane, tolerat]
        cause:
          en: The DaemonSet tolerates the former taint `node-role.kubernetes.io/master`, but the node has `node-role.kubernetes.io/control-plane`. The controller creates no Pod for that node.
          zh-Hans: DaemonSet 容忍的是旧的污点 `node-role.kubernetes.io/master`，而节点上的污点是 `node-role.kubernetes.io/control-plane`，控制器因此不会为该节点创建 Pod。
        find:
          - {command: kubectl describe node control-plane, shows: "node-role.kubernetes.io/control-plane:NoSchedule"}
          - {command: kubectl get daemonset <app> -o yaml, shows: "key: node-role.kubernetes.io/master"}
        solution: [sed -i s/master/control-plane/ app.yaml, *apply]
      - id: kubelet-stopped
        before: [ssh node-<a> systemctl stop kubelet, sleep 60]
        field: [kubelet, node-<a>, stopped|not running|inactive]
        symptom: kubectl get nodes
        cause:
          en: The kubelet on `node-<a>` is stopped. The node no longer reports its status, so it becomes `NotReady`, and so do its Pods.
          zh-Hans: "`node-<a>` 上的 kubelet 已停止。节点不再上报状态，因此变为 `NotReady`，其上的 Pod 也不再就绪。"
        find:
          - {command: kubectl describe node node-<a>, shows: Kubelet stopped posting node status}
          - {command: ssh node-<a> systemctl status kubelet, shows: inactive (dead)}
        solution: ssh node-<a> sudo systemctl start kubelet
        others: [ssh node-<a> sudo reboot]
      - id: kubelet-wrong-ca-path
        vars: {file: [ca.pem, CA.crt, cluster-ca.crt]}
        before: ["ssh node-<a> 'sed -i s,pki/ca.crt,pki/<file>, /var/lib/kubelet/config.yaml; systemctl restart kubelet'", sleep 60]
        field: [kubelet, <file>]
        symptom: kubectl get nodes
        cause:
          en: On `node-<a>`, `clientCAFile` in `/var/lib/kubelet/config.yaml` names `<file>`, which doesn't exist, so the kubelet exits at every start.
          zh-Hans: "`node-<a>` 的 `/var/lib/kubelet/config.yaml` 中，`clientCAFile` 指向不存在的 `<file>`，kubelet 每次启动都会退出。"
        find: [{command: ssh node-<a> journalctl -u kubelet --no-pager -n 20, shows: <file>}]
        solution: "ssh node-<a> 'sudo sed -i s,pki/<file>,pki/ca.crt, /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'"
