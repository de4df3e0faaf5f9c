format: 1
lesson: scheduler
topic: scheduling
tasks:
  - id: spread-across-zones
    weight: 6
    step: anti-affinity
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 3
      age: 30
      lines:
        - kubectl label node node-1 node-2 topology.kubernetes.io/zone=a
        - kubectl label node node-3 topology.kubernetes.io/zone=b
        - kubectl create deployment <app> --image=nginx:1.27
    title:
      en: Spread replicas across zones
      zh-Hans: 跨可用区分布副本
    ask:
      en: |
        The nodes have the label `topology.kubernetes.io/zone`. Give the Deployment `<app>` a topology spread constraint so that its pod counts differ by at most 1 between zones, even if a pod has to stay Pending.

        Run 4 ready replicas with that constraint, using both zones. Don't change the nodes' zone labels.
      zh-Hans: |
        节点都带有 `topology.kubernetes.io/zone` 标签。请给 Deployment `<app>` 添加拓扑分布约束，使其 Pod 在各可用区的数量最多相差 1，即使因此有 Pod 无法调度也不放宽。

        在该约束下运行 4 个就绪的副本，两个可用区都要用到。不要修改节点的可用区标签。
    marks:
      - points: 2
        words: {en: A hard constraint limits the zone skew of the Deployment's pods to 1, zh-Hans: 硬性约束把该 Deployment 的 Pod 在可用区之间的偏差限制为 1}
        when:
          - {object: deploy/<app>, path: .spec.template.spec.topologySpreadConstraints, matches: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}
          - any:
              - {object: deploy/<app>, path: .spec.template.spec.topologySpreadConstraints, matches: [{topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {$only: {app: <app>}}, matchExpressions: null}}]}
              # Any other selector must work: with zone b cordoned, only one Pod can be scheduled.
              - {output: "(kubectl scale deployment <app> --replicas=0; sleep 40; kubectl cordon node-3; kubectl scale deployment <app> --replicas=4; sleep 20) > /dev/null; kubectl get deployment <app> -o jsonpath={.status.readyReplicas}", equals: 1}
      - words: {en: "4 replicas with a constraint are ready in both zones, and the zone labels are unchanged", zh-Hans: 4 个带约束的副本在两个可用区就绪，可用区标签未变}
        when:
          - {rolledOut: deploy/<app>, replicas: 4}
          - {object: deploy/<app>, path: .spec.template.spec.topologySpreadConstraints}
          - {objects: pods, selector: app=<app>, matches: [{spec: {nodeName: node-3}}, {spec: {nodeName: {$anyOf: [node-1, node-2]}}}]}
          - {output: "kubectl get nodes -o jsonpath='{.items[*].metadata.labels.topology\\.kubernetes\\.io/zone}'", equals: a a b}
      - guard: true
        words: {en: "The nodes' zone labels are unchanged", zh-Hans: "节点的可用区标签未被修改"}
        when: [{output: "kubectl get nodes -o jsonpath='{.items[*].metadata.labels.topology\\.kubernetes\\.io/zone}'", unchanged: true}]
    solution:
      - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"<app>"}}}]}}}}'
      - kubectl scale deployment <app> --replicas=4
    others:
      - - kubectl scale deployment <app> --replicas=0
        - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchExpressions":[{"key":"app","operator":"Exists"}]}}]}}}}'
        - kubectl scale deployment <app> --replicas=4
    attempts:
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"name":"<app>"}}}]}}}}'
          - kubectl scale deployment <app> --replicas=4
        earns: 33
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"app":"<app>"}}}]}}}}'
          - kubectl scale deployment <app> --replicas=4
        earns: 33
    explain:
      en: 'Use `topologySpreadConstraints` with `maxSkew: 1`, the zone label as `topologyKey`, `whenUnsatisfiable: DoNotSchedule`, and a `labelSelector` that matches the pods.'
      zh-Hans: '在 `topologySpreadConstraints` 中设置 `maxSkew: 1` 和 `whenUnsatisfiable: DoNotSchedule`，以可用区标签作为 `topologyKey`，并让 `labelSelector` 匹配这些 Pod。'

  - id: prefer-ssd-nodes
    weight: 5
    step: node-affinity
    vars:
      app:
        - shop
        - cart
        - blog
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
        - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
        - kubectl scale deployment <app> --replicas=0
        - kubectl scale deployment <app> --replicas=2
    title:
      en: Turn a requirement into a preference
      zh-Hans: 把硬性要求改为软性偏好
    ask:
      en: The pods of the Deployment `<app>` require nodes labeled `disk=ssd`, but those nodes haven't arrived yet. Make `disk=ssd` a preference instead, and get both replicas ready. Don't add a `disk` label to any node.
      zh-Hans: Deployment `<app>` 的 Pod 要求节点带有 `disk=ssd` 标签，但这批节点还没到货。请把 `disk=ssd` 改为软性偏好，并让两个副本都就绪。不要给任何节点添加 `disk` 标签。
    marks:
      - words: {en: The pods prefer nodes with disk=ssd instead of requiring them, zh-Hans: Pod 优先选择带 disk=ssd 的节点，但不再强制要求}
        when:
          - object: deploy/<app>
            path: .spec.template.spec
            matches:
              nodeName: null
              nodeSelector: {$not: {disk: ssd}}
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                    - preference: {matchExpressions: [{key: disk, operator: In, values: {$only: [ssd]}}]}
          # Whichever node gets the label also gets a new Pod. Each is tried twice, because a tie can look like a preference.
          - output: >-
              for node in node-2 node-2 node-1 node-1; do
              (kubectl scale deployment <app> --replicas=0; kubectl label nodes --all disk-; kubectl label node $node disk=ssd; sleep 35;
              kubectl scale deployment <app> --replicas=1; sleep 5) > /dev/null 2>&1;
              kubectl get pods -l app=<app> -o jsonpath='{.items[*].spec.nodeName} '; done
            equals: node-2 node-2 node-1 node-1
      - words: {en: "Both replicas are ready, and no node has a disk label", zh-Hans: 两个副本都就绪，且没有节点带 disk 标签}
        when:
          - {rolledOut: deploy/<app>, replicas: 2}
          - {count: nodes, selector: disk, equals: 0}
      - guard: true
        words: {en: "No node has a `disk` label", zh-Hans: "所有节点都没有 `disk` 标签"}
        when: [{count: nodes, selector: disk, equals: 0}]
    solution:
      - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
      - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":50,"preference":{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd"]}]}}]}}}}}}'
    others:
      - - kubectl delete deployment <app>
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
        - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"preference":{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd"]}]}}]}}}}}}'
      - - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":null,"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"preference":{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd"]}]}}]}}}}}}'
    attempts:
      - lines: kubectl label node node-1 disk=ssd
        earns: 0
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
        earns: 50
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":50,"preference":{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd"]}]}}]}}}}}}'
        earns: 0
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":null,"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":50,"preference":{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd"]},{"key":"zone","operator":"Exists"}]}}]}}}}}}'
        earns: 50
    explain:
      en: Remove the `nodeSelector`, which is a filter, and add preferred node affinity, which only affects the score.
      zh-Hans: '`nodeSelector` 参与过滤，需要删掉；再添加只影响打分的软性节点亲和性。'

  - id: clear-a-node-with-a-taint
    weight: 5
    step: no-execute
    vars:
      app:
        - shop
        - cart
        - blog
      team:
        - red
        - green
        - blue
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment batch --image=nginx:1.27 --replicas=4
        - kubectl create deployment <app> --image=nginx:1.27
        - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-2"}}}}}'
    title:
      en: Take over a node with a taint
      zh-Hans: 用污点独占节点
    ask:
      en: Give `node-2` a taint with the key `team` and the value `<team>` that also evicts running pods. The Deployment `<app>` must have a ready pod on `node-2` that can stay there indefinitely. All 4 replicas of `batch` must be ready on other nodes.
      zh-Hans: 请给 `node-2` 添加一个会驱逐已有 Pod 的污点，键为 `team`，值为 `<team>`。Deployment `<app>` 必须在 `node-2` 上有就绪的 Pod，并且能一直留在该节点；`batch` 的 4 个副本必须全部在其他节点上就绪。
    marks:
      - words: {en: "node-2 has the taint, and batch is ready elsewhere", zh-Hans: node-2 带有该污点，batch 已在其他节点就绪}
        step: taint
        when:
          - {object: node/node-2, path: .spec.taints, matches: [{key: team, value: <team>, effect: NoExecute}]}
          - {object: deploy/batch, matches: {spec: {replicas: 4}, status: {readyReplicas: 4}}}
          - {objects: pods, selector: app=batch, matches: {$every: {spec: {nodeName: {$not: node-2}}}}}
      - words: {en: <app> is ready on the tainted node and can stay there, zh-Hans: <app> 在带污点的节点上就绪，且不会被驱逐}
        when:
          - {object: node/node-2, path: .spec.taints, matches: [{key: team, value: <team>, effect: NoExecute}]}
          # The first toleration that matches a taint decides how long a Pod can stay.
          - output: >-
              kubectl get deployments,pods -o json | jq '[.items[] | .spec.template // . | select(.metadata.labels.app == "<app>") | .spec.tolerations // [] |
              map(select((.key // "team") == "team" and (.effect // "NoExecute") == "NoExecute" and (.operator == "Exists" or .value == "<team>"))) | .[0]]'
            matches: {$every: {$allOf: [{$exists: true}, {tolerationSeconds: null}]}}
          - {objects: pods, selector: app=<app>, matches: [{metadata: {ownerReferences: [{kind: ReplicaSet}]}, spec: {nodeName: node-2}, status: {conditions: [{type: Ready, status: "True"}]}}]}
    solution:
      - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","value":"<team>","effect":"NoExecute"}]}}}}'
      - kubectl taint node node-2 team=<team>:NoExecute
    others:
      - - kubectl taint node node-2 team=<team>:NoExecute
        - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","operator":"Exists"}]}}}}'
    attempts:
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","value":"<team>","effect":"NoExecute","tolerationSeconds":3600}]}}}}'
          - kubectl taint node node-2 team=<team>:NoExecute
        earns: 50
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","value":"<team>","effect":"NoExecute"}]}}}}'
          - kubectl taint node node-2 team=<team>:NoSchedule
        earns: 0
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","value":"<team>","effect":"NoExecute","tolerationSeconds":3600},{"key":"team","value":"other"}]}}}}'
          - kubectl taint node node-2 team=<team>:NoExecute
        earns: 50
    explain:
      en: Only the NoExecute effect evicts running pods. Add a toleration to `<app>` first, so that its pod isn't evicted too.
      zh-Hans: 只有 NoExecute 会驱逐运行中的 Pod。先给 `<app>` 加上容忍度，以免一起被驱逐。
