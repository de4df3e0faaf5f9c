# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  network/pod:
    The node becomes Ready.: [node ready, 节点先 ready]
    flannel's pod starts.: [the flannel pod, flannel starts first, flannel 先起来]
  storage:
    "The pod runs, as it did on Minikube.": [it runs fine, 正常跑起来]
    The pod stays Pending.: [no storage class, 没有存储类]
    The API server rejects the PVC.: [pvc 被拒]
  managed:
    Outside the cluster's nodes: [google manages it, the cloud provider, managed, the provider runs it, 托管, 云厂商管, 集群外的机器]
  shrink-pool/evicted:
    After the node is deleted.: [once the node is gone, 节点删掉以后]
    Right away.: [doesn't wait, at once]
  budget/cordoned:
    A replacement is created first.: [new pod first, 先建新的]
    The eviction is refused.: [blocked by the budget, the drain waits, "429", the api server rejects it, PDB 不让]

questions:
  minikube-drivers:
    "Its node can be a virtual machine., Its node can be a container., It can run more than one node., It has an add-on for Ingress.":
      [everything except the production one, 除了用于生产，别的都对]
    Its node can be a container.: [it can run inside Docker, 能跑在 Docker 里]
    It can run more than one node.: [you can add workers, 可以加 worker]
    Its node can be a virtual machine.: [it can use a hypervisor, 能跑在虚机里]
    It has an add-on for Ingress.: [ingress-nginx can be enabled, 能一键启用 Ingress]
    It's meant for production clusters.: [it's prod-ready, 适合线上环境]
  minikube-reach-service:
    minikube status:
      [用 minikube status 看, the status subcommand, check minikube's health, see whether minikube is up, 查看 minikube 状态, 用 status 子命令,
       看 minikube 是否在运行]
    minikube service web --url:
      [the service subcommand, ask minikube for the service's link, the one with the url flag, 用 service 子命令, 让 minikube 打印服务地址,
       带 url 参数的那条]
    minikube addons list: [show the add-ons, list the plugins, see which extensions are on, 列出插件, 看插件列表, 查看附加组件]
    kubectl config current-context:
      [show the active context, print the context name, check which context I'm in, 查看当前上下文, 打印上下文名称, 看正在用哪个 context]
  not-ready-after-init:
    Install a CNI plugin.:
      [apply a CNI manifest, install flannel or Calico, deploy Cilium, add a networking add-on, set up an overlay, 部署 Cilium, 把容器网络配好,
       装个网络组件]
    Join a worker.: [add a worker node, bring in another machine, attach an extra node, register more nodes, 再加一台机器, 扩一个节点, 接入新节点]
    Run kubeadm init again.: [reinitialize the cluster, redo the bootstrap, repeat the initialization, 再初始化一遍, 重新引导集群, 重跑 init]
    Delete the CoreDNS pods.: [bounce the DNS pods, kill the DNS pods, recreate CoreDNS, 重建 DNS Pod, 杀掉 CoreDNS, 把 DNS 重启一下]
  gke-responsibilities:
    "Operating etcd., Running the API server.": [API server 和 etcd 由 Google 管]
    Running the API server.: [hosting kube-apiserver, 托管 apiserver]
    Operating etcd.: [maintaining the cluster datastore, 维护集群数据库]
    Deciding who can access your namespaces.: [authorizing my users, 给用户授权]
    Patching your application's images.: [fixing CVEs in my app, 修复应用漏洞]
  cloud-disk-component:
    The cloud controller manager.:
      [that's the cloud controller manager's job, the cloud provider's controller manager, GCP's CCM, the cloud manager, 云厂商的控制器管理器,
       由 CCM 来建, 云控制管理组件]
    A CSI driver.: [the container storage interface plugin, pd.csi.storage.gke.io, the persistent disk driver, 存储插件, 容器存储接口, 云盘驱动]
    The scheduler.: [kube-scheduler, whatever places the pods, the scheduling component, 调度组件, 给 Pod 选节点的组件, 调度程序]
  which-context:
    The Minikube cluster.: [the one on my laptop, the newly started one, my own machine's cluster, 本机那个, 刚启动的集群, 我电脑上的]
    The GKE cluster.: [the Google one, the cloud cluster, the remote one, 谷歌那个, 云上的集群, 远程集群]
    Both clusters.: [the two of them, local and cloud alike, Minikube and GKE together, 俩集群一起改, 本地和云上都变, 同时生效]
  kubeadm-prerequisites:
    A running container runtime.: [a container engine, 容器引擎]
    The kubelet package.: [the node agent, 节点代理程序]
    A running API server.: [a live kube-apiserver, apiserver 已启动]
    A running CoreDNS.: [the cluster name server, 集群域名解析服务]
  kubeadm-installs:
    CoreDNS: [the cluster name server, 域名解析服务]
    kube-proxy: [the service proxy, 服务代理]
    A pod network plugin: [the overlay network, 容器网络方案]
    A default StorageClass: [a default sc, 默认存储类]
    etcd: [the key-value store, 键值数据库]
    The scheduler: [kube-scheduler, 调度组件]
  expired-join-token:
    Run kubeadm token create --print-join-command.:
      [mint a fresh bootstrap token, regenerate the join command, issue another token, 重新签发令牌, 再生成一条加入命令, 换个新 token]
    Reset the control plane and initialize it again.:
      [rebuild the cluster, wipe the master and start over, bootstrap from scratch, 推倒重来, 重建集群, 重装 master]
    Rejoin all the existing workers.:
      [re-add every node, re-register the current workers, enroll the old nodes again, 老节点全部重加, 所有 worker 重新注册, 把现有节点再接入一遍]
  portable-fields:
    "storageClassName: standard-rwo": [the sc name, 存储类名称]
    "kubernetes.io/hostname: node-1": [the node pinning, 写死的主机名]
    "replicas: 3": [the pod count, 实例数量]
    "containerPort: 80": [the listening port, 容器监听端口]

followUps:
  gke/1:
    Patching your container images: [patching images, 镜像补丁]
  managed-or-self-managed/1:
    Setting arbitrary API server flags: [custom api server flags, 自定义 apiserver 参数]
    Having a highly available API server: [high availability]
  what-is-helm/1:
    Nothing until the next time you run Helm: [nothing, helm doesn't do anything, nothing until the next upgrade]
    Recreates the Service within seconds: [it recreates it, 自动重建]
    Rolls back to the previous revision: [rollback, 会回滚]
  drain-a-node/1:
    They go on running on those nodes: [they stay where they are, 留在原地]
    They move back right away: [they move back, 迁回来]
  drain-a-node/3:
    They keep running: ["nothing, they stay"]
    They're evicted one by one: [evicted, 会被赶走]
    They leave their Services: [removed from services]
