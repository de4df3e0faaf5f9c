# The files of the quiz, the exam and the interview.
format: 1
guardSettings: true
topics:
  - {id: images, name: {en: Images and containers, zh-Hans: 镜像与容器}}
  - {id: pods, name: {en: Pods, zh-Hans: Pod}}
  - {id: workloads, name: {en: Workloads, zh-Hans: 工作负载}}
  - {id: scheduling, name: {en: Scheduling, zh-Hans: 调度}}
  - {id: configuration, name: {en: Configuration, zh-Hans: 配置}}
  - {id: storage, name: {en: Storage, zh-Hans: 存储}}
  - {id: access, name: {en: Access control (RBAC), zh-Hans: 访问控制（RBAC）}}
  - {id: cluster, name: {en: Control plane, zh-Hans: 控制平面}}
  - {id: nodes, name: {en: Nodes, zh-Hans: 节点}}
  - {id: network, name: {en: Services and pod network, zh-Hans: Service 与 Pod 网络}}
  - {id: troubleshooting, name: {en: Troubleshooting, zh-Hans: 故障排查}}
  - {id: break-fix, name: {en: Break and fix, zh-Hans: 故障修复}, onRequest: true}
  - {id: break-fix-hard, name: {en: "Break and fix: two faults", zh-Hans: 故障修复：双重故障}, onRequest: true}
