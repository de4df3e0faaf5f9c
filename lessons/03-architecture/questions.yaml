# Questions about cluster components and API access.
format: 1
lesson: architecture

questions:
  - id: who-does-what
    step: two-parts
    study: {step: journey}
    source: https://kubernetes.io/docs/concepts/architecture/
    form: match
    ask:
      en: "Match each component with its job."
      zh-Hans: "请把组件与职责对应起来。"
    pairs:
      - left: kube-apiserver
        right: {en: "Validates requests and stores objects in etcd", zh-Hans: "校验请求，把对象存入 etcd"}
      - left: kube-scheduler
        right: {en: "Binds each new pod to a node", zh-Hans: "把新 Pod 绑定到节点"}
      - left: kube-controller-manager
        right: {en: "Reconciles the actual state with the desired state", zh-Hans: "通过调谐让实际状态与期望状态一致"}
      - left: kubelet
        right: {en: "Runs the pods on its node and reports their status", zh-Hans: "运行本节点的 Pod，并上报状态"}
    explain:
      en: "The API server is the hub. The other three components are its clients, and they use list-watch to find work."
      zh-Hans: "API 服务器是枢纽，另外三个组件都是客户端，通过 List-Watch 发现要处理的对象。"

  - id: scheduler-stopped
    step: scheduler
    vars: {app: [shop, cart, blog], copies: [2, 3], more: [5, 6], new: <more> - <copies>}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]}
    form: number
    ask:
      en: |
        The scheduler is down. You scale the Deployment <app> from <copies> replicas to <more>.

        ? How many pods end up Pending?
      zh-Hans: |
        调度器停了。你把 Deployment <app> 从 <copies> 个副本扩到 <more> 个。

        ? 有几个 Pod 会一直 Pending？
    run: [stop kube-scheduler, "kubectl scale deployment <app> --replicas=<more>", kubectl get pods]
    answer: {count: "kubectl get pods --field-selector status.phase=Pending -o name"}
    wrong: [<more>, 0]
    explain:
      en: "The ReplicaSet controller creates the new pods, but they don't get a node. Existing pods are unaffected. If new pods are Pending with no events, check the scheduler."
      zh-Hans: "ReplicaSet 控制器创建了新 Pod，但分配不到节点；原有的 Pod 不受影响。新 Pod 一直 Pending 又没有任何事件时，先查调度器。"

  - id: secrets-are-not-secret
    lesson: configuration-and-storage
    step: base64
    # Secrets: "stored unencrypted in the API server's underlying data store (etcd)" by default.
    source: https://kubernetes.io/docs/concepts/configuration/secret/
    form: choice
    ask:
      en: "Secrets are stored in etcd like other objects, and the API shows their values in base64. What does the encoding do?"
      zh-Hans: "Secret 和其他对象一样存放在 etcd 里，通过 API 看到的值经过了 base64 编码。这种编码有什么作用？"
    choices:
      - {text: {en: "It lets a text field hold arbitrary bytes.", zh-Hans: "让文本字段能保存任意字节。"}, right: true, synonyms: [binary, bytes, just encoding, not encryption, 二进制, 字节]}
      - text: {en: "It encrypts the value with the cluster's key.", zh-Hans: 用集群的密钥加密其中的值。}
        because:
          en: "`base64 -d` decodes it without a key."
          zh-Hans: "用 `base64 -d` 就能还原，不需要密钥。"
        synonyms: [encrypt, protects, hides, 保护]
      - {text: {en: "It keeps the value out of etcd.", zh-Hans: 使其不写入 etcd。}, synonyms: [out of etcd, not stored in etcd]}
      - {text: {en: "It compresses the value.", zh-Hans: "压缩其中的值。"}, synonyms: [compress, smaller, saves space, 节省空间]}
    explain:
      en: "Base64 isn't encryption. Secrets are protected by RBAC, and they're encrypted in etcd only if encryption at rest is configured. A user who can create pods in a namespace can also read its Secrets by mounting them."
      zh-Hans: "base64 不是加密。Secret 靠 RBAC 保护，配置了静态加密后，在 etcd 里才是密文。能在某个命名空间创建 Pod 的用户，也能通过挂载读到其中的 Secret。"

  - id: role-and-namespace
    lesson: access-control
    step: grant
    vars: {user: [ann, bob, cem], ns: [dev, test, stage]}
    world:
      nodes: 1
      age: 30
      lines:
        - kubectl create namespace <ns>
        - kubectl create role reader -n <ns> --verb=get,list --resource=pods
        - kubectl create rolebinding <user>-reads -n <ns> --role=reader --user=<user>
    form: choices
    ask:
      en: |
        The API server denies any request that a Role doesn't allow. <user> has one Role, which allows the verbs `get` and `list` on pods in the namespace <ns>.

        ? Which commands will the API server allow <user> to run?
      zh-Hans: |
        没有 Role 允许的请求，API 服务器一律拒绝。<user> 只绑定了一个 Role，可以在命名空间 <ns> 中对 Pod 执行 `get` 和 `list`。

        ? API 服务器允许 <user> 执行哪些命令？
    choices:
      - {text: "`kubectl get pods -n <ns>`", right: true, when: [{output: kubectl get pods -n <ns> --as <user>, contains: No resources found}], synonyms: ["get pods in <ns>", "list pods in <ns>"]}
      - {text: "`kubectl get pods`", when: [{not: [{output: kubectl get pods --as <user>, contains: Forbidden}]}], because: {en: "That lists pods in the default namespace.", zh-Hans: "这条命令查询的是 default 命名空间。"}, synonyms: [default namespace]}
      - {text: "`kubectl get pods -n <ns> -w`", when: [{output: kubectl auth can-i watch pods -n <ns> --as <user>, equals: "yes"}], because: {en: "watch is a separate verb.", zh-Hans: "watch 是单独的动词，需要另外授权。"}, synonyms: [watch, "-w"]}
      - {text: "`kubectl logs -n <ns> POD`", when: [{output: kubectl auth can-i get pods --subresource=log -n <ns> --as <user>, equals: "yes"}], because: {en: "Logs are a separate subresource, pods/log.", zh-Hans: "日志是单独的子资源 pods/log。"}, synonyms: [logs]}
    explain:
      en: "RBAC denies anything that a rule doesn't explicitly allow. To see a user's permissions, run `kubectl auth can-i --list -n <ns> --as <user>`."
      zh-Hans: "没有明确授权的操作，RBAC 一律拒绝。用 `kubectl auth can-i --list -n <ns> --as <user>` 可以查看用户的权限。"

  - id: give-a-right
    lesson: access-control
    step: grant
    vars: {user: [ann, bob, cem], ns: [dev, test, stage]}
    world: {nodes: 1, age: 30, lines: [kubectl create namespace <ns>]}
    ask:
      en: |
        The API server checks permissions with role-based access control (RBAC): a Role lists what's allowed, and a RoleBinding grants it to a user.

        ```
        kubectl create role ROLE -n NAMESPACE --verb=VERB,VERB --resource=KIND
        kubectl create rolebinding NAME -n NAMESPACE --role=ROLE --user=USER
        ```

        Let the user <user> `list` and `delete` pods in the namespace <ns>, but not in other namespaces.
      zh-Hans: |
        API 服务器通过 RBAC（基于角色的访问控制）鉴权：Role 列出允许的操作，RoleBinding 把这些权限授予用户。

        ```
        kubectl create role ROLE -n NAMESPACE --verb=VERB,VERB --resource=KIND
        kubectl create rolebinding NAME -n NAMESPACE --role=ROLE --user=USER
        ```

        请授权用户 <user> 对 Pod 执行 `list` 和 `delete`，范围仅限命名空间 <ns>。
    marks:
      - words: {en: "<user> can list pods in <ns> only", zh-Hans: "<user> 只能在 <ns> 中列出 Pod"}
        when: [{output: kubectl auth can-i list pods -n <ns> --as <user>, equals: "yes"}, {output: kubectl auth can-i list pods -n default --as <user>, equals: "no"}]
      - words: {en: "<user> can delete pods in <ns> only", zh-Hans: "<user> 只能在 <ns> 中删除 Pod"}
        when: [{output: kubectl auth can-i delete pods -n <ns> --as <user>, equals: "yes"}, {output: kubectl auth can-i delete pods -n default --as <user>, equals: "no"}]
    solution:
      - kubectl create role pod-cleaner -n <ns> --verb=list,delete --resource=pods
      - kubectl create rolebinding <user>-cleans -n <ns> --role=pod-cleaner --user=<user>
    attempts:
      - {lines: ["kubectl create clusterrole pod-cleaner --verb=list,delete --resource=pods", "kubectl create clusterrolebinding <user>-cleans --clusterrole=pod-cleaner --user=<user>"], earns: 0}
      - {lines: ["kubectl create role pod-cleaner -n <ns> --verb=list --resource=pods", "kubectl create rolebinding <user>-cleans -n <ns> --role=pod-cleaner --user=<user>"], earns: 50}
    explain:
      en: "A Role defines permissions in one namespace, and a RoleBinding grants them to a user. A ClusterRoleBinding would apply in every namespace."
      zh-Hans: "Role 定义某个命名空间内的权限，RoleBinding 把权限授予用户。如果用 ClusterRoleBinding，权限会在所有命名空间生效。"

  - id: nobody-counts
    step: controllers
    vars: {app: [shop, cart, blog], copies: [5, 6, 7], gone: [2, 3], left: <copies> - <gone>}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]}
    form: number
    ask:
      en: |
        The controller manager is down. You delete <gone> of the <copies> pods of the Deployment <app>.

        ? How many pods are there a minute later?
      zh-Hans: |
        控制器管理器停了。Deployment <app> 有 <copies> 个 Pod，你删除了其中 <gone> 个。

        ? 一分钟后还有几个 Pod？
    run: [stop kube-controller-manager, "kubectl delete $(kubectl get pods -o name | head -<gone>)", sleep 60]
    answer: {count: kubectl get pods -o name}
    wrong:
      - answer: <copies>
        because:
          en: "Replacing pods is the ReplicaSet controller's job, and it runs in the controller manager."
          zh-Hans: "补建 Pod 由 ReplicaSet 控制器负责，而这个控制器就运行在控制器管理器里。"
    explain:
      en: "The remaining pods keep running, and the desired state is still in etcd. When the controllers are back, they'll reconcile it and create the missing pods."
      zh-Hans: "剩下的 Pod 照常运行，期望状态也还保存在 etcd 里。控制器恢复后会继续调谐，补上缺少的 Pod。"

  - id: api-server-down
    step: kubectl
    vars: {app: [shop, cart, blog]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {clusterIP: 10.96.7.7, selector: {app: <app>}, ports: [{port: 80}]}}
      lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=2", "kubectl run client --image=nginx:1.27"]
    form: choices
    fails:
      - kubectl get pods
    ask:
      en: |
        The API server is down. The Service <app> has two pods behind it.

        ? What still works?
      zh-Hans: |
        API 服务器停了。Service <app> 后面有两个 Pod。

        ? 下面哪些说法成立？
    run: [stop kube-apiserver, sleep 10]
    choices:
      - text: {en: "Other pods can reach the Service <app>.", zh-Hans: "其他 Pod 能访问 Service <app>。"}
        right: true
        when: [{output: "on client curl -s -m 2 http://10.96.7.7", contains: Welcome to nginx}]
        synonyms: [service, traffic to the service, reach pods]
      - text: {en: "`kubectl get pods` lists the pods.", zh-Hans: "`kubectl get pods` 能列出 Pod。"}
        when: [{output: kubectl get pods, contains: Running}]
        synonyms: [kubectl get]
      - text: {en: "`kubectl scale` is queued and applied later.", zh-Hans: "`kubectl scale` 会排队，等恢复后再执行。"}
        because:
          en: "The request fails, and kubectl doesn't queue it."
          zh-Hans: "请求会直接失败，kubectl 不会排队。"
        synonyms: [scale]
      - text: {en: "`crictl ps` on a node lists its containers.", zh-Hans: "在节点上用 `crictl ps` 能列出容器。"}
        right: true
        when: [{output: on node-1 crictl ps, contains: Running}]
        synonyms: [crictl]
    explain:
      en: "Running containers and existing Service forwarding rules don't depend on the API server. Reading or changing objects does."
      zh-Hans: "运行中的容器和已有的 Service 转发规则都不依赖 API 服务器，读写对象才需要。"

  - id: through-the-api-server
    step: journey
    source: https://kubernetes.io/docs/concepts/architecture/
    form: order
    ask:
      en: "You run `kubectl run web --image=nginx`. The components coordinate through the API server. Put their steps in order."
      zh-Hans: "你执行了 `kubectl run web --image=nginx`。各组件通过 API 服务器协作，请给下面的步骤排序。"
    items:
      - text: {en: "The pod is written to etcd.", zh-Hans: "Pod 被写入 etcd。"}
        synonyms: [store]
      - text: {en: "The scheduler binds the pod to a node.", zh-Hans: "调度器把 Pod 绑定到节点。"}
        synonyms: [schedule]
      - text: {en: "The kubelet's watch delivers the pod.", zh-Hans: "kubelet 通过 watch 发现该 Pod。"}
        synonyms: [kubelet]
      - text: {en: "The runtime starts the container.", zh-Hans: "容器运行时启动容器。"}
        synonyms: [start]
    explain:
      en: "The pod is stored before it has a node. The scheduler doesn't call the kubelet. It records its choice through the API server, and the kubelet watches for pods that are bound to its node."
      zh-Hans: "Pod 先被保存，然后才分配节点。调度器不会调用 kubelet，而是通过 API 服务器记录调度结果；kubelet 则 watch 绑定到本节点的 Pod。"

  - id: static-ones
    step: static
    world: kubeadm
    form: number
    ask:
      en: |
        This is a default kubeadm cluster with one control plane node.

        ? How many static pods run on that node?
      zh-Hans: |
        这是一个默认配置的 kubeadm 集群，有一个控制平面节点。

        ? 该节点上有几个静态 Pod？
    answer: {count: "on control-plane ls /etc/kubernetes/manifests"}
    wrong:
      - answer: 3
        because:
          en: "etcd is a static pod too."
          zh-Hans: "etcd 也是静态 Pod。"
      - answer: 5
        because:
          en: "kube-proxy isn't a static pod. It runs as a DaemonSet."
          zh-Hans: "kube-proxy 不是静态 Pod，而是以 DaemonSet 的方式运行。"
    hints:
      - en: "`on control-plane ls /etc/kubernetes/manifests`"
        zh-Hans: "`on control-plane ls /etc/kubernetes/manifests`"
    explain:
      en: "They're etcd, the API server, the controller manager and the scheduler. The kubelet starts them from files, so the control plane can start before there's an API server."
      zh-Hans: "分别是 etcd、API 服务器、控制器管理器和调度器。kubelet 直接根据文件启动这些 Pod，所以还没有 API 服务器时，控制平面也能启动。"

  - id: where-it-is-kept
    lesson: etcd
    step: keys
    vars: {name: [settings, options, colors], ns: [dev, test, stage]}
    world: {nodes: 1, age: 30, lines: [kubectl create namespace <ns>, "kubectl create configmap <name> -n <ns> --from-literal=a=b"]}
    form: word
    ask:
      en: |
        The ConfigMap <name> is in the namespace <ns>.

        ? What is its key in etcd? The key starts with `/registry/`.
      zh-Hans: |
        命名空间 <ns> 中有一个名为 <name> 的 ConfigMap。

        ? 这个对象在 etcd 里的键是什么？键以 `/registry/` 开头。
    answer: {output: "etcdctl get /registry/configmaps/<ns>/<name> --keys-only | head -1"}
    wrong:
      - /registry/<ns>/configmaps/<name>
      - /registry/configmaps/<name>
    hints:
      - en: "`etcdctl get /registry --prefix --keys-only` lists all keys."
        zh-Hans: "`etcdctl get /registry --prefix --keys-only` 会列出所有键。"
    explain:
      en: "The key contains the resource type, the namespace and the name, in that order. Listing a namespace's ConfigMaps is therefore a single range read."
      zh-Hans: "键依次由资源类型、命名空间和名称组成，所以列出某个命名空间的全部 ConfigMap，只需要一次范围查询。"

  - id: without-scheduler
    step: who-decides
    vars: {pod: [ann, bob, cem], k: [1, 2]}
    world: {nodes: 2, age: 30, lines: [stop kube-scheduler]}
    ask:
      en: "The scheduler is down. Without starting it, run a pod named <pod> with the image nginx:1.27 on node-<k>."
      zh-Hans: "调度器停了。请在不启动调度器的前提下，让名为 <pod>、镜像为 nginx:1.27 的 Pod 在 node-<k> 上运行。"
    marks:
      - words: {en: "<pod> is running nginx:1.27", zh-Hans: "<pod> 正在运行 nginx:1.27"}
        when: [{object: pod/<pod>, path: .status.phase, equals: Running}, {object: pod/<pod>, path: ".spec.containers[0].image", equals: "nginx:1.27"}]
      - words: {en: "The pod is on node-<k>, and the scheduler wasn't used", zh-Hans: "Pod 在 node-<k> 上，且没有经过调度器"}
        when: [{object: pod/<pod>, path: .spec.nodeName, equals: node-<k>}, {object: pod/<pod>, path: .status.phase, equals: Running}, {not: [{output: kubectl get events, contains: default-scheduler}]}]
    solution: "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"nodeName\":\"node-<k>\"}}'"
    attempts:
      - {lines: "kubectl run <pod> --image=nginx:1.27", earns: 0}
      - {lines: "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"nodeSelector\":{\"kubernetes.io/hostname\":\"node-<k>\"}}}'", earns: 0}
    hints:
      - en: "The scheduler sets one field in the pod's spec. You can set it yourself when you create the pod."
        zh-Hans: "调度器只是设置 Pod 的一个字段，创建 Pod 时可以自己填上。"
    explain:
      en: "Setting `spec.nodeName` bypasses the scheduler. The kubelet still rejects a pod that doesn't fit on the node."
      zh-Hans: "设置 `spec.nodeName` 就绕过了调度器。不过节点资源不足时，kubelet 仍会拒绝该 Pod。"

  - id: missed-while-down
    step: late
    vars: {app: [shop, cart, blog], first: [5, 6], last: [3, 4]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27"]}
    form: number
    ask:
      en: |
        The Deployment <app> has one pod. While the controller manager is down, you scale it to <first> replicas, then to <last>.

        ? How many pods does the ReplicaSet controller create when it's back?
      zh-Hans: |
        Deployment <app> 有 1 个 Pod。控制器管理器停止期间，你先把副本数改为 <first>，又改为 <last>。

        ? ReplicaSet 控制器恢复后会新建几个 Pod？
    run:
      - kubectl label pods --all old=yes
      - stop kube-controller-manager
      - kubectl scale deployment <app> --replicas=<first>
      - kubectl scale deployment <app> --replicas=<last>
      - start kube-controller-manager
      - sleep 30
    answer: {count: "kubectl get pods -l '!old' -o name"}
    wrong: [0, <last>]
    explain:
      en: Controllers are level-triggered. They don't replay the changes that they missed. They see one pod where you want <last>, and create the rest.
      zh-Hans: 控制器是水平触发的：先 List 当前的对象，再从现有的 1 个 Pod 调谐到期望的 <last> 个，不会重放错过的变更。
