# IDs and folder numbers are fixed. A core lesson needs only earlier core lessons.
format: 1
kubernetes: "1.36"
hostedDNS: true
guards: true
title: {en: "Docker and Kubernetes, step by step", zh-Hans: 一步一步学 Docker 与 Kubernetes}
# The first track is the default. Without `lessons`, a track is the core lessons. An exam's track has the exam's ID.
tracks:
  - {id: beginner, title: {en: Beginner track, zh-Hans: 入门路线}}
  - id: interview
    title: {en: Interview track, zh-Hans: 面试路线}
    goal: interview
    lessons: [docker-and-kubernetes, workloads, manifests, selectors, services, architecture, ingress, images-and-containers,
              docker-in-practice, configuration-and-storage, persistent-volumes, dns-and-network-policy, pod-network, flannel,
              load-balancers, scheduler, controller-manager, etcd, kubelet, monitoring, access-control, troubleshooting, ship-your-app]
  - id: ckad
    title: {en: CKAD track, zh-Hans: CKAD 路线}
    goal: exam
    lessons: [docker-and-kubernetes, workloads, manifests, selectors, services, architecture, ingress, images-and-containers,
              docker-in-practice, configuration-and-storage, persistent-volumes, jobs-and-quotas, helm-and-kustomize,
              dns-and-network-policy, pod-network, scheduler, controller-manager, kubelet, monitoring, clusters, access-control,
              cluster-maintenance, troubleshooting, exam-technique, ship-your-app]
  - id: cka
    title: {en: CKA track, zh-Hans: CKA 路线}
    goal: exam
    lessons: [docker-and-kubernetes, workloads, manifests, selectors, services, architecture, ingress, configuration-and-storage,
              persistent-volumes, jobs-and-quotas, helm-and-kustomize, dns-and-network-policy, gateway-api, pod-network, flannel,
              load-balancers, scheduler, controller-manager, etcd, kubelet, monitoring, clusters, build-a-cluster, access-control,
              cluster-maintenance, troubleshooting, exam-technique, ship-your-app]
lessons:
  - {id: docker-and-kubernetes, folder: 01-docker-and-kubernetes, title: {en: Docker and Kubernetes, zh-Hans: Docker 与 Kubernetes}, present: true, core: true}
  - {id: workloads, folder: 04-workloads, title: {en: Workloads and rollouts, zh-Hans: 工作负载与滚动更新}, present: true, core: true}
  - {id: manifests, folder: 20-manifests, title: {en: Writing manifests, zh-Hans: 编写清单}, present: true, core: true}
  - {id: selectors, folder: 05-selectors, title: {en: Labels and selectors, zh-Hans: 标签与选择器}, present: true, core: true}
  - {id: services, folder: 08-services, title: {en: Services, zh-Hans: Service}, present: true, core: true}
  - {id: architecture, folder: 03-architecture, title: {en: Cluster architecture, zh-Hans: 集群架构}, present: true, core: true}
  - {id: ingress, folder: 10-ingress, title: {en: Ingress and Gateway API, zh-Hans: Ingress 与 Gateway API}, present: true, core: true}
  - {id: ship-your-app, folder: 31-ship-your-app, title: {en: Ship your own application, zh-Hans: 交付你自己的应用}, present: true, core: true}
  - {id: images-and-containers, folder: 02-images-and-containers, title: {en: Images and containers, zh-Hans: 镜像与容器}, present: true,
     group: &apps {en: Building and shipping apps, zh-Hans: 构建与交付应用}}
  - {id: docker-in-practice, folder: 28-docker-in-practice, title: {en: Docker in practice, zh-Hans: Docker 实战}, present: true, group: *apps}
  - {id: configuration-and-storage, folder: 17-configuration-and-storage, title: {en: Configuration and storage, zh-Hans: 配置与存储}, present: true, group: *apps}
  - {id: persistent-volumes, folder: 25-persistent-volumes, title: {en: Persistent volumes, zh-Hans: 持久卷}, present: true, group: *apps}
  - {id: jobs-and-quotas, folder: 23-jobs-and-quotas, title: {en: "Jobs, CronJobs and quotas", zh-Hans: Job、CronJob 与配额}, present: true, group: *apps}
  - {id: helm-and-kustomize, folder: 21-helm-and-kustomize, title: {en: "Helm, Kustomize and operators", zh-Hans: Helm、Kustomize 与 Operator}, present: true, group: *apps}
  - {id: dns-and-network-policy, folder: 24-dns-and-network-policy, title: {en: DNS and network policies, zh-Hans: DNS 与网络策略}, present: true,
     group: &network {en: Networking, zh-Hans: 网络}}
  - {id: gateway-api, folder: 26-gateway-api, title: {en: Gateway API in practice, zh-Hans: Gateway API 实战}, present: true, group: *network}
  - {id: pod-network, folder: 06-pod-network, title: {en: Pod networking, zh-Hans: Pod 网络}, present: true, group: *network}
  - {id: flannel, folder: 07-flannel, title: {en: Cross-node traffic with flannel, zh-Hans: flannel 跨节点通信}, present: true, group: *network}
  - {id: network-by-hand, folder: 30-network-by-hand, title: {en: Build a pod network by hand, zh-Hans: 手工搭建 Pod 网络}, present: true, group: *network}
  - {id: load-balancers, folder: 09-load-balancers, title: {en: Load balancers, zh-Hans: 负载均衡器}, present: true, group: *network}
  - {id: scheduler, folder: 11-scheduler, title: {en: The scheduler, zh-Hans: 调度器}, present: true,
     group: &internals {en: Inside the cluster, zh-Hans: 集群内部原理}}
  - {id: controller-manager, folder: 12-controller-manager, title: {en: The controller manager, zh-Hans: 控制器管理器}, present: true, group: *internals}
  - {id: etcd, folder: 13-etcd, title: {en: etcd, zh-Hans: etcd}, present: true, group: *internals}
  - {id: kubelet, folder: 14-kubelet, title: {en: The kubelet, zh-Hans: kubelet}, present: true, group: *internals}
  - {id: monitoring, folder: 15-monitoring, title: {en: Monitoring and autoscaling, zh-Hans: 监控与自动扩缩容}, present: true,
     group: &operations {en: Running a cluster, zh-Hans: 集群运维}}
  - {id: clusters, folder: 16-clusters, title: {en: "Minikube, kubeadm and GKE", zh-Hans: Minikube、kubeadm 与 GKE}, present: true, group: *operations}
  - {id: build-a-cluster, folder: 27-build-a-cluster, title: {en: Build a cluster, zh-Hans: 从零搭建集群}, present: true, group: *operations}
  - {id: access-control, folder: 18-access-control, title: {en: Access control, zh-Hans: 访问控制}, present: true, group: *operations}
  - {id: cluster-maintenance, folder: 22-cluster-maintenance, title: {en: Cluster maintenance, zh-Hans: 集群维护}, present: true, group: *operations}
  - {id: troubleshooting, folder: 19-troubleshooting, title: {en: Troubleshooting, zh-Hans: 故障排查}, present: true, group: *operations}
  - {id: exam-technique, folder: 29-exam-technique, title: {en: Exam technique, zh-Hans: 应试技巧}, present: true, group: *operations}