# Domains and weights of the CKA and CKAD curricula, version 1.37: https://github.com/cncf/curriculum
exams:
  - id: cka
    domains:
      - id: storage
        name: {en: Storage, zh-Hans: 存储}
        weight: 10
        competencies:
          - name: Storage classes and dynamic provisioning
            steps: [persistent-volumes/write-class, persistent-volumes/zones, persistent-volumes/csi]
            tasks: [storage-class, storage-for-a-statefulset, expand-and-protect-volumes]
          - name: Volume types, access modes and reclaim policies
            steps: [persistent-volumes/local, configuration-and-storage/access-modes, configuration-and-storage/reclaim]
            tasks: [storage-class, claim-a-volume, rebind-released-volume, move-to-a-larger-volume, cache-on-a-local-disk]
          - name: Persistent volumes and claims
            steps: [persistent-volumes/write-pv, persistent-volumes/selector, configuration-and-storage/mount]
            tasks: [claim-a-volume, claim-that-waits, rebind-released-volume, site-on-a-volume, cache-on-a-local-disk, expand-and-protect-volumes]
      - id: troubleshooting
        name: {en: Troubleshooting, zh-Hans: 故障排查}
        weight: 30
        competencies:
          - name: Troubleshoot clusters and nodes
            steps: [troubleshooting/node-down, troubleshooting/kubelet]
            tasks: [node-not-ready, back-from-maintenance, pending-then-unpullable, terminating-namespace, nothing-is-created, two-workers-down, missing-replicas]
          - name: Troubleshoot cluster components
            steps: [troubleshooting/no-api, troubleshooting/control-plane]
            tasks: [scheduler-broken, disabled-controller, etcd-unstarted-member, control-plane-after-an-edit]
          - name: Monitor resource usage
            steps: [monitoring/metrics-server, monitoring/containers]
            tasks: [busiest-pod, hpa-without-metrics, oom-and-guaranteed, out-of-memory-loop, incident-evidence, inventory-for-an-audit]
          - name: Container output
            steps: [troubleshooting/previous, manifests/add-sidecar]
            tasks: [errors-of-a-log, sidecar, crash-by-arguments, three-failing-deployments, add-helper-containers]
          - name: Troubleshoot Services and networking
            steps: [services/repair, troubleshooting/bypass, dns-and-network-policy/outage]
            tasks: [service-without-pods, service-with-two-faults, tunnel-blocked, no-forwarding, load-balancer-pending, storefront-unreachable, service-names-fail]
      - id: workloads
        name: {en: Workloads and Scheduling, zh-Hans: 工作负载与调度}
        weight: 15
        competencies:
          - name: Rolling updates and rollbacks
            steps: [workloads/rolling-update, workloads/rollback]
            tasks: [careful-updates, undo-an-update, last-good-revision, release-review]
          - name: ConfigMaps and Secrets
            steps: [configuration-and-storage/consume, configuration-and-storage/secret]
            tasks: [configmap-and-secret, config-that-never-updates, password-out-of-manifest, externalize-settings]
          - name: Autoscaling
            steps: [monitoring/autoscale, monitoring/formula]
            tasks: [autoscaler, hpa-scale-down-window, autoscale-a-service]
          - name: Self-healing workloads
            steps: [docker-and-kubernetes/wished-state, workloads/liveness, workloads/statefulset]
            tasks: [liveness, daemonset-everywhere, numbered-replicas, static-pod, health-checks]
          - name: Pod admission and scheduling
            steps: [scheduler/node-affinity, scheduler/toleration, jobs-and-quotas/limit-range]
            tasks: [dedicated-node, apart, more-important, quota, too-much-requested, spread-across-zones, prefer-ssd-nodes, clear-a-node-with-a-taint, place-three-workloads, onboard-a-team]
      - id: architecture
        name: {en: "Cluster Architecture, Installation and Configuration", zh-Hans: 集群架构、安装与配置}
        weight: 25
        oneOf: [cluster-upgrade, kubeadm-init, join-a-worker, etcd-backup, etcd-restore]
        competencies:
          - name: RBAC
            steps: [access-control/grant, access-control/cluster-role]
            tasks: [service-account, reader-of-nodes, binding-for-the-wrong-one, read-one-secret, signed-user, access-for-a-pipeline, kubeconfig-for-a-teammate]
          - name: Prepare hosts
            steps: [build-a-cluster/runtime, clusters/prepare]
            tasks: [prepare-a-host, kubelet-reservations]
          - name: Create clusters with kubeadm
            steps: [build-a-cluster/configuration, build-a-cluster/init, clusters/join]
            tasks: [kubeadm-init, join-a-worker, cluster-from-a-file]
          - name: Cluster lifecycle
            steps: [cluster-maintenance/apply, cluster-maintenance/renew, etcd/restore]
            tasks: [cluster-upgrade, etcd-backup, etcd-restore, maintenance, node-monitor-grace-period, certificate-review, maintenance-window]
          - name: Highly available control plane
            steps: [build-a-cluster/second, build-a-cluster/third, build-a-cluster/failover]
            tasks: [restore-control-plane-replica, etcd-rejoin-member, etcd-transfer-leader, rebuild-a-control-plane-node]
          - name: Helm and Kustomize
            steps: [helm-and-kustomize/operator, helm-and-kustomize/overlay, exam-technique/helm-repo]
            tasks: [kustomize-overlay, helm-manage-releases, helm-failed-upgrade, overlays-for-two-environments, chart-from-a-repository]
          - name: CNI, CSI and CRI
            steps: [pod-network/replaced, persistent-volumes/csi, kubelet/scene]
            tasks: [install-pod-network, runtime-down]
            unsimulated: CSI drivers, and switching to another container runtime
          - name: CRDs and operators
            steps: [helm-and-kustomize/operator, helm-and-kustomize/reconcile, helm-and-kustomize/define]
            tasks: [define-a-resource, use-a-custom-resource, install-an-operator]
      - id: networking
        name: {en: Services and Networking, zh-Hans: Service 与网络}
        weight: 20
        competencies:
          - name: Pod connectivity
            steps: [pod-network/frame, flannel/wrap]
            tasks: [node-cut-off, pod-without-way-out, node-network]
          - name: Network policies
            steps: [dns-and-network-policy/plugin, dns-and-network-policy/ingress, dns-and-network-policy/egress]
            tasks: [only-one-client, names-behind-a-policy, clients-from-a-namespace, isolate-a-backend]
          - name: Service types and endpoints
            steps: [services/endpoints, services/door, load-balancers/expose]
            tasks: [node-port, wrong-target-port, internal-load-balancer, restrict-load-balancer]
          - name: Gateway API
            steps: [gateway-api/gateway, gateway-api/route, gateway-api/tls]
            tasks: [gateway-route, ingress-to-gateway, shared-gateway, move-a-domain]
          - name: Ingress
            steps: [ingress/first, ingress/controller, ingress/tls]
            tasks: [ingress-two-paths, ingress-503, ingress-other-namespace, ingress-with-tls]
          - name: CoreDNS
            steps: [dns-and-network-policy/lookup, dns-and-network-policy/corefile]
            tasks: [names-not-found, custom-dns-names]
  - id: ckad
    domains:
      - id: design
        name: {en: Application Design and Build, zh-Hans: 应用设计与构建}
        weight: 20
        competencies:
          - name: Container images
            steps: [images-and-containers/layers, images-and-containers/shrink, docker-in-practice/push]
            tasks: [build-and-save, multi-stage-lookup-tool, publish-and-roll-out, release-a-hotfix]
          - name: Choose a workload
            steps: [workloads/daemonset, workloads/job, workloads/statefulset]
            tasks: [cronjob, job-in-parts, daemonset-everywhere, numbered-replicas, labelled-pod, nightly-batch]
          - name: Multi-container patterns
            steps: [manifests/add-init, manifests/add-sidecar]
            tasks: [sidecar, init-container, same-port-twice, job-with-a-sidecar, add-helper-containers]
          - name: Persistent and ephemeral volumes
            steps: [configuration-and-storage/empty-dir, configuration-and-storage/mount, persistent-volumes/write-pv]
            tasks: [claim-a-volume, claim-that-waits, site-on-a-volume, move-to-a-larger-volume, storage-for-a-statefulset, cache-on-a-local-disk, expand-and-protect-volumes]
      - id: deployment
        name: {en: Application Deployment, zh-Hans: 应用部署}
        weight: 20
        competencies:
          - name: Deployment strategies
            steps: [services/blue-green, ingress/weights]
            tasks: [canary, blue-green, canary-and-promotion]
          - name: Rolling updates
            steps: [workloads/rolling-update, workloads/rollback]
            tasks: [careful-updates, undo-an-update, last-good-revision, drain-before-exit, release-review]
          - name: Helm
            steps: [helm-and-kustomize/install, helm-and-kustomize/upgrade, exam-technique/helm-repo]
            tasks: [helm-manage-releases, helm-failed-upgrade, chart-from-a-repository]
          - name: Kustomize
            steps: [helm-and-kustomize/overlay, helm-and-kustomize/patch]
            tasks: [kustomize-overlay, overlays-for-two-environments]
      - id: observability
        name: {en: Application Observability and Maintenance, zh-Hans: 应用可观测性与维护}
        weight: 15
        competencies:
          - name: API deprecations
            steps: [cluster-maintenance/removal, cluster-maintenance/migrate]
            tasks: [removed-api-versions]
          - name: Probes
            steps: [workloads/readiness, workloads/liveness, workloads/startup]
            tasks: [liveness, probe-on-the-wrong-port, protect-a-slow-start, health-checks]
          - name: Monitoring commands
            steps: [monitoring/containers, troubleshooting/events, exam-technique/sort]
            tasks: [busiest-pod, pods-of-a-node, incident-evidence, inventory-for-an-audit]
          - name: Container logs
            steps: [troubleshooting/previous, manifests/add-sidecar]
            tasks: [errors-of-a-log]
          - name: Debugging
            steps: [troubleshooting/events, troubleshooting/crash, troubleshooting/debug]
            tasks: [crash-by-arguments, image-misspelt, out-of-memory-loop, pending-then-unpullable, repair-a-manifest, three-failing-deployments, missing-replicas]
      - id: configuration
        name: {en: "Application Environment, Configuration and Security", zh-Hans: 应用环境、配置与安全}
        weight: 25
        competencies:
          - name: CRDs and operators
            steps: [helm-and-kustomize/operator, helm-and-kustomize/reconcile, helm-and-kustomize/define]
            tasks: [define-a-resource, use-a-custom-resource, install-an-operator]
          - name: Authentication, authorization and admission
            steps: [access-control/two-errors, access-control/grant, access-control/pod-security]
            tasks: [signed-user, binding-for-the-wrong-one, enforce-baseline, kubeconfig-for-a-teammate]
            unsimulated: ValidatingAdmissionPolicy
          - name: Requests, limits and quotas
            steps: [kubelet/limits, jobs-and-quotas/quota, jobs-and-quotas/limit-range]
            tasks: [quota, nothing-is-created, onboard-a-team]
          - name: Resource requirements
            steps: [scheduler/requests, kubelet/guaranteed]
            tasks: [too-much-requested, oom-and-guaranteed, autoscale-a-service]
          - name: ConfigMaps
            steps: [configuration-and-storage/scene, configuration-and-storage/consume, configuration-and-storage/updates]
            tasks: [configmap-and-secret, missing-settings, config-that-never-updates, externalize-settings]
          - name: Secrets
            steps: [configuration-and-storage/secret, configuration-and-storage/rotate]
            tasks: [configmap-and-secret, password-out-of-manifest]
          - name: ServiceAccounts
            steps: [access-control/service-account, cluster-maintenance/token]
            tasks: [service-account, read-one-secret, access-for-a-pipeline]
          - name: Application security
            steps: [access-control/run-as-user, access-control/restricted]
            tasks: [not-as-root, locked-container, harden-a-namespace]
      - id: networking
        name: {en: Services and Networking, zh-Hans: Service 与网络}
        weight: 20
        competencies:
          - name: Network policies
            steps: [dns-and-network-policy/plugin, dns-and-network-policy/ingress, dns-and-network-policy/egress]
            tasks: [only-one-client, names-behind-a-policy, clients-from-a-namespace, isolate-a-backend]
          - name: Services
            steps: [services/expose, services/door, services/repair]
            tasks: [node-port, service-without-pods, wrong-target-port, service-with-two-faults, storefront-unreachable, service-names-fail]
          - name: Ingress
            steps: [ingress/first, ingress/controller, ingress/tls]
            tasks: [ingress-two-paths, ingress-503, ingress-other-namespace, ingress-with-tls]
