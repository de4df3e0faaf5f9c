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
  minikube-reach-service:
    minikube status: [用 minikube status 看]
  not-ready-after-init:
    Install a CNI plugin.: [apply a CNI manifest, install flannel or Calico]
    Join a worker.: [add a worker node]
  gke-responsibilities:
    "Operating etcd., Running the API server.": [API server 和 etcd 由 Google 管]
  cloud-disk-component:
    The cloud controller manager.: [that's the cloud controller manager's job]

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
