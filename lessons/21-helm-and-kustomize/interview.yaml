format: 1

questions:
  # https://helm.sh/docs/intro/using_helm/ and https://helm.sh/docs/topics/advanced/#storage-backends
  - id: helm-upgrade-steps
    lesson: helm-and-kustomize
    step: upgrade
    topics: [helm]
    ask: {en: "What happens when you run `helm upgrade`?", zh-Hans: "执行 `helm upgrade` 时发生了什么？"}
    answer:
      en: Helm merges my values with the chart's defaults and renders the templates on my machine. It stores the result as a new revision, in a Secret in the release's namespace. Then it applies the objects and deletes those that the chart no longer has. Kubernetes controllers do the rollout, so I add `--wait` to find out whether it worked. A rollback applies an old revision as a new one.
      zh-Hans: Helm 先把我传入的值与 Chart 的默认值合并，在本机渲染模板，再把结果作为新的修订版本，存入 Release 所在命名空间的 Secret。然后应用这些对象，并删除 Chart 里已经没有的对象。滚动更新由 Kubernetes 的控制器完成，所以我会加 `--wait` 确认结果。回滚则是把旧版本作为新版本再应用一次。
    points:
      - {en: The client renders templates with merged values., zh-Hans: 客户端合并 values 并渲染模板}
      - {en: Each revision is stored in a Secret., zh-Hans: 每个修订版本保存在 Secret 中}
      - {en: "Helm applies the objects, and controllers do the rollout.", zh-Hans: Helm 应用对象，滚动更新由控制器完成}
    followUps:
      - ask: {en: "You upgrade to an image tag that doesn't exist, without `--wait`. What is the release's status?", zh-Hans: "升级时写了不存在的镜像标签，且没有加 `--wait`。Release 的状态是什么？"}
        right: deployed
        wrong: [failed, pending-upgrade]
        explain: {en: "The API server accepted the objects, and Helm didn't wait for the pods.", zh-Hans: "API 服务器已接受这些对象，而 Helm 没有等待 Pod 就绪。"}
      - ask: {en: "A release is at revision 3, and you roll back to revision 1. Which revision is current?", zh-Hans: "Release 当前是版本 3，你回滚到版本 1。现在的版本号是多少？"}
        step: rollback
        right: {en: "Revision 4", zh-Hans: "版本 4"}
        wrong:
          - {en: "Revision 1", zh-Hans: "版本 1"}
          - {en: "Revision 2", zh-Hans: "版本 2"}
        explain: {en: "A rollback adds a revision with the old one's manifests. The history is kept.", zh-Hans: "回滚会用旧版本的清单新增一个版本，历史记录仍然保留。"}
      - ask: {en: "A new chart version changes the default image tag, which you never set. You upgrade with `--reuse-values`. Which tag runs?", zh-Hans: "新版 Chart 修改了默认的镜像标签，而你从未设置过这个值。用 `--reuse-values` 升级后，运行的是哪个标签？"}
        step: new-defaults
        right: {en: "The old chart's default", zh-Hans: "旧版 Chart 的默认值"}
        wrong:
          - {en: "The new chart's default", zh-Hans: "新版 Chart 的默认值"}
          - {en: "The latest in the registry", zh-Hans: "镜像仓库里最新的标签"}
        explain: {en: "`--reuse-values` keeps the old defaults too. `--reset-then-reuse-values` keeps only your own values.", zh-Hans: "`--reuse-values` 连旧的默认值也会沿用。`--reset-then-reuse-values` 只保留你自己设置的值。"}
    next:
      ask: {en: "Is it safe to pass a password with `--set`?", zh-Hans: "用 `--set` 传密码安全吗？"}
      answer:
        en: It ends up in the release's Secret, where `helm get values` shows it, and in my shell history. I'd rather have the chart refer to an existing Secret.
        zh-Hans: 密码会存入 Release 的 Secret，用 `helm get values` 就能看到，还会留在 Shell 历史里。我更倾向于让 Chart 引用已有的 Secret。

  # https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  - id: helm-or-kustomize
    lesson: helm-and-kustomize
    step: generator
    topics: [helm]
    ask: {en: "When would you choose Helm, and when Kustomize?", zh-Hans: 什么时候用 Helm，什么时候用 Kustomize？}
    answer:
      en: Helm is a package manager. It has templates, versions and a release history, so I use it to distribute software or install someone else's. You can change only what the chart exposes as values. Kustomize patches plain manifests and is built into kubectl, so I use it for our own app in a few environments. It can change any field, but it keeps no record, so rollback comes from Git.
      zh-Hans: Helm 是包管理器，有模板、版本和 Release 历史，适合分发软件或安装第三方软件，但只能修改 Chart 通过 values 暴露的内容。Kustomize 内置在 kubectl 中，直接给普通清单打补丁，适合把自己的应用部署到几个环境，任何字段都能改。不过 Kustomize 不保存记录，回滚要靠 Git。
    points:
      - {en: Helm uses templates and values., zh-Hans: Helm 使用模板和 values}
      - {en: Kustomize applies overlays to plain manifests., zh-Hans: Kustomize 在普通清单上叠加 overlay}
      - {en: Only Helm records releases and can roll back., zh-Hans: 只有 Helm 记录 Release 并支持回滚}
    followUps:
      - ask: {en: "You remove a Service from a kustomization and run `kubectl apply -k`. What happens to the Service?", zh-Hans: "从 kustomization 中移除一个 Service，再执行 `kubectl apply -k`。这个 Service 会怎样？"}
        right: {en: Nothing happens to it, zh-Hans: 不受任何影响}
        wrong:
          - {en: kubectl deletes it, zh-Hans: 被 kubectl 删除}
          - {en: It's garbage collected later, zh-Hans: 稍后被垃圾回收}
        explain: {en: "Kustomize has no record of earlier runs. `helm upgrade` would delete it.", zh-Hans: "Kustomize 不记录之前应用过什么。换成 `helm upgrade`，这个 Service 会被删除。"}
      - ask: {en: "A `kubectl apply -k` changed five objects, and you want all of them back as they were. What do you use?", zh-Hans: "一次 `kubectl apply -k` 修改了 5 个对象，你想把这些对象全部恢复原状。该怎么做？"}
        right: {en: "The earlier files from Git", zh-Hans: "apply Git 里之前的文件"}
        wrong:
          - {en: "Kustomize's release history", zh-Hans: "使用 Kustomize 的发布历史"}
          - {en: "One `kubectl rollout undo`", zh-Hans: "执行一次 `kubectl rollout undo`"}
        explain: {en: "Kustomize only renders manifests and keeps no record. `rollout undo` restores just a pod template.", zh-Hans: "Kustomize 只渲染清单，不保存任何记录。`rollout undo` 只能恢复 Pod 模板。"}
    next:
      ask: {en: "How do you roll pods when their ConfigMap changes?", zh-Hans: ConfigMap 变化时，怎么让 Pod 滚动更新？}
      answer:
        en: Change the pod template with it. Kustomize adds a hash to the ConfigMap's name. In a chart, I put a checksum of the ConfigMap in a pod annotation.
        zh-Hans: 让 Pod 模板跟着变化。Kustomize 会在 ConfigMap 的名字后面加哈希；在 Chart 里，我会把 ConfigMap 的校验和写进 Pod 的注解。

  # https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
  - id: what-an-operator-is
    lesson: helm-and-kustomize
    step: operator
    topics: [custom-resources-and-operators]
    ask: {en: "What is an operator?", zh-Hans: 什么是 Operator？}
    answer:
      en: It's a custom resource plus a controller for it. The CRD adds a kind to the API, and users put the desired state there. The controller runs in the cluster, usually as a Deployment, watches those objects and reconciles the resources behind them. Unlike Helm, it keeps running, so it can repair drift and automate work like backups and failover.
      zh-Hans: Operator 就是自定义资源加上对应的控制器。CRD 给 API 增加一种类型，用户把期望状态写在其中。控制器通常以 Deployment 的形式运行在集群里，监听这些对象，并调谐背后的资源。与 Helm 不同，Operator 一直在运行，所以能纠正配置漂移，还能自动完成备份、故障切换等运维工作。
    points:
      - {en: A CRD adds the kind that holds the desired state., zh-Hans: CRD 增加用来保存期望状态的类型}
      - {en: A controller in the cluster watches and reconciles., zh-Hans: 集群中的控制器负责监听和调谐}
      - {en: It runs continuously and automates operations., zh-Hans: 持续运行，自动完成运维工作}
    followUps:
      - ask: {en: "The CRD is installed, but the operator isn't running. What happens when you create a custom resource?", zh-Hans: "CRD 已安装，但 Operator 没有运行。此时创建自定义资源会怎样？"}
        step: reconcile
        right: {en: "It's stored, and nothing acts on it", zh-Hans: 对象被保存，但无人处理}
        wrong:
          - {en: The API server rejects it, zh-Hans: API 服务器拒绝请求}
          - {en: "The controller manager handles it", zh-Hans: "由控制器管理器调谐"}
        explain: {en: "The API server needs only the CRD to store the object. The behavior is all in the operator.", zh-Hans: "API 服务器只要有 CRD 就能保存对象，具体行为全在 Operator 里。"}
      - ask: {en: "You edit a Deployment that an operator manages, and change a field that the custom resource sets. What usually happens?", zh-Hans: "你直接修改了 Operator 管理的 Deployment，改的是由自定义资源决定的字段。通常会怎样？"}
        step: desired-state
        right: {en: "The operator changes it back", zh-Hans: "Operator 把字段改回去"}
        wrong:
          - {en: "The custom resource is updated to match", zh-Hans: "自定义资源随之更新"}
          - {en: "The edit lasts until the next install", zh-Hans: "修改一直保留到下次安装"}
        explain: {en: "The custom resource is the desired state, and the operator keeps reconciling. Make the change there.", zh-Hans: "自定义资源才是期望状态，Operator 会持续调谐。应当修改自定义资源。"}
    next:
      ask: {en: "What happens when you delete a CRD?", zh-Hans: 删除 CRD 会怎样？}
      answer:
        en: Every object of that kind is deleted, and garbage collection then removes what they own. That's why Helm leaves the contents of `crds` alone.
        zh-Hans: 该类型的所有对象都会被删除，下属对象随后也会被垃圾回收。所以 Helm 不会删除 `crds` 目录里的内容。