questions:
  - 01-docker-and-kubernetes/questions.yaml
  - 02-images-and-containers/questions.yaml
  - 03-architecture/questions.yaml
  - 04-workloads/questions.yaml
  - 05-selectors/questions.yaml
  - 06-pod-network/questions.yaml
  - 07-flannel/questions.yaml
  - 08-services/questions.yaml
  - 09-load-balancers/questions.yaml
  - 10-ingress/questions.yaml
  - 11-scheduler/questions.yaml
  - 12-controller-manager/questions.yaml
  - 13-etcd/questions.yaml
  - 14-kubelet/questions.yaml
  - 15-monitoring/questions.yaml
  - 16-clusters/questions.yaml
  - 17-configuration-and-storage/questions.yaml
  - 18-access-control/questions.yaml
  - 19-troubleshooting/questions.yaml
  - 20-manifests/questions.yaml
  - 21-helm-and-kustomize/questions.yaml
  - 22-cluster-maintenance/questions.yaml
  - 23-jobs-and-quotas/questions.yaml
  - 24-dns-and-network-policy/questions.yaml
  - 25-persistent-volumes/questions.yaml
  - 26-gateway-api/questions.yaml
  - 27-build-a-cluster/questions.yaml
  - 28-docker-in-practice/questions.yaml
  - 29-exam-technique/questions.yaml
  - 30-network-by-hand/questions.yaml
