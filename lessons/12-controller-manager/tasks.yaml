format: 1
lesson: controller-manager
topic: cluster
tasks:
  - id: disabled-controller
    weight: 7
    step: flags
    vars:
      app:
        - shop
        - cart
        - blog
    world: kubeadm
    before:
      - ssh control-plane "sed -i 's/--controllers=\*/&,-replicaset/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
      - sleep 30
      - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
    title:
      en: A Deployment without pods
      zh-Hans: 没有 Pod 的 Deployment
    ask:
      en: Since a change on the node `control-plane`, new Deployments get no pods. Fix the cause so that the Deployment `<app>` has 2 ready replicas. Every controller that is enabled now, including `bootstrapsigner` and `tokencleaner`, must stay enabled.
      zh-Hans: 节点 `control-plane` 上做过一次变更之后，新建的 Deployment 都没有 Pod。请修复根因，使 Deployment `<app>` 有 2 个就绪的副本。目前已启用的控制器（包括 `bootstrapsigner` 和 `tokencleaner`）都要保持启用。
    marks:
      - points: 2
        words:
          en: Deployments get pods again, and <app> has 2 ready replicas
          zh-Hans: Deployment 能正常创建 Pod，<app> 有 2 个就绪的副本
        when:
          - &ready {rolledOut: deploy/<app>, replicas: 2}
          - lines: kubectl create deployment canary-check --image=nginx:1.27 > /dev/null; sleep 5; kubectl get pods -l app=canary-check -o name
            equals: 1
      - words:
          en: It works with all the other controllers still enabled
          zh-Hans: 修复后，其他控制器仍然启用
        when:
          - *ready
          - container: kube-system:pod/kube-controller-manager-control-plane
            path: .flags.controllers
            matches:
              $allOf:
                - {$contains: "*"}
                - {$anyOf: [{$word: bootstrapsigner}, {$word: bootstrap-signer-controller}]}
                - {$anyOf: [{$word: tokencleaner}, {$word: token-cleaner-controller}]}
                - {$not: {$anyOf: [{$contains: ",-"}, {$like: "-*"}]}}
    solution: ssh control-plane "sed -i 's/,-replicaset//' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    others:
      - - ssh control-plane "sed -i 's/--controllers=.*/--controllers=token-cleaner-controller,bootstrap-signer-controller,*/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    attempts:
      - lines: ssh control-plane "sed -i 's/--controllers=.*/--controllers=deployment,replicaset,bootstrapsigner,tokencleaner/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
        earns: 67
      - lines: ssh control-plane "sed -i '/--controllers=/d' /etc/kubernetes/manifests/kube-controller-manager.yaml"
        earns: 67
    explain:
      en: The ReplicaSet exists but has no pods or events, so its controller isn't running. Remove `-replicaset` from `--controllers` in the static pod manifest.
      zh-Hans: ReplicaSet 存在，却没有 Pod 也没有事件，说明对应的控制器没在运行。请在静态 Pod 清单的 `--controllers` 中去掉 `-replicaset`。

  - id: node-monitor-grace-period
    weight: 5
    step: flags
    vars:
      seconds:
        - 30
        - 35
        - 40
    world: kubeadm
    title:
      en: Detect node failures sooner
      zh-Hans: 更快发现节点故障
    ask:
      en: Configure the control plane on the node `control-plane` so that a node is marked NotReady after `<seconds>s` without a heartbeat. The component that you change must be healthy afterward.
      zh-Hans: 修改节点 `control-plane` 上的控制平面配置，使节点在 `<seconds>s` 没有心跳后被标记为 NotReady。修改后，相关组件须正常运行。
    marks:
      - words:
          en: The controller manager is healthy, with a grace period of <seconds>s
          zh-Hans: 控制器管理器正常运行，宽限期为 <seconds>s
        when:
          - object: kube-system:pod/kube-controller-manager-control-plane
            path: .status.containerStatuses[0].ready
            equals: true
          - container: kube-system:pod/kube-controller-manager-control-plane
            matches: {flags: {node-monitor-grace-period: {$duration: <seconds>s}}}
    solution: ssh control-plane "sed -i 's/.*--leader-elect=true/&\n    - --node-monitor-grace-period=<seconds>s/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    others:
      - - ssh control-plane "sed -i 's/.*--leader-elect=true/&\n    - --node-monitor-grace-period\n    - 0m<seconds>s/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    attempts:
      - lines: ssh control-plane "sed -i 's/.*--leader-elect=true/&\n    - --node-monitor-period=<seconds>s/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
        earns: 0
      - lines: ssh control-plane "sed -i 's/.*--leader-elect=true/&\n    - --node-monitor-grace-period=<seconds>/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
        earns: 0
    explain:
      en: Add `--node-monitor-grace-period=<seconds>s` to kube-controller-manager's static pod manifest. The value needs a unit.
      zh-Hans: 在 kube-controller-manager 的静态 Pod 清单中添加 `--node-monitor-grace-period=<seconds>s`，数值必须带单位。

  - id: terminating-namespace
    weight: 5
    step: stuck-namespace
    vars:
      ns:
        - trial
        - demo
        - review
    world:
      nodes: 1
      age: 30
      lines:
        - kubectl delete namespace <ns> --wait=false
        - sleep 10
      objects:
        - apiVersion: v1
          kind: Namespace
          metadata:
            name: <ns>
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: orders
            namespace: <ns>
            finalizers:
              - example.com/backup
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: invoices
            namespace: <ns>
            finalizers:
              - example.com/backup
    title:
      en: A namespace stuck in Terminating
      zh-Hans: 卡在 Terminating 的命名空间
    ask:
      en: The namespace `<ns>` is stuck in Terminating, and the operator that managed its objects has been removed for good. Complete the deletion without leaving any of its objects in the cluster.
      zh-Hans: 命名空间 `<ns>` 卡在 Terminating，管理其中对象的 Operator 已永久下线。请完成删除，不要在集群里留下该命名空间的任何对象。
    marks:
      - points: 2
        words:
          en: None of its objects remain
          zh-Hans: 没有残留的对象
        when:
          - object: <ns>:configmap/orders
            exists: false
          - object: <ns>:configmap/invoices
            exists: false
      - words:
          en: The namespace is gone
          zh-Hans: 命名空间已删除
        when:
          - object: ns/<ns>
            exists: false
    solution:
      - kubectl -n <ns> patch configmap orders -p '{"metadata":{"finalizers":null}}'
      - kubectl -n <ns> patch configmap invoices -p '{"metadata":{"finalizers":null}}'
    others:
      - - for o in $(kubectl -n <ns> get cm -o name); do kubectl -n <ns> patch $o --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'; done
    attempts:
      - lines: kubectl -n <ns> delete configmaps --all --force --wait=false
        earns: 0
      - lines: kubectl get namespace <ns> -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/<ns>/finalize -f -
        earns: 33
    explain:
      en: The namespace's conditions name the remaining resources. Remove the finalizers from those objects, not from the namespace.
      zh-Hans: 命名空间的 Conditions 会列出残留的资源。要移除的是这些对象的 finalizer，而不是命名空间的。
