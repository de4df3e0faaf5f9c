# Exam-sized tasks about scheduling.
format: 1
topic: scheduling
lesson: scheduler

tasks:
  - id: place-three-workloads
    weight: 8
    step: dedicated
    full: true
    vars: {ns: [research, vision, speech], node: [node-1, node-2, node-3], pool: [gpu, highmem, secure], priority: [5000, 20000, 75000]}
    world:
      nodes: 3
      age: 5
      lines:
        - kubectl create namespace <ns>
        - for d in trainer web; do kubectl create deployment $d -n <ns> --image=nginx:1.27 --replicas=0; done
    title: {en: Place workloads on nodes, zh-Hans: 安排工作负载的调度位置}
    ask:
      en: |
        The Deployments `trainer` and `web` in the namespace `<ns>` are scaled to zero.

        - Reserve `<node>` with the label `pool=<pool>` and the taint `pool=<pool>:NoSchedule`.
        - Run 2 replicas of `trainer`. They must be schedulable only on nodes with that label.
        - Give `trainer` a new PriorityClass named `training` with the value <priority>. It must not be the cluster's default.
        - Run 2 replicas of `web`. The scheduler must never put two of them on one node, or one on the reserved node.
        - In that namespace, create the DaemonSet `agent`, which runs `nginx:1.27` on all three nodes.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `trainer` 和 `web` 目前的副本数都是 0。

        - 给 `<node>` 加上标签 `pool=<pool>` 和污点 `pool=<pool>:NoSchedule`，将其设为专用节点；
        - 运行 2 个 `trainer` 副本，只允许调度到带有该标签的节点上；
        - 新建 PriorityClass `training`，值为 <priority>，供 `trainer` 使用，不要设为集群默认值；
        - 运行 2 个 `web` 副本，调度器不得把两个副本放到同一节点，也不得放到专用节点；
        - 在该命名空间中创建 DaemonSet `agent`，在全部三个节点上运行 `nginx:1.27`。
    marks:
      - words: {en: The node has the label and the taint, zh-Hans: 节点带有所需的标签和污点}
        step: taint
        when: [&reserved {object: node/<node>, matches: {metadata: {labels: {pool: <pool>}}, spec: {taints: [{key: pool, value: <pool>, effect: NoSchedule}]}}}]
      - words: {en: "`trainer` runs only on nodes with the label", zh-Hans: "`trainer` 只能运行在带有该标签的节点上"}
        when:
          - {rolledOut: "<ns>:deploy/trainer", replicas: 2}
          - {objects: pods, namespace: <ns>, selector: app=trainer, matches: {$every: {spec: {nodeName: <node>}}}}
          # Without the label, a new Pod has no node.
          - output: (kubectl label node <node> pool-; kubectl scale deployment trainer -n <ns> --replicas=3) > /dev/null; sleep 5; kubectl get pods -n <ns> -l app=trainer -o json | jq '[.items[] | select(.spec.nodeName == null)] | length'
            equals: 1
      - words: {en: "`trainer` has the new priority", zh-Hans: "`trainer` 使用新的优先级"}
        step: priority
        when:
          - {object: priorityclass/training, matches: {value: <priority>, globalDefault: false}}
          - {objects: pods, namespace: <ns>, selector: app=trainer, matches: {$count: {$atLeast: 1}, $every: {spec: {priorityClassName: training}}}}
      - words: {en: "Replicas of `web` never share a node or use the reserved one", zh-Hans: "`web` 的副本不会共用节点，也不会使用专用节点"}
        step: anti-affinity
        when:
          - {object: "<ns>:deploy/web", matches: {spec: {replicas: 2}, status: {readyReplicas: 2}}}
          - output: kubectl scale deployment web -n <ns> --replicas=4 > /dev/null; sleep 5; kubectl get pods -n <ns> -l app=web -o json | jq '[.items[].spec.nodeName | select(. != null)] | length == 2 and (unique | length) == 2 and all(. != "<node>")'
            equals: "true"
      - words: {en: "`agent` runs on all three nodes", zh-Hans: "`agent` 运行在全部三个节点上"}
        step: toleration
        when:
          - {object: "<ns>:ds/agent", path: .status, matches: {desiredNumberScheduled: 3, numberReady: 3}}
          - {container: "<ns>:ds/agent", matches: {image: "nginx:1.27"}}
    solution:
      - &reserve kubectl label node <node> pool=<pool>; kubectl taint node <node> pool=<pool>:NoSchedule; kubectl create priorityclass training --value=<priority>
      - kubectl patch deployment trainer -n <ns> -p '{"spec":{"replicas":2,"template":{"spec":{"priorityClassName":"training","nodeSelector":{"pool":"<pool>"},"tolerations":[{"key":"pool","value":"<pool>","effect":"NoSchedule"}]}}}}'
      - &apart kubectl patch deployment web -n <ns> -p '{"spec":{"replicas":2,"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"web"}}}]}}}}}}'
      - &agent |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent}
        spec:
          selector: {matchLabels: {app: agent}}
          template:
            metadata: {labels: {app: agent}}
            spec:
              tolerations: [{key: pool, operator: Exists}]
              containers: [{name: agent, image: "nginx:1.27"}]
        EOF
    others:
      - - *agent
        - *reserve
        - kubectl patch deployment trainer -n <ns> -p '{"spec":{"replicas":2,"template":{"spec":{"priorityClassName":"training","tolerations":[{"operator":"Exists"}],"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"pool","operator":"In","values":["<pool>"]}]}]}}}}}}}'
        - *apart
    attempts:
      # A toleration allows the node but doesn't require it.
      - {lines: [*reserve, "kubectl patch deployment trainer -n <ns> -p '{\"spec\":{\"replicas\":2,\"template\":{\"spec\":{\"priorityClassName\":\"training\",\"tolerations\":[{\"operator\":\"Exists\"}]}}}}'", *apart], earns: 60}
      - {lines: [*reserve, kubectl scale deployment web -n <ns> --replicas=2, *agent], earns: 40}
    explain:
      en: "`trainer` needs both a toleration and a node selector or required node affinity. `web` needs required Pod anti-affinity on `kubernetes.io/hostname`, because spreading alone is only a preference. The DaemonSet must tolerate the taint too."
      zh-Hans: "`trainer` 既需要容忍度，也需要节点选择器或强制的节点亲和性。默认的打散只是偏好，所以 `web` 需要按 `kubernetes.io/hostname` 配置强制的 Pod 反亲和性。DaemonSet 同样要容忍该污点。"