tasks:
  - exam/images.yaml
  - exam/pods.yaml
  - exam/workloads.yaml
  - exam/scheduling.yaml
  - exam/configuration.yaml
  - exam/storage.yaml
  - exam/access.yaml
  - exam/control-plane.yaml
  - exam/nodes.yaml
  - exam/network.yaml
  - exam/ingress.yaml
  - exam/policies.yaml
  - exam/troubleshooting.yaml
  - exam/installation.yaml
  - exam/delivery.yaml
  - exam/full-storage.yaml
  - exam/full-volumes.yaml
  - exam/full-troubleshooting.yaml
  - exam/full-cluster.yaml
  - exam/full-installation.yaml
  - exam/full-access.yaml
  - exam/full-network.yaml
  - exam/full-gateway.yaml
  - exam/full-workloads.yaml
  - exam/full-scheduling.yaml
  - exam/full-pods.yaml
  - exam/full-configuration.yaml
  - exam/full-technique.yaml
  - exam/full-images.yaml
  - exam/faults-workloads.yaml
  - exam/faults-cluster.yaml
  - exam/faults-network.yaml
  - exam/faults-docker.yaml
  - exam/faults-hard.yaml
  - 02-images-and-containers/tasks.yaml
  - 04-workloads/tasks.yaml
  - 09-load-balancers/tasks.yaml
  - 11-scheduler/tasks.yaml
  - 12-controller-manager/tasks.yaml
  - 13-etcd/tasks.yaml
  - 14-kubelet/tasks.yaml
  - 15-monitoring/tasks.yaml
  - 16-clusters/tasks.yaml
  - 17-configuration-and-storage/tasks.yaml
  - 18-access-control/tasks.yaml
  - 19-troubleshooting/tasks.yaml
  - 20-manifests/tasks.yaml
  - 21-helm-and-kustomize/tasks.yaml
interview:
  - 01-docker-and-kubernetes/interview.yaml
  - 02-images-and-containers/interview.yaml
  - 03-architecture/interview.yaml
  - 04-workloads/interview.yaml
  - 05-selectors/interview.yaml
  - 06-pod-network/interview.yaml
  - 07-flannel/interview.yaml
  - 08-services/interview.yaml
  - 09-load-balancers/interview.yaml
  - 10-ingress/interview.yaml
  - 11-scheduler/interview.yaml
  - 12-controller-manager/interview.yaml
  - 13-etcd/interview.yaml
  - 14-kubelet/interview.yaml
  - 15-monitoring/interview.yaml
  - 16-clusters/interview.yaml
  - 17-configuration-and-storage/interview.yaml
  - 18-access-control/interview.yaml
  - 19-troubleshooting/interview.yaml
  - 20-manifests/interview.yaml
  - 21-helm-and-kustomize/interview.yaml
  - 22-cluster-maintenance/interview.yaml
  - 23-jobs-and-quotas/interview.yaml
  - 24-dns-and-network-policy/interview.yaml
  - 25-persistent-volumes/interview.yaml
  - 26-gateway-api/interview.yaml
  - 27-build-a-cluster/interview.yaml
  - 28-docker-in-practice/interview.yaml
  - 29-exam-technique/interview.yaml
  - 30-network-by-hand/interview.yaml
  - 31-ship-your-app/interview.yaml
