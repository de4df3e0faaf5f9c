format: 1

worlds:
  disk:
    nodes: 1
    age: 20
    objects:
      - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: local-path, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}}
      - claim.yaml

questions:
  # https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
  # A container restart remounts a subPath: https://github.com/kubernetes/kubernetes/pull/89629
  - id: configmap-updates
    lesson: configuration-and-storage
    step: updates
    topics: [configmaps-and-secrets]
    ask: {en: "What happens when you update a ConfigMap?", zh-Hans: 修改 ConfigMap 后会发生什么？}
    answer:
      en: It depends on how the pod consumes it. If it's mounted as a volume, the kubelet updates the files, usually within a minute or so, and the application has to reload them. Environment variables and subPath mounts don't change until the container restarts. The edit doesn't trigger a rollout either, so I run a rollout restart, or put a hash of the config in the pod template so that it happens automatically.
      zh-Hans: 要看 Pod 怎么用。以卷的方式挂载时，kubelet 通常一分钟左右就会更新文件，但应用要自己重新加载。环境变量和 subPath 挂载不会热更新，要等容器重启。修改 ConfigMap 也不会触发滚动更新，所以我一般执行 rollout restart，或者把配置的哈希值写进 Pod 模板，让配置变更自动触发发布。
    points:
      - en: Volumes are updated after a delay.
        zh-Hans: 卷会延迟更新
      - en: Environment variables and subPath mounts need a restart.
        zh-Hans: 环境变量和 subPath 挂载需要重启
      - en: The application has to reload its files.
        zh-Hans: 应用需要重新加载文件
      - en: An edit doesn't trigger a rollout.
        zh-Hans: 修改不会触发滚动更新
    followUps:
      - ask: {en: "A container reads one ConfigMap key both as an environment variable and as a file in a volume, without subPath. Five minutes after you edit the key, what has the new value?", zh-Hans: "容器同时以环境变量和卷文件（未用 subPath）读取 ConfigMap 的同一个键。修改这个键五分钟后，哪里是新值？"}
        right: {en: "Only the file", zh-Hans: "只有文件"}
        wrong:
          - {en: "Only the variable", zh-Hans: "只有环境变量"}
          - {en: "Both, after an automatic rollout", zh-Hans: "都是，Pod 已自动滚动更新"}
          - {en: "Neither, until a restart", zh-Hans: "都不是，要等重启"}
        explain: {en: "The kubelet refreshes mounted files. Variables are set when the container starts, and the edit doesn't trigger a rollout.", zh-Hans: "kubelet 会刷新挂载的文件。环境变量在容器启动时就定了，修改 ConfigMap 也不会触发滚动更新。"}
      - ask: {en: "A container mounts one key of a ConfigMap with `subPath`. You edit that key. When does the file change?", zh-Hans: "容器用 `subPath` 挂载了 ConfigMap 的一个键。你修改了这个键，文件什么时候更新？"}
        right: {en: "Not while that container runs", zh-Hans: "该容器运行期间不会更新"}
        wrong:
          - {en: "Within about a minute", zh-Hans: "大约 1 分钟之内"}
          - {en: "When the app reopens it", zh-Hans: "应用重新打开文件时"}
        explain: {en: "A subPath mount doesn't receive updates. Mount the whole volume, or restart the pods.", zh-Hans: "subPath 挂载收不到更新。要么挂载整个卷，要么重启 Pod。"}
    next:
      ask: {en: "How do you roll back a bad configuration change?", zh-Hans: 配置改错了怎么回滚？}
      answer:
        en: A rollout undo restores only the pod template, not the ConfigMap's contents. So I give each version of the ConfigMap its own name and keep the old ones. Then a config change is a normal rollout that I can undo.
        zh-Hans: rollout undo 只恢复 Pod 模板，不恢复 ConfigMap 的内容。所以我会给每个版本的 ConfigMap 单独命名，并保留旧版本。这样改配置就是一次普通的发布，可以直接回滚。
    show:
      world:
        nodes: 1
        age: 10
        objects: [shop.yaml]
        lines: [kubectl create configmap settings --from-literal=LOG_LEVEL=info, sleep 60]
      words: {en: The volume gets the new value. The subPath mount keeps the old one., zh-Hans: 卷里是新值，subPath 挂载还是旧值。}
      run:
        - kubectl patch configmap settings -p '{"data":{"LOG_LEVEL":"debug"}}'
        - sleep 120
        - kubectl exec deploy/shop -- grep . /config/LOG_LEVEL /etc/level

  # https://kubernetes.io/docs/concepts/security/secrets-good-practices/
  - id: secret-security
    lesson: configuration-and-storage
    step: base64
    topics: [configmaps-and-secrets]
    ask: {en: "How secure are Secrets?", zh-Hans: Secret 安全吗？}
    answer:
      en: Not very, by default. The values are only Base64-encoded, and they're unencrypted in etcd unless you enable encryption at rest. The benefit over a ConfigMap is that you can control access separately. So I enable encryption, ideally with a KMS, restrict get, list and watch with RBAC, and keep plain Secrets out of Git by syncing them from a secrets manager. And anyone who can create pods in a namespace can read its Secrets.
      zh-Hans: 默认并不算安全。值只是做了 Base64 编码，不开启静态加密的话，etcd 里存的也是明文。相比 ConfigMap，好处是可以单独控制权限。生产上我会开启静态加密，最好对接 KMS；用 RBAC 收紧 get、list 和 watch；明文不进 Git，从密钥管理系统同步。还要注意，能创建 Pod 的人就能读到同一命名空间的 Secret。
    points:
      - en: Base64 is encoding, not encryption.
        zh-Hans: Base64 是编码，不是加密
      - en: Encryption at rest has to be enabled.
        zh-Hans: 静态加密需要单独开启
      - en: Restrict access with RBAC.
        zh-Hans: 用 RBAC 限制访问
      - en: Creating pods gives access to Secrets.
        zh-Hans: 能创建 Pod 就能读到 Secret
    followUps:
      - ask: {en: "An unencrypted etcd snapshot leaks from a cluster with default settings. What does it take to read the Secrets in it?", zh-Hans: "某集群使用默认配置，一份未加密的 etcd 快照泄露了。要读出里面的 Secret，还需要什么？"}
        right: {en: "Nothing but the snapshot file", zh-Hans: "有快照文件就够了"}
        wrong:
          - {en: "The private key of the cluster's CA", zh-Hans: "集群 CA 证书的私钥"}
          - {en: "RBAC permission to get Secrets", zh-Hans: "读取 Secret 的 RBAC 权限"}
        explain: {en: "Secrets are unencrypted in etcd unless you enable encryption at rest. RBAC protects the API, not a copy of the data.", zh-Hans: "不开启静态加密，Secret 在 etcd 里就是明文。RBAC 保护的是 API，管不到数据的副本。"}
      - ask: {en: "A developer can create pods in a namespace, but can't get its Secrets. Can they obtain a Secret's value?", zh-Hans: "某开发者可以在命名空间里创建 Pod，但没有读取 Secret 的权限。这个人能拿到 Secret 的值吗？"}
        right: {en: "Yes, by mounting it in a pod", zh-Hans: "能，挂载到 Pod 里就行"}
        wrong:
          - {en: "No, RBAC rejects such a pod", zh-Hans: "不能，RBAC 会拒绝这样的 Pod"}
          - {en: "Yes, but only if encryption at rest is off", zh-Hans: "能，但仅限没开静态加密时"}
        explain: {en: "A pod can mount any Secret in its namespace, and receives the plain value. Permission to create pods amounts to reading those Secrets.", zh-Hans: "Pod 可以挂载本命名空间的任何 Secret，拿到的是明文。能创建 Pod，就等于能读这些 Secret。"}
      - ask: {en: "A role allows `list` on Secrets, but not `get`. What can its user see?", zh-Hans: "某个角色允许对 Secret 执行 `list`，但不允许 `get`。用户能看到什么？"}
        study: false
        right: {en: "The names and the values", zh-Hans: "名称和值都能看到"}
        wrong:
          - {en: "Only the names", zh-Hans: "只能看到名称"}
          - {en: "The keys, with masked values", zh-Hans: "能看到键，值被隐藏"}
        explain: {en: "A list response contains whole objects, so `-o yaml` shows the data. Restrict list and watch as tightly as get.", zh-Hans: "list 返回的是完整的对象，加上 `-o yaml` 就能看到数据。list 和 watch 要像 get 一样严格限制。"}
    next:
      ask: {en: "Would you use an environment variable or a volume?", zh-Hans: 用环境变量还是用卷？}
      answer:
        en: A volume, if the application supports it. Files can be rotated without a restart, while environment variables are inherited by child processes and tend to end up in logs and crash reports.
        zh-Hans: 应用支持的话，优先用卷。文件不用重启就能轮换；环境变量会被子进程继承，也容易出现在日志和崩溃报告里。
    show:
      world: {nodes: 1, age: 10}
      words: {en: Decoding a Secret takes no key., zh-Hans: 解码 Secret 不需要密钥。}
      run:
        - kubectl create secret generic db --from-literal=password=tulip-42
        - kubectl get secret db -o jsonpath='{.data.password}' | base64 -d; echo

  # https://kubernetes.io/docs/concepts/storage/persistent-volumes/#lifecycle-of-a-volume-and-claim
  - id: pv-pvc-storage-class
    lesson: configuration-and-storage
    step: claims
    topics: [persistent-storage]
    ask: {en: "How do PVs, PVCs and StorageClasses relate?", zh-Hans: PV、PVC 和 StorageClass 是什么关系？}
    answer:
      en: A PV is a cluster-scoped object that represents real storage. A PVC is a namespaced request for a size and an access mode, and it binds to exactly one PV. Pods refer to the claim, so manifests don't depend on the storage backend. An administrator can create PVs by hand, but usually the claim names a StorageClass, and that class's provisioner, typically a CSI driver, creates the volume on demand.
      zh-Hans: PV 是集群级对象，代表实际的存储。PVC 属于命名空间，声明需要的容量和访问模式，与 PV 一对一绑定。Pod 只引用 PVC，所以清单和底层存储是解耦的。PV 可以由管理员手动创建，但更常见的是动态供给：PVC 指定 StorageClass，由对应的 provisioner（一般是 CSI 驱动）按需创建卷。
    points:
      - en: A PV is the storage, and a PVC is the request.
        zh-Hans: PV 是存储，PVC 是申请
      - en: They bind one to one.
        zh-Hans: PV 与 PVC 一对一绑定
      - en: Pods refer to the PVC.
        zh-Hans: Pod 引用的是 PVC
      - en: A StorageClass enables dynamic provisioning.
        zh-Hans: StorageClass 用于动态供给
    followUps:
      - ask: {en: "A 10 GiB claim is bound to a 100 GiB PV. How much of that PV can a second claim get?", zh-Hans: "一个 10 GiB 的 PVC 绑定了 100 GiB 的 PV。第二个 PVC 还能从这个 PV 分到多少？"}
        right: {en: "None of its capacity", zh-Hans: "一点也分不到"}
        wrong:
          - {en: "The remaining 90 GiB", zh-Hans: "剩下的 90 GiB"}
          - {en: "All of it, shared with the first", zh-Hans: "与第一个共用全部容量"}
        explain: {en: "Binding is one to one, whatever the sizes. The second claim needs another PV.", zh-Hans: "PV 和 PVC 是一对一绑定的，与容量无关。第二个 PVC 需要另一个 PV。"}
      - ask: {en: "A PVC is in the namespace `dev`. A pod in `prod` gives that claim's name as its claimName. Does it get the volume?", zh-Hans: "PVC 在 `dev` 命名空间。`prod` 里的 Pod 在 claimName 中写了这个 PVC 的名称，能挂上这个卷吗？"}
        study: false
        right: {en: "No, because claims are namespaced", zh-Hans: "不能，PVC 属于命名空间"}
        wrong:
          - {en: "Yes, because PVs are cluster-scoped", zh-Hans: "能，PV 是集群级别的资源"}
          - {en: "Yes, if it's ReadWriteMany", zh-Hans: "能，前提是 ReadWriteMany"}
        explain: {en: "The PV is cluster-scoped, but a pod reaches it through a claim in the pod's own namespace.", zh-Hans: "PV 虽然是集群级别的，但 Pod 只能通过本命名空间的 PVC 使用 PV。"}
    next:
      ask: {en: "A PVC is stuck in Pending. What do you check?", zh-Hans: PVC 一直 Pending，怎么排查？}
      answer:
        en: I start with its events. With WaitForFirstConsumer, it may just be waiting for a pod. Otherwise I check that the class exists and its provisioner is running, or for static PVs, that one matches the class, size and access mode.
        zh-Hans: 先看事件。如果是 WaitForFirstConsumer，可能只是在等 Pod。否则检查 StorageClass 是否存在、provisioner 是否正常；静态供给则看有没有 StorageClass、容量和访问模式都匹配的 PV。
    show:
      world: disk
      run:
        - kubectl get pvc -o custom-columns=CLAIM:.metadata.name,STATUS:.status.phase,VOLUME:.spec.volumeName
        - kubectl get pv -o custom-columns=CLAIM:.spec.claimRef.name,CLASS:.spec.storageClassName
      words:
        en: The claim and the volume refer to each other. This volume was created by hand, and it has the class that the claim asks for.
        zh-Hans: PVC 和 PV 互相引用。这个 PV 是手动创建的，StorageClass 与 PVC 要求的一致。

  # https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
  - id: volume-access-modes
    lesson: configuration-and-storage
    step: access-modes
    topics: [persistent-storage]
    ask: {en: "What access modes can a PersistentVolume have?", zh-Hans: PV 有哪些访问模式？}
    answer:
      en: There are four. ReadWriteOnce is read-write on one node, so several pods on that node can share it. ReadWriteOncePod limits it to a single pod. ReadOnlyMany and ReadWriteMany allow many nodes. What you can use depends on the backend. Cloud block disks are normally ReadWriteOnce, and ReadWriteMany generally needs a shared filesystem, like NFS or CephFS. For a replicated database, I'd use a StatefulSet with one claim per replica.
      zh-Hans: 一共四种。ReadWriteOnce 是单节点读写，同一节点上的多个 Pod 可以共用；ReadWriteOncePod 才是只允许一个 Pod；ReadOnlyMany 和 ReadWriteMany 是多节点只读和多节点读写。能用哪种取决于后端：云盘一般只支持 RWO，RWX 通常需要 NFS、CephFS 这类共享文件系统。多副本数据库我会用 StatefulSet，每个副本一个 PVC。
    points:
      - en: ReadWriteOnce means one node.
        zh-Hans: ReadWriteOnce 限制的是节点
      - en: ReadWriteOncePod means one pod.
        zh-Hans: ReadWriteOncePod 限制的是 Pod
      - en: ReadOnlyMany and ReadWriteMany allow many nodes.
        zh-Hans: ReadOnlyMany 和 ReadWriteMany 允许多个节点
      - en: Support depends on the storage backend.
        zh-Hans: 是否支持取决于存储后端
    followUps:
      - ask: {en: "A pod on node-1 uses a ReadWriteOnce disk. Which other pods can write to the same claim at the same time?", zh-Hans: "node-1 上的一个 Pod 正在使用 ReadWriteOnce 的磁盘。还有哪些 Pod 能同时写这个 PVC？"}
        right: {en: "Other pods on node-1", zh-Hans: "node-1 上的其他 Pod"}
        wrong:
          - {en: "Pods on any node", zh-Hans: "任意节点上的 Pod"}
          - {en: "No other pod", zh-Hans: "其他 Pod 都不行"}
        explain: {en: "\"Once\" means one node, not one pod. To allow a single pod, use ReadWriteOncePod.", zh-Hans: "Once 指的是一个节点，不是一个 Pod。要限定单个 Pod，应使用 ReadWriteOncePod。"}
      - ask: {en: "You request ReadWriteMany from a class that provides ordinary cloud block disks. What do you get?", zh-Hans: "向只提供普通云盘的 StorageClass 申请 ReadWriteMany。结果是什么？"}
        right: {en: "A claim that can't be provisioned", zh-Hans: "PVC 一直分不到卷"}
        wrong:
          - {en: "A disk that Kubernetes shares over NFS", zh-Hans: "Kubernetes 通过 NFS 共享的磁盘"}
          - {en: "A synchronized copy on each node", zh-Hans: "每个节点一份同步的副本"}
        explain: {en: "An access mode asks for something that the backend has to support. Kubernetes doesn't add sharing.", zh-Hans: "访问模式需要存储后端本身支持，Kubernetes 不会额外提供共享能力。"}
    next:
      ask: {en: "Why can a rolling update hang with a Multi-Attach error?", zh-Hans: 滚动更新为什么会卡在 Multi-Attach 错误？}
      answer:
        en: The new pod landed on another node while the old pod still holds the ReadWriteOnce disk, and the rollout won't stop the old pod until the new one is ready. The Recreate strategy or a StatefulSet avoids that.
        zh-Hans: 新 Pod 调度到了另一个节点，而 RWO 云盘还被旧 Pod 占着；滚动更新又要等新 Pod 就绪才停旧 Pod，于是互相等待。改用 Recreate 策略或 StatefulSet 就能避免。
    show:
      world:
        nodes: 1
        age: 20
        objects:
          - claim.yaml
          - {apiVersion: v1, kind: PersistentVolume, metadata: {name: archive}, spec: {storageClassName: local-path, capacity: {storage: 1Gi}, accessModes: [ReadOnlyMany], hostPath: {path: /data}}}
      run:
        - kubectl get pv,pvc -o custom-columns=KIND:.kind,MODES:.spec.accessModes,STATUS:.status.phase
      words:
        en: The claim needs ReadWriteOnce, which this volume doesn't offer, so they don't bind.
        zh-Hans: PVC 需要 ReadWriteOnce，而这个 PV 不提供，所以无法绑定。

  # https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
  - id: deleting-a-pvc
    lesson: configuration-and-storage
    step: reclaim
    topics: [persistent-storage]
    ask: {en: "What happens when you delete a PVC?", zh-Hans: 删除 PVC 会怎样？}
    answer:
      en: If a pod is still using it, a finalizer keeps it in Terminating until that pod is gone. After that, the PV's reclaim policy decides. With Delete, the default for dynamic provisioning, the PV and the underlying disk are deleted. With Retain, the data stays and the PV becomes Released, and it won't bind again until you step in. For production data I use Retain, and I still take backups.
      zh-Hans: 如果还有 Pod 在用，finalizer 会让 PVC 停在 Terminating，直到 Pod 删除。之后看 PV 的回收策略：动态供给默认是 Delete，PV 和底层磁盘都会被删掉；Retain 会保留数据，PV 变成 Released，需要人工处理才能再次绑定。生产数据我会用 Retain，同时照常做备份。
    points:
      - en: A PVC that's in use stays Terminating.
        zh-Hans: 使用中的 PVC 会停在 Terminating
      - en: Delete removes the PV and its data.
        zh-Hans: Delete 会删除 PV 和数据
      - en: Delete is the default for dynamic provisioning.
        zh-Hans: 动态供给默认使用 Delete
      - en: Retain leaves the PV Released.
        zh-Hans: Retain 会让 PV 变为 Released
    followUps:
      - ask: {en: "You delete two unused PVCs. The PV of one has the reclaim policy Retain, and the PV of the other has Delete. Whose data survives?", zh-Hans: "你删除了两个没人使用的 PVC，对应 PV 的回收策略分别是 Retain 和 Delete。哪个 PV 的数据还在？"}
        right: {en: "The Retain volume's", zh-Hans: "策略为 Retain 的"}
        wrong:
          - {en: "The Delete volume's", zh-Hans: "策略为 Delete 的"}
          - {en: "Both volumes'", zh-Hans: "两个都在"}
          - {en: "Neither volume's", zh-Hans: "两个都不在"}
        explain: {en: "Retain leaves the PV Released, with its data. Delete removes both the PV and the disk behind it.", zh-Hans: "Retain 会保留数据，PV 变为 Released。Delete 会把 PV 和底层磁盘一起删除。"}
      - ask: {en: "You delete a PVC while a running pod uses it. What happens?", zh-Hans: "运行中的 Pod 正在使用某个 PVC，你把这个 PVC 删了。会怎样？"}
        right: {en: "The PVC is Terminating until the pod is gone", zh-Hans: "PVC 停在 Terminating，等 Pod 消失"}
        wrong:
          - {en: "The finalizer kills the pod to free the PVC", zh-Hans: "Finalizer 杀掉 Pod，释放 PVC"}
          - {en: "The pod keeps running without its volume", zh-Hans: "Pod 继续运行，但卷被卸载"}
          - {en: "The API server rejects the deletion", zh-Hans: "API 服务器拒绝删除请求"}
        explain: {en: "The deletion is accepted, and a finalizer delays it. The pod goes on using the volume, and the finalizer never stops it.", zh-Hans: "删除请求会被接受，只是被 Finalizer 推迟。Pod 照常使用卷，Finalizer 不会停止 Pod。"}
      - ask: {en: "A retained PV is Released. You create a new PVC with the deleted one's name. Does it bind to that PV?", zh-Hans: "策略为 Retain 的 PV 处于 Released。你新建了一个与原来同名的 PVC，能绑定到这个 PV 吗？"}
        step: released
        right: {en: "Not until you clear the PV's claimRef", zh-Hans: "清除 PV 的 claimRef 之后才能"}
        wrong:
          - {en: "Yes, because the names match", zh-Hans: "能，因为名称相同"}
          - {en: "Yes, after its data is erased", zh-Hans: "能，但数据会先被清空"}
        explain: {en: "The PV still refers to the old claim by its UID. That keeps the data from going to a new claim by accident.", zh-Hans: "PV 仍然通过 UID 指向原来的 PVC，以免数据被意外交给新的 PVC。"}
    next:
      ask: {en: "How do you reuse a Released PV?", zh-Hans: Released 的 PV 如何重新使用？}
      answer:
        en: I remove its claimRef, which makes it Available, and create a PVC that names it in volumeName. To keep another claim from taking it first, I can point claimRef at the new PVC's name and namespace instead.
        zh-Hans: 删除 claimRef，让 PV 变回 Available，再创建 PVC 并用 volumeName 指定这个 PV。如果担心被别的 PVC 抢先绑定，可以直接把 claimRef 改成新 PVC 的名称和命名空间。
    show:
      world: disk
      run:
        - kubectl delete pvc orders-data; sleep 5
        - kubectl get pv -o custom-columns=POLICY:.spec.persistentVolumeReclaimPolicy,STATUS:.status.phase
      words:
        en: With Retain, the volume is Released and keeps its data.
        zh-Hans: 回收策略是 Retain，所以 PV 变为 Released，数据仍然保留。

  # https://kubernetes.io/docs/concepts/configuration/
  - id: configmap-or-secret
    lesson: configuration-and-storage
    step: secret
    topics: [configmaps-and-secrets]
    ask:
      en: When do you use a ConfigMap, and when a Secret?
      zh-Hans: ConfigMap 和 Secret 分别在什么时候用？
    answer:
      en: Both keep configuration out of the image, so one image runs in every environment. A ConfigMap is for ordinary settings, and a Secret is for sensitive values like passwords, tokens and TLS keys. A pod consumes either one as environment variables or as files in a volume, and it has to be in the same namespace. Each is limited to 1 MiB. A Secret is only Base64-encoded, so its protection comes from RBAC and encryption at rest.
      zh-Hans: 作用都是把配置与镜像解耦，让同一个镜像用于各个环境。普通配置放 ConfigMap，密码、令牌和私钥等敏感信息放 Secret。Pod 可以通过环境变量或挂载卷来使用，但必须在同一个命名空间，大小都不能超过 1 MiB。Secret 只是 Base64 编码，安全要靠 RBAC 和静态加密。
    points:
      - en: Both separate configuration from the image.
        zh-Hans: 都把配置与镜像解耦
      - en: Secrets are for sensitive values.
        zh-Hans: Secret 用于敏感信息
      - en: Pods use them as environment variables or files.
        zh-Hans: 通过环境变量或挂载卷使用
    followUps:
      - ask: {en: "Pods in the namespaces `dev` and `prod` need to mount the same settings. How do you provide them?", zh-Hans: "`dev` 和 `prod` 两个命名空间的 Pod 要挂载同一份配置。该怎么提供？"}
        step: scene
        right: {en: "Create a ConfigMap in each namespace", zh-Hans: "在两个命名空间各建一个 ConfigMap"}
        wrong:
          - {en: "Create one ConfigMap in `default`", zh-Hans: "在 `default` 里建一个 ConfigMap"}
          - {en: "Share one ConfigMap through a RoleBinding", zh-Hans: "用 RoleBinding 共享一个 ConfigMap"}
        explain: {en: "A pod can mount ConfigMaps and Secrets from its own namespace only. RBAC doesn't change that.", zh-Hans: "Pod 只能挂载本命名空间的 ConfigMap 和 Secret，RBAC 也改变不了这一点。"}
      - ask: {en: "With default settings, what protects a password better in a Secret than in a ConfigMap?", zh-Hans: "默认设置下，密码放在 Secret 里比放在 ConfigMap 里安全在哪里？"}
        right: {en: "RBAC can restrict Secrets separately", zh-Hans: "可以单独限制访问权限"}
        wrong:
          - {en: "Base64 encrypts the value", zh-Hans: "Base64 会对值加密"}
          - {en: "Secrets aren't stored in etcd", zh-Hans: "Secret 不保存在 etcd 里"}
        explain: {en: "Base64 is only an encoding, and both kinds are in etcd. Encryption at rest has to be turned on.", zh-Hans: "Base64 只是编码，两种对象都保存在 etcd 里。静态加密需要另外开启。"}
    next:
      ask:
        en: What if a pod refers to one that doesn't exist?
        zh-Hans: Pod 引用的对象不存在会怎样？
      answer:
        en: Unless the reference is optional, the container doesn't start. You see CreateContainerConfigError for a variable, or a FailedMount event for a volume.
        zh-Hans: 除非引用标记为 optional，否则容器不会启动：环境变量会报 CreateContainerConfigError，卷会产生 FailedMount 事件。
    show:
      world:
        nodes: 1
        age: 5
        lines:
          - kubectl create configmap app --from-literal=color=blue
          - kubectl create secret generic app --from-literal=color=blue
      run:
        - kubectl get configmap/app secret/app -o custom-columns=KIND:.kind,COLOR:.data.color
      words:
        en: Both hold the same value. The Secret's copy is only Base64-encoded.
        zh-Hans: 两个对象保存的值相同，Secret 只是多做了 Base64 编码。
