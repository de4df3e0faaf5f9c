# Exam tasks about nodes.
format: 1
topic: nodes
lesson: kubelet

tasks:
  - id: maintenance
    weight: 5
    lesson: cluster-maintenance
    step: kubelet
    vars: {app: [shop, cart, blog], copies: [4, 5, 6], node: [node-1, node-2, node-3]}
    world:
      nodes: 3
      age: 30
      lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]
      objects:
        - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}}}
    title: {en: Drain a node for maintenance, zh-Hans: 排空节点以便维护}
    ask:
      en: |
        Prepare `<node>` for maintenance. Mark it unschedulable and evict its Pods, except those of DaemonSets. All <copies> replicas of the Deployment `<app>` must be ready on the other nodes.

        Don't modify or delete the Deployment or the DaemonSet `agent`.
      zh-Hans: |
        节点 `<node>` 即将维护。请把该节点标记为不可调度，并驱逐上面除 DaemonSet 之外的所有 Pod。Deployment `<app>` 的 <copies> 个副本必须全部在其他节点上就绪。

        不要修改或删除该 Deployment 和 DaemonSet `agent`。
    marks:
      - words: {en: "`<node>` is unschedulable", zh-Hans: "`<node>` 已不可调度"}
        lesson: clusters
        step: shrink-pool
        when: [{object: node/<node>, matches: {spec: {unschedulable: true}}}]
      - points: 2
        words: {en: "All replicas are ready on other nodes, and both workloads are unmodified", zh-Hans: "所有副本都在其他节点上就绪，两个工作负载均未修改"}
        when:
          - {object: deploy/<app>, matches: {spec: {replicas: <copies>}, status: {readyReplicas: <copies>}}}
          - {objects: pods, selector: app=<app>, matches: {$every: {spec: {nodeName: {$not: <node>}}}}}
          - {object: deploy/<app>, unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
          - {object: daemonset/agent, unchanged: true}
      - guard: true
        words: {en: "The Deployment and the DaemonSet are unchanged", zh-Hans: "Deployment 和 DaemonSet 未被修改"}
        when:
          - {object: deploy/<app>, unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
          - {object: daemonset/agent, unchanged: true}
    solution: kubectl drain <node> --ignore-daemonsets
    others:
      - [kubectl cordon <node>, "kubectl delete pods -l app=<app> --field-selector spec.nodeName=<node>"]
    attempts:
      - {lines: [kubectl delete daemonset agent, "kubectl drain <node> --ignore-daemonsets"], earns: 0}
      - {lines: [kubectl cordon <node>, "kubectl scale deployment <app> --replicas=0"], earns: 0}
      - lines:
          - kubectl drain <node> --ignore-daemonsets
          - kubectl get deployment <app> -o yaml | kubectl replace --force -f -
        earns: 0
    explain:
      en: '`kubectl cordon` only stops new Pods from being scheduled. `kubectl drain` also evicts the running ones. It never evicts DaemonSet Pods, and it needs `--ignore-daemonsets` to proceed when there are any.'
      zh-Hans: '`kubectl cordon` 只是阻止新 Pod 调度上来，`kubectl drain` 还会驱逐已有的 Pod。drain 不会驱逐 DaemonSet 的 Pod，节点上有这类 Pod 时必须加上 `--ignore-daemonsets`。'

  - id: back-from-maintenance
    weight: 3
    lesson: clusters
    step: finish-drain
    vars: {app: [shop, cart, blog], copies: [6, 7]}
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl cordon node-2
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: <copies>, selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}}}
    before: kubectl delete pods --all
    title: {en: Pending Pods after node maintenance, zh-Hans: 节点维护后 Pod 仍然 Pending}
    ask:
      en: |
        Maintenance on `node-2` finished yesterday, but some Pods of the Deployment `<app>` are still Pending. Fix the cause so that all <copies> replicas are ready. Don't modify the Deployment.
      zh-Hans: |
        `node-2` 昨天已经维护完毕，但 Deployment `<app>` 仍有 Pod 处于 Pending 状态。请修复根因，使 <copies> 个副本全部就绪。不要修改 Deployment。
    marks:
      - words: {en: "The cause is fixed, and all <copies> replicas of the unmodified Deployment are ready", zh-Hans: "根因已修复，Deployment 未修改，<copies> 个副本全部就绪"}
        when:
          - {object: node/node-2, matches: {spec: {unschedulable: false}}}
          - {object: deploy/<app>, matches: {spec: {replicas: <copies>}, status: {readyReplicas: <copies>}}}
          - {object: deploy/<app>, unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
    solution: kubectl uncordon node-2
    others:
      - ["kubectl patch node node-2 -p '{\"spec\":{\"unschedulable\":false}}'", kubectl rollout restart deployment/<app>]
    attempts:
      - {lines: "kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"operator\":\"Exists\"}]}}}}'", earns: 0}
      - {lines: "kubectl set resources deployment <app> --requests=cpu=100m", earns: 0}
      - lines:
          - kubectl uncordon node-2
          - kubectl patch deployment <app> -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
        earns: 0
    explain:
      en: '`kubectl get nodes` shows `SchedulingDisabled`, so the node is still cordoned. Run `kubectl uncordon node-2`.'
      zh-Hans: '`kubectl get nodes` 显示 `SchedulingDisabled`，说明节点还没有恢复调度。执行 `kubectl uncordon node-2` 即可。'
