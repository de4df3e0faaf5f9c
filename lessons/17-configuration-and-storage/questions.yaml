format: 1
lesson: configuration-and-storage

questions:
  - id: configmap-file-count
    step: consume
    study: {step: scene}
    vars: {app: [shop, cart, blog]}
    source: https://kubernetes.io/docs/concepts/configuration/configmap/#using-configmaps-as-files-from-a-pod
    form: choice
    ask:
      en: A ConfigMap named `<app>` has the keys `HOST` and `PORT`. A pod mounts it as a volume at `/config`. Which file has the value of `PORT`?
      zh-Hans: ConfigMap `<app>` 有 `HOST` 和 `PORT` 两个键，以卷的方式挂载到 Pod 的 `/config`。`PORT` 的值在哪个文件里？
    choices:
      - {text: "`/config/PORT`", right: true, synonyms: [named after the key, file named PORT]}
      - {text: "`/config/<app>`"}
      - {text: "`/config/<app>/PORT`"}
    explain:
      en: Each key becomes a file in the mounted directory. The ConfigMap's name isn't part of the path.
      zh-Hans: 每个键对应挂载目录下的一个文件，路径中不包含 ConfigMap 的名称。

  - id: configmap-env-after-edit
    step: updates
    vars: {old: [info, warn], new: [debug, trace]}
    world:
      nodes: 1
      age: 10
      lines:
        - kubectl create configmap settings --from-literal=LEVEL=<old>
        - kubectl create deployment app --image=nginx:1.27
        - kubectl set env deployment app --from=configmap/settings
        - sleep 10
    form: word
    ask:
      en: A running container gets the environment variable `LEVEL=<old>` from a ConfigMap. You change the ConfigMap's value to `<new>`. What is the variable's value five minutes later?
      zh-Hans: 运行中的容器从 ConfigMap 获得了环境变量 `LEVEL=<old>`。你把 ConfigMap 里的值改成了 `<new>`。五分钟后，这个环境变量的值是什么？
    run:
      - kubectl patch configmap settings -p '{"data":{"LEVEL":"<new>"}}'
      - sleep 300
    answer: {output: kubectl exec deploy/app -- printenv LEVEL}
    synonyms: ["LEVEL=<old>", the old value, unchanged, the same value]
    wrong:
      - answer: <new>
        because: {en: Changing a ConfigMap doesn't restart containers., zh-Hans: 修改 ConfigMap 不会重启容器。}
      - the new value
      - "LEVEL=<new>"
      - empty
    explain:
      en: The environment is set when the container starts. Use `kubectl rollout restart` to pick up the new value.
      zh-Hans: 环境变量在容器启动时就确定了。要让新值生效，可以执行 `kubectl rollout restart`。

  - id: configmap-live-updates
    step: updates
    source: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
    form: choices
    ask:
      en: Which of these are updated in a running container when their source changes?
      zh-Hans: 修改 ConfigMap 或 Secret 后，运行中的容器里哪些内容会自动更新？
    choices:
      - {text: {en: A ConfigMap mounted as a directory, zh-Hans: 按目录挂载的 ConfigMap}, right: true, synonyms: [ConfigMap directory, ConfigMap volume]}
      - {text: {en: A Secret mounted as a directory, zh-Hans: 按目录挂载的 Secret}, right: true, synonyms: [Secret directory, Secret volume]}
      - {text: {en: A ConfigMap key mounted with `subPath`, zh-Hans: 用 `subPath` 挂载的 ConfigMap 键}, synonyms: [subPath]}
      - {text: {en: An environment variable from a Secret, zh-Hans: 来自 Secret 的环境变量}, synonyms: [environment variable, env]}
    explain:
      en: The kubelet refreshes volumes after a delay. A `subPath` mount keeps the original file, and a process keeps its original environment.
      zh-Hans: kubelet 会在一段延迟后更新卷。`subPath` 挂载始终指向最初的文件，进程的环境变量也不会再变。

  - id: configmap-other-namespace
    step: scene
    vars: {ns: [staging, prod, test]}
    source: https://kubernetes.io/docs/concepts/configuration/configmap/#configmaps-and-pods
    form: choice
    ask:
      en: A pod in `<ns>` mounts the ConfigMap `settings`, which exists only in `default`. What happens?
      zh-Hans: 命名空间 `<ns>` 中的 Pod 要挂载 ConfigMap `settings`，但这个 ConfigMap 只存在于 `default`。会发生什么？
    choices:
      - {text: {en: The pod stays in `ContainerCreating`., zh-Hans: Pod 一直处于 `ContainerCreating`。}, right: true, synonyms: [ContainerCreating, stuck, "can't start", mount fails, ConfigMap mount fails, FailedMount, "can't mount", container creating]}
      - {text: {en: The pod uses the ConfigMap from `default`., zh-Hans: Pod 使用 `default` 中的 ConfigMap。}, synonyms: [uses default, falls back to default]}
      - {text: {en: The API server rejects the pod., zh-Hans: API 服务器拒绝创建 Pod。}, synonyms: [rejected]}
    explain:
      en: A pod can only mount ConfigMaps from its own namespace. The kubelet retries the mount until the ConfigMap exists there.
      zh-Hans: Pod 只能挂载同一命名空间的 ConfigMap。kubelet 会不断重试，直到该命名空间里有了这个 ConfigMap。

  - id: secret-readers
    step: base64
    source: https://kubernetes.io/docs/concepts/configuration/secret/
    form: choices
    ask:
      en: A cluster doesn't use encryption at rest. Who can recover a password that's stored in a Secret?
      zh-Hans: 集群没有启用静态加密。哪些人能拿到 Secret 里的密码？
    choices:
      - {text: {en: Anyone with a backup of etcd, zh-Hans: 持有 etcd 备份的人}, right: true, synonyms: [etcd, backup]}
      - {text: {en: Anyone who can create pods in its namespace, zh-Hans: 能在该命名空间创建 Pod 的人}, right: true, synonyms: [create pods]}
      - {text: {en: Anyone who can read its manifest in Git, zh-Hans: 能在 Git 中看到 Secret 清单的人}, right: true, synonyms: [Git, repo, 仓库]}
      - {text: {en: Anyone who can read a Deployment that refers to it, zh-Hans: 能查看引用该 Secret 的 Deployment 的人}, synonyms: [read a Deployment]}
    explain:
      en: Base64 protects nothing, and a pod can mount any Secret in its namespace. A Deployment holds only the Secret's name and keys.
      zh-Hans: Base64 起不到保护作用，Pod 也可以挂载同一命名空间的任何 Secret。Deployment 里只有 Secret 的名称和键名。

  - id: secret-trailing-newline
    step: rotate
    study: false
    vars: {password: [tulip, maple, cedar]}
    source: https://kubernetes.io/docs/tasks/configmap-secret/managing-secret-using-config-file/
    form: choice
    ask:
      en: You put the output of `echo <password> | base64` under a Secret's `data`. The database rejects the password, although it is `<password>`. Why?
      zh-Hans: 你把 `echo <password> | base64` 的输出写进了 Secret 的 `data`。密码确实是 `<password>`，数据库却提示密码错误。为什么？
    choices:
      - {text: {en: The value ends with a newline., zh-Hans: 值的末尾多了换行符。}, right: true, synonyms: [newline, "\\n", echo adds a newline, forgot -n]}
      - {text: {en: The container receives the value still encoded., zh-Hans: 容器拿到的是未解码的值。}, synonyms: [still encoded, not decoded]}
      - {text: {en: Values under `data` must be plain text., zh-Hans: "`data` 里的值必须是明文。"}, synonyms: [plain text, plaintext, 明文]}
    explain:
      en: "`echo` adds a newline, which gets encoded too. Use `echo -n`, or write plain text under `stringData`."
      zh-Hans: "`echo` 输出的换行符也被编码了。请使用 `echo -n`，或者把明文写在 `stringData` 里。"

  - id: empty-dir-lifetime
    step: empty-dir
    source: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
    form: choices
    ask:
      en: A Deployment's pod keeps files in an emptyDir volume. In which cases are those files lost?
      zh-Hans: Deployment 的 Pod 把文件存放在 emptyDir 卷里。哪些情况会导致文件丢失？
    choices:
      - {text: {en: The container crashes and restarts., zh-Hans: 容器崩溃后重启。}, synonyms: [crash, restart]}
      - {text: {en: You roll out a new image., zh-Hans: 滚动更新到新镜像。}, right: true, synonyms: [rollout, new image, update the image]}
      - {text: {en: You delete the pod., zh-Hans: 删除 Pod。}, right: true, synonyms: [delete the pod]}
      - {text: {en: You scale the Deployment up., zh-Hans: 给 Deployment 扩容。}, synonyms: [scale]}
      - {text: {en: You drain the node., zh-Hans: 排空（drain）节点。}, right: true, synonyms: [drain]}
    explain:
      en: An emptyDir lasts as long as its pod. A rollout or a drain replaces pods, but a container restart doesn't.
      zh-Hans: emptyDir 的生命周期与 Pod 相同。滚动更新和排空节点都会替换 Pod，容器重启则不会。

  - id: storage-objects
    step: claims
    source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    form: match
    ask:
      en: Match each term with its purpose.
      zh-Hans: 把每个术语与对应的用途配对。
    pairs:
      - {left: PersistentVolume, right: {en: Represents a piece of storage, zh-Hans: 代表一块实际的存储}}
      - {left: PersistentVolumeClaim, right: {en: Requests storage for an application, zh-Hans: 为应用申请存储}}
      - {left: StorageClass, right: {en: Says how to provision new volumes, zh-Hans: 规定如何创建新的卷}}
      - {left: emptyDir, right: {en: Gives a pod scratch space, zh-Hans: 为 Pod 提供临时空间}}
    explain:
      en: A pod refers to a PVC, which binds to a PV. The StorageClass's provisioner creates that PV on demand.
      zh-Hans: Pod 引用 PVC，PVC 绑定 PV，PV 由 StorageClass 指定的 provisioner 按需创建。

  - id: first-consumer
    step: claims
    source: https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
    form: choice
    ask:
      en: A new PVC is `Pending`. Its StorageClass uses `WaitForFirstConsumer`, and no pod refers to it yet. What should you do?
      zh-Hans: 新建的 PVC 处于 `Pending`，StorageClass 的绑定模式是 `WaitForFirstConsumer`，目前还没有 Pod 引用。应该怎么做？
    choices:
      - {text: {en: Create the pod that uses it., zh-Hans: 创建使用这个 PVC 的 Pod。}, right: true, synonyms: [create a pod, start a pod, pod mounts it, wait for a pod]}
      - {text: {en: Restart the provisioner., zh-Hans: 重启 provisioner。}, synonyms: [restart, provisioner]}
      - {text: {en: Request less storage., zh-Hans: 调小申请的容量。}, synonyms: [less storage, smaller, 调小, 减小容量]}
    explain:
      en: Nothing is wrong. Provisioning waits for the scheduler to pick a node, so that the volume is created where the pod can reach it.
      zh-Hans: 这是正常现象。等调度器选定节点后再创建卷，才能保证 Pod 访问得到。

  - id: single-writer-mode
    step: access-modes
    source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
    form: choice
    ask:
      en: Two pods must never use a volume at the same time, even on the same node. Which access mode do you request?
      zh-Hans: 一个卷绝不能被两个 Pod 同时使用，即使在同一个节点上也不行。应该申请哪种访问模式？
    choices:
      - {text: "`ReadWriteOncePod`", right: true, synonyms: [RWOP, read write once pod]}
      - text: "`ReadWriteOnce`"
        because: {en: "That limits the volume to one node, not one pod.", zh-Hans: 这只限制为单个节点，而不是单个 Pod。}
        synonyms: [RWO, read write once]
      - {text: "`ReadOnlyMany`", synonyms: [ROX, read only many]}
      - {text: "`ReadWriteMany`", synonyms: [RWX, read write many]}
    explain:
      en: "`ReadWriteOncePod` allows one pod in the whole cluster. `ReadWriteOnce` allows any number of pods on one node."
      zh-Hans: "`ReadWriteOncePod` 在整个集群中只允许一个 Pod 使用；`ReadWriteOnce` 允许同一节点上的多个 Pod 使用。"

  - id: retained-volume-phase
    step: released
    vars: {size: [1, 2, 5]}
    world:
      nodes: 1
      age: 30
      objects:
        - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: manual, persistentVolumeReclaimPolicy: Retain, capacity: {storage: <size>Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/disk}}}
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: <size>Gi}}}}
    form: word
    ask:
      en: A PV with the reclaim policy `Retain` is bound to a PVC that no pod uses. You delete the PVC. What is the PV's status?
      zh-Hans: 一个回收策略为 `Retain` 的 PV 已绑定 PVC，且没有 Pod 在使用。删除 PVC 后，PV 的 STATUS 是什么？
    run: [kubectl delete pvc data, sleep 20]
    answer: {output: "kubectl get pv disk -o jsonpath={.status.phase}"}
    wrong:
      - answer: Available
        because: {en: Its `claimRef` still points to the deleted claim., zh-Hans: PV 的 `claimRef` 仍指向已删除的 PVC。}
      - Bound
      - Failed
      - Pending
      - Deleted
      - Terminating
    explain:
      en: The PV keeps its data and becomes `Released`. It can't be bound again until you clear its `claimRef`.
      zh-Hans: PV 保留数据并变为 `Released`，清除 `claimRef` 之后才能再次绑定。

  - id: delete-claim-in-use
    step: reclaim
    source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection
    form: choice
    ask:
      en: You delete a PVC while a running pod is using it. The reclaim policy is `Delete`. What happens?
      zh-Hans: 你删除了一个正被运行中的 Pod 使用的 PVC，回收策略是 `Delete`。会发生什么？
    choices:
      - {text: {en: "The PVC stays `Terminating`, and the data is deleted once the pod is gone.", zh-Hans: PVC 停在 `Terminating`，Pod 删除后数据随之删除。}, right: true, synonyms: [Terminating, stuck, waits, deleted after the pod is gone, finalizer, not deleted until the pod is gone, 等 Pod 删除之后才删]}
      - {text: {en: The volume is unmounted and deleted immediately., zh-Hans: 卷立即被卸载并删除。}, synonyms: [deleted immediately, unmounted, 卸载]}
      - {text: {en: The API server rejects the request., zh-Hans: API 服务器拒绝删除请求。}, synonyms: [rejected, error]}
    explain:
      en: The deletion is postponed, not canceled. To save the data, set the PV's reclaim policy to `Retain` before the pod goes away.
      zh-Hans: 删除只是被推迟，并没有取消。要保住数据，必须在 Pod 删除之前把 PV 的回收策略改为 `Retain`。
