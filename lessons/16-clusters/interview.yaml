format: 1

questions:
  - id: gke
    lesson: clusters
    step: create
    topics: [architecture]
    ask:
      en: What is GKE?
      zh-Hans: 什么是 GKE？
    answer:
      en: Google Kubernetes Engine is Google Cloud's managed Kubernetes service, comparable to EKS and AKS. Google runs and upgrades the control plane, and my workloads run on node pools. In Autopilot mode, Google manages the nodes too. It comes integrated with the cloud's load balancers, disks and IAM. Kubernetes itself is open source, while GKE is a commercial service that exposes the standard API.
      zh-Hans: GKE 是 Google Cloud 的托管 Kubernetes 服务，同类产品有 EKS 和 AKS。控制平面由 Google 运维和升级，工作负载跑在节点池上；Autopilot 模式下节点也由 Google 管理。GKE 已经对接好云上的负载均衡器、磁盘和 IAM。开源的是 Kubernetes，GKE 是提供标准 API 的商业服务。
    points:
      - en: It's managed Kubernetes on Google Cloud.
        zh-Hans: Google Cloud 上的托管 Kubernetes
      - en: Google runs the control plane.
        zh-Hans: 控制平面由 Google 运维
      - en: Kubernetes is open source; GKE isn't.
        zh-Hans: 开源的是 Kubernetes，不是 GKE
    followUps:
      - ask: {en: "You move from a kubeadm cluster to GKE. Which job does Google take over?", zh-Hans: "从 kubeadm 集群迁到 GKE 后，哪项工作改由 Google 负责？"}
        step: managed
        right: {en: "Upgrading the API server", zh-Hans: "升级 API 服务器"}
        wrong:
          - {en: "Patching your container images", zh-Hans: "给你的容器镜像打补丁"}
          - {en: "Translating manifests into GKE's own API", zh-Hans: "把清单转换成 GKE 专有的 API"}
        explain: {en: "Google runs the control plane, which serves the standard Kubernetes API. Your workloads and images are still yours to maintain.", zh-Hans: "Google 负责控制平面，提供的就是标准的 Kubernetes API。工作负载和镜像仍由你自己维护。"}
      - ask: {en: "What does GKE Autopilot take over that Standard mode leaves to you?", zh-Hans: "与 Standard 模式相比，GKE Autopilot 多接管了哪项工作？"}
        step: managed
        right: {en: "Choosing and sizing the nodes", zh-Hans: "决定节点的规格和数量"}
        wrong:
          - {en: "Running the control plane", zh-Hans: "运行和升级控制平面"}
          - {en: "Backing up your application's data", zh-Hans: "备份应用的数据"}
        explain: {en: "Google runs the control plane in both modes. With Autopilot, it also provisions nodes to fit your pods.", zh-Hans: "两种模式的控制平面都由 Google 运行。使用 Autopilot 时，节点也由 Google 按 Pod 的需要来创建。"}
    next:
      ask:
        en: What are you still responsible for?
        zh-Hans: 用了托管服务，哪些还得自己负责？
      answer:
        en: The workloads and their images, access control, backups of application data, and cost.
        zh-Hans: 工作负载及其镜像、访问控制、业务数据备份，还有成本。
    show:
      world: gke
      words:
        en: Only the workers are listed as nodes.
        zh-Hans: 节点列表中只有工作节点。
      run: kubectl get nodes

  - id: local-cluster
    lesson: clusters
    step: start
    topics: [architecture]
    ask:
      en: How do you run Kubernetes locally?
      zh-Hans: 怎样在本机运行 Kubernetes？
    answer:
      en: I use Minikube or kind. Minikube runs one or more nodes in containers or virtual machines, and has add-ons for things like ingress and metrics. kind runs each node as a container and starts quickly, so I like it for CI. Both run real Kubernetes, so they're good for testing manifests. They won't tell me much about cloud load balancers, storage or behavior at scale.
      zh-Hans: 我一般用 Minikube 或 kind。Minikube 可以用容器或虚拟机运行一个或多个节点，Ingress、监控指标等组件以插件形式开启。kind 的每个节点是一个容器，启动快，适合 CI。这两个工具运行的都是真正的 Kubernetes，适合验证清单，但验证不了云上的负载均衡、存储和大规模场景。
    points:
      - en: Name a tool such as Minikube or kind.
        zh-Hans: 说出 Minikube、kind 等工具
      - en: Nodes can be containers or virtual machines.
        zh-Hans: 节点可以是容器或虚拟机
      - en: More than one node is possible.
        zh-Hans: 支持多节点
    followUps:
      - ask: {en: "Your manifests work on kind. What have you tested for your cloud cluster of the same version?", zh-Hans: "清单在 kind 上运行正常。对同版本的云上集群来说，这验证了什么？"}
        study: false
        right: {en: "That real Kubernetes accepts and runs them", zh-Hans: "真正的 Kubernetes 能接受并运行这些清单"}
        wrong:
          - {en: "That their load balancer annotations are right", zh-Hans: "负载均衡器的注解写对了"}
          - {en: "Just their syntax, since kind is a simulator", zh-Hans: "只验证了语法，因为 kind 是模拟器"}
        explain: {en: "kind runs real Kubernetes, with containers as nodes. It doesn't have your cloud's load balancers or storage.", zh-Hans: "kind 用容器充当节点，运行的是真正的 Kubernetes，但没有云上的负载均衡器和存储。"}
      - ask: {en: "You want to try draining a node on your laptop. Which tool can run a cluster with several nodes?", zh-Hans: "你想在自己的电脑上试验排空节点。哪个工具能运行多节点集群？"}
        study: false
        right: {en: "Both Minikube and kind", zh-Hans: "Minikube 和 kind 都能"}
        wrong:
          - {en: "Only kind", zh-Hans: "只有 kind 能"}
          - {en: "Neither, without more machines", zh-Hans: "都不能，除非再加几台机器"}
        explain: {en: "Both default to one node, and both can run more. With Minikube, pass `--nodes`.", zh-Hans: "两个工具默认都是单节点，也都支持多节点。Minikube 用 `--nodes` 指定。"}
    next:
      ask:
        en: Why does a LoadBalancer Service stay pending there?
        zh-Hans: 为什么本地的 LoadBalancer Service 一直是 pending？
      answer:
        en: There's no cloud controller to assign an address. I use the node port, `minikube tunnel` or MetalLB instead.
        zh-Hans: 因为没有云控制器来分配地址。可以改用 NodePort、`minikube tunnel` 或 MetalLB。
    show:
      world: minikube
      words:
        en: One node runs both the control plane and the workloads.
        zh-Hans: 同一个节点既运行控制平面，也运行工作负载。
      run: minikube status

  - id: kubeadm-init-steps
    lesson: clusters
    step: init
    topics: [static-pods]
    ask:
      en: What does `kubeadm init` do?
      zh-Hans: '`kubeadm init` 做了哪些事？'
    answer:
      en: It runs preflight checks, then generates the certificates and kubeconfig files. It writes static pod manifests for etcd, the API server, the controller manager and the scheduler, and the kubelet starts them. Once the API is up, it taints the node, creates a bootstrap token, and installs CoreDNS and kube-proxy. It doesn't install a pod network, so the node stays NotReady until I apply a CNI plugin. Then I add workers with `kubeadm join`.
      zh-Hans: 先做预检，再生成证书和 kubeconfig；然后写入 etcd、API 服务器、控制器管理器和调度器的静态 Pod 清单，由 kubelet 拉起。API 可用后，给节点打污点、创建引导令牌，安装 CoreDNS 和 kube-proxy。网络插件要自己装，装好之前节点是 NotReady。最后用 `kubeadm join` 加入工作节点。
    points:
      - en: Preflight checks, certificates and kubeconfig files.
        zh-Hans: 预检、证书和 kubeconfig
      - en: The control plane runs as static pods.
        zh-Hans: 控制平面以静态 Pod 运行
      - en: You install the CNI plugin yourself.
        zh-Hans: CNI 插件要自己安装
    followUps:
      - ask: {en: "`kubeadm init` just succeeded, but the node is NotReady. What's the next step?", zh-Hans: "`kubeadm init` 刚刚执行成功，节点却是 NotReady。下一步该做什么？"}
        step: network
        right: {en: "Install a CNI plugin for the pod network", zh-Hans: "安装 CNI 插件，建立 Pod 网络"}
        wrong:
          - {en: "Remove the control plane node's taint", zh-Hans: "去掉控制平面节点的污点"}
          - {en: "Join the first worker node", zh-Hans: "加入第一个工作节点"}
        explain: {en: "kubeadm doesn't install a pod network, and the node isn't ready without one. Taints and workers don't affect its readiness.", zh-Hans: "kubeadm 不安装 Pod 网络，没有网络节点就不会就绪。这与污点和工作节点无关。"}
      - ask: {en: "After `kubeadm init`, what keeps the API server running?", zh-Hans: "执行 `kubeadm init` 之后，由谁保证 API 服务器一直运行？"}
        right: {en: "The kubelet, as a static pod", zh-Hans: "kubelet，以静态 Pod 的形式"}
        wrong:
          - {en: "A kubeadm daemon", zh-Hans: "kubeadm 的守护进程"}
          - {en: "A Deployment in kube-system", zh-Hans: "kube-system 里的 Deployment"}
        explain: {en: "kubeadm writes the manifests and exits. It has no daemon, and a Deployment would need a working API server.", zh-Hans: "kubeadm 写好清单就退出了，没有守护进程。而 Deployment 本身就依赖可用的 API 服务器。"}
    next:
      ask:
        en: How do a new worker and the control plane trust each other?
        zh-Hans: 新节点和控制平面如何建立互信？
      answer:
        en: The worker verifies the cluster with the hash of the CA's public key. It authenticates with the bootstrap token, and uses that to request its own client certificate.
        zh-Hans: 节点用 CA 公钥哈希验证集群，再凭引导令牌完成认证，申请自己的客户端证书。
    show:
      world: kubeadm
      words:
        en: These are the manifests that kubeadm wrote.
        zh-Hans: 这些就是 kubeadm 写入的清单。
      run: ssh control-plane ls /etc/kubernetes/manifests

  - id: managed-or-self-managed
    lesson: clusters
    step: managed
    topics: [architecture]
    ask:
      en: Would you choose managed or self-managed Kubernetes?
      zh-Hans: 托管集群和自建集群，你怎么选？
    answer:
      en: Managed, unless there's a reason not to. The provider handles control plane availability, etcd, certificates and upgrades, which is a lot of on-call work. In return, I give up control over API server flags and follow their version schedule. I'd self-manage on premises, in an air-gapped network, or when I need settings that the provider doesn't expose, and only with a team that can operate it.
      zh-Hans: 没有特殊原因就选托管。控制平面高可用、etcd、证书和升级都交给云厂商，能省下大量运维工作；代价是不能随意改 API 服务器的参数，版本也要跟着厂商的节奏走。如果是自有机房、离线环境，或者需要厂商不开放的配置，我才会自建，前提是团队有能力运维。
    points:
      - en: The provider operates the control plane.
        zh-Hans: 控制平面由云厂商运维
      - en: You give up some control.
        zh-Hans: 要放弃一部分控制权
      - en: Give a concrete reason to run it yourself.
        zh-Hans: 给出自建的具体理由
    followUps:
      - ask: {en: "Which requirement is a reason to run the control plane yourself?", zh-Hans: "哪项需求才是自建控制平面的理由？"}
        right: {en: "Setting arbitrary API server flags", zh-Hans: "任意设置 API 服务器的启动参数"}
        wrong:
          - {en: "Having a highly available API server", zh-Hans: "API 服务器要高可用"}
          - {en: "Installing your own CRDs and operators", zh-Hans: "安装自己的 CRD 和 Operator"}
        explain: {en: "A managed service gives you availability and the standard API, including CRDs. What you give up is control over the components' settings.", zh-Hans: "托管服务提供高可用和标准 API，CRD 也能用。你放弃的是对控制平面组件参数的控制。"}
      - ask: {en: "Your provider upgrades the control plane to a release that removes an API version in your manifests. Who fixes them?", zh-Hans: "云厂商把控制平面升级到新版本，其中移除了你的清单所用的 API 版本。清单由谁来修改？"}
        right: {en: "Your team", zh-Hans: "你的团队"}
        wrong:
          - {en: "The provider", zh-Hans: "云厂商"}
          - {en: "kubectl, which converts them on apply", zh-Hans: "kubectl 在 apply 时自动转换"}
        explain: {en: "Managed Kubernetes takes over the control plane, not the compatibility of your workloads.", zh-Hans: "托管 Kubernetes 接管的是控制平面，不负责你的工作负载是否兼容。"}
    next:
      ask:
        en: What does a kubeadm cluster need before production?
        zh-Hans: kubeadm 集群上生产前还需要什么？
      answer:
        en: Three control plane nodes behind a load balancer, tested etcd backups, monitoring, and a routine for upgrades and certificate renewal.
        zh-Hans: 负载均衡器后面的三个控制平面节点、演练过的 etcd 备份、监控，以及升级和证书续期的流程。
    show:
      world: gke
      run:
        - kubectl get pods -n kube-system -o name | cut -d/ -f2
      words:
        en: There's no etcd or API server pod to look after, because the provider runs them.
        zh-Hans: 这里没有 etcd 和 API 服务器的 Pod，因为控制平面由云厂商运维。

  - id: manifest-portability
    lesson: clusters
    step: migrate
    topics: [helm]
    ask:
      en: What breaks when you move a manifest to another cluster?
      zh-Hans: 把清单迁到另一个集群，哪些地方容易出问题？
    answer:
      en: 'The core workload objects usually move unchanged. What breaks is anything that depends on the environment: StorageClass names, ingress classes and annotations, load balancers, node labels, and cloud identities. I also check that the target has the same API versions and CRDs, and can pull my images. I keep a common base and put the differences in Kustomize overlays or Helm values.'
      zh-Hans: 核心的工作负载对象一般不用改，出问题的都是依赖环境的部分：StorageClass 名称、IngressClass 和注解、负载均衡器、节点标签、云上身份。还要确认目标集群有对应的 API 版本和 CRD，并且能拉到镜像。我会维护一份公共配置，把差异放在 Kustomize overlay 或 Helm values 里。
    points:
      - en: The core API is portable.
        zh-Hans: 核心 API 可以移植
      - en: Storage, ingress and load balancers differ.
        zh-Hans: 存储、Ingress 和负载均衡器各不相同
      - en: Keep the differences separate from the base.
        zh-Hans: 把环境差异与公共配置分开
    followUps:
      # https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/#defaulting-behavior
      - ask: {en: "A PVC names the StorageClass `gp3`. You apply it to a cluster whose only class is the default, `standard`, with no existing PVs. What happens?", zh-Hans: "PVC 指定了 StorageClass `gp3`。目标集群只有默认的 `standard`，也没有现成的 PV。apply 之后会怎样？"}
        right: {en: "The claim is Pending, with no volume", zh-Hans: "PVC 卡在 Pending，分不到卷"}
        wrong:
          - {en: "The claim falls back to `standard`", zh-Hans: "PVC 改用 `standard`"}
          - {en: "Kubernetes creates the class `gp3`", zh-Hans: "Kubernetes 自动创建 `gp3`"}
        explain: {en: "The default class is for claims that don't name one. Class names belong to a cluster, so set them in an overlay or in Helm values.", zh-Hans: "只有没指定存储类的 PVC 才用默认类。存储类的名称因集群而异，应放进 overlay 或 Helm values。"}
      - ask: {en: "You apply a StatefulSet's manifests to a second cluster, where its claims are provisioned. What's in the volumes?", zh-Hans: "把 StatefulSet 的清单 apply 到另一个集群，PVC 也成功创建了卷。卷里有什么？"}
        study: false
        right: {en: "None of your data", zh-Hans: "没有你的数据"}
        wrong:
          - {en: "The data, matched by claim name", zh-Hans: "按 PVC 名称匹配到的数据"}
          - {en: "The latest snapshot", zh-Hans: "最近一次快照"}
        explain: {en: "Manifests describe storage but don't carry its contents. Data needs its own migration.", zh-Hans: "清单只描述存储，不包含存储的内容。数据需要单独迁移。"}
    next:
      ask:
        en: Does the data move with the manifest?
        zh-Hans: 数据会随清单一起迁移吗？
      answer:
        en: No. The PVC gets a new, empty volume, so I have to restore or replicate the data separately.
        zh-Hans: 不会。PVC 得到的是一个新的空卷，数据要另行恢复或同步。
    show:
      world:
        nodes: 1
        age: 5
        objects:
          - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      run:
        - kubectl describe pvc data | grep -oE 'Pending|storageclass.*'
      words:
        en: The claim names a StorageClass from another cloud, so it stays Pending here.
        zh-Hans: PVC 引用了另一个云上的 StorageClass，在这个集群里只能 Pending。

  # https://helm.sh/docs/topics/charts/
  - id: what-is-helm
    lesson: helm-and-kustomize
    step: scene
    topics: [helm]
    ask:
      en: What is Helm, and why would you use it?
      zh-Hans: Helm 是什么？为什么要用？
    answer:
      en: Helm is a package manager for Kubernetes. A chart is a versioned set of templated manifests, and values fill in what differs between environments. Each installation is a release, and Helm keeps its revisions in Secrets, so I can upgrade or roll back the whole application. It's a client, with no controller, so it doesn't correct drift between runs. I use it for third-party software, and I keep the values in Git and review the rendered output before an upgrade.
      zh-Hans: Helm 是 Kubernetes 的包管理工具。Chart 是带版本的一组清单模板，各环境的差异通过 values 传入。每次安装得到一个 Release，历史版本保存在 Secret 里，可以整体升级和回滚。Helm 只是客户端，不会持续纠正配置漂移。我主要用来安装第三方软件，values 放在 Git 里，升级前先检查渲染结果。
    points:
      - en: It's a package manager, and its packages are charts.
        zh-Hans: Helm 是包管理工具，包叫作 Chart
      - en: Templates and values produce the manifests.
        zh-Hans: 用模板和 values 生成清单
      - en: Releases can be upgraded and rolled back.
        zh-Hans: Release 可以升级和回滚
    followUps:
      - ask: {en: "Somebody uses kubectl to delete a Service that belongs to a Helm release. What does Helm do?", zh-Hans: "有人用 kubectl 删掉了某个 Helm Release 里的 Service。Helm 会怎么做？"}
        step: reconcile
        right: {en: "Nothing until the next time you run Helm", zh-Hans: "什么都不做，直到你再次运行 Helm"}
        wrong:
          - {en: "Recreates the Service within seconds", zh-Hans: "发现偏差后，几秒内重建这个 Service"}
          - {en: "Rolls back to the previous revision", zh-Hans: "回滚到上一个版本"}
        explain: {en: "Helm is a client, with no controller in the cluster. It doesn't notice drift between runs.", zh-Hans: "Helm 是客户端，在集群里没有控制器，两次运行之间发生的偏差不会被发现。"}
      - ask: {en: "A colleague runs `helm history` on a release that you installed from your laptop. Where does Helm read it from?", zh-Hans: "同事对你在自己电脑上安装的 Release 执行 `helm history`。Helm 从哪里读取记录？"}
        step: stored
        right: {en: "Secrets in the cluster", zh-Hans: "集群里的 Secret"}
        wrong:
          - {en: "A Helm server pod", zh-Hans: "Helm 的服务端 Pod"}
          - {en: "The chart repository", zh-Hans: "Chart 仓库"}
        explain: {en: "Helm has no server. By default, each revision is a Secret in the release's namespace.", zh-Hans: "Helm 没有服务端。默认情况下，每个版本都是 Release 所在命名空间里的一个 Secret。"}
    next:
      ask:
        en: How does it compare with Kustomize?
        zh-Hans: Helm 和 Kustomize 有什么区别？
      answer:
        en: Kustomize patches plain YAML with overlays and is built into kubectl. It has no templates or release history, so it suits our own applications, while Helm suits software that's distributed to others.
        zh-Hans: Kustomize 用 overlay 给普通 YAML 打补丁，内置在 kubectl 里，没有模板和发布历史，适合自己的应用；Helm 更适合对外分发的软件。

  # https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
  - id: drain-a-node
    lesson: clusters
    step: budget
    topics: [draining]
    ask:
      en: How do you take a node down for maintenance?
      zh-Hans: 节点要停机维护，你会怎么操作？
    answer:
      en: I check that the other nodes have room, then run kubectl drain. It cordons the node so that nothing new is scheduled there, and evicts its pods, whose controllers replace them elsewhere. Evictions respect PodDisruptionBudgets, so the drain waits if an application would drop below its minimum. DaemonSet pods stay, which takes --ignore-daemonsets, and emptyDir data is lost. Afterward I uncordon the node. Pods don't move back by themselves.
      zh-Hans: 先确认其他节点容量够用，再执行 kubectl drain。drain 先把节点标记为不可调度，再驱逐 Pod，由控制器在别处重建。驱逐会遵守 PDB，可用副本不够时就等待。DaemonSet 的 Pod 不会被驱逐，要加 --ignore-daemonsets；emptyDir 的数据会丢失。维护完执行 uncordon，Pod 不会自动迁回。
    points:
      - en: Cordoning stops new pods from being scheduled.
        zh-Hans: cordon 阻止新 Pod 调度上来
      - en: Draining evicts the pods.
        zh-Hans: drain 驱逐 Pod
      - en: Evictions respect PodDisruptionBudgets.
        zh-Hans: 驱逐遵守 PDB
      - en: Uncordon the node afterward.
        zh-Hans: 维护后执行 uncordon
    followUps:
      - ask: {en: "You drain a node, patch it and uncordon it. What happens to the replacement pods that started on other nodes?", zh-Hans: "你排空节点，打完补丁后执行了 uncordon。在其他节点上补建的 Pod 会怎样？"}
        lesson: cluster-maintenance
        step: worker
        right: {en: "They go on running on those nodes", zh-Hans: "就在现在的节点上运行下去"}
        wrong:
          - {en: "They move back right away", zh-Hans: "立即迁回原节点"}
          - {en: "They're rebalanced over five minutes", zh-Hans: "五分钟内逐步重新均衡"}
        explain: {en: "Uncordoning makes the node available for new pods. Nothing moves the pods that are already running.", zh-Hans: "uncordon 只是让节点重新接收新 Pod，已经在运行的 Pod 不会迁移。"}
      - ask: {en: "You drain a node that runs the only replica of a Deployment, with no disruption budget. What do its users see?", zh-Hans: "排空一个节点，上面运行着某个 Deployment 唯一的副本，没有配置 PDB。用户会遇到什么？"}
        step: shrink-pool
        right: {en: "An outage until a new pod is ready", zh-Hans: "服务中断，直到新 Pod 就绪"}
        wrong:
          - {en: "Nothing, since the pod is migrated live", zh-Hans: "没有感觉，Pod 会被热迁移"}
          - {en: "Nothing, since a new pod starts first", zh-Hans: "没有感觉，新 Pod 会先启动"}
        explain: {en: "A drain evicts first, and the controller then creates a replacement. maxSurge applies only to rollouts.", zh-Hans: "排空是先驱逐，再由控制器新建 Pod。maxSurge 只适用于滚动更新。"}
      - ask: {en: "You cordon a node. What happens to the pods on it?", zh-Hans: "对节点执行 cordon 后，上面的 Pod 会怎样？"}
        step: shrink-pool
        right: {en: "They keep running", zh-Hans: "继续运行"}
        wrong:
          - {en: "They're evicted one by one", zh-Hans: "被逐个驱逐"}
          - {en: "They leave their Services", zh-Hans: "从 Service 中摘除"}
        explain: {en: "Cordoning only blocks new pods. Draining also evicts the existing ones.", zh-Hans: "cordon 只阻止新的 Pod 调度上来，drain 才会驱逐已有的 Pod。"}
    next:
      ask:
        en: The drain hangs. Why?
        zh-Hans: drain 卡住了，可能是什么原因？
      answer:
        en: Usually a budget allows no disruptions, as with one replica and minAvailable of 1, or because the replacements aren't becoming ready. A finalizer or a long grace period can also hold a pod.
        zh-Hans: 多半是 PDB 不允许中断，比如只有一个副本却设置了 minAvailable 为 1，或者新 Pod 一直没就绪。finalizer 和很长的宽限期也会拖住 Pod。
    show:
      world:
        nodes: 2
        age: 5
        lines:
          - kubectl create deployment web --image=nginx:1.27 --replicas=2
          - sleep 10
      run:
        - kubectl drain node-1 --ignore-daemonsets
        - kubectl get pods -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName
      words:
        en: The node was cordoned, and the evicted pod was replaced on the other node.
        zh-Hans: 节点被标记为不可调度，被驱逐的 Pod 在另一个节点上重建。
