# Exam tasks about scheduling.
format: 1
topic: scheduling
lesson: scheduler

tasks:
  - id: dedicated-node
    weight: 6
    step: dedicated
    vars: {pod: [trainer, render, index], team: [red, green, blue]}
    world: {nodes: 3, age: 30, lines: ["kubectl taint node node-3 team=<team>:NoSchedule", kubectl label node node-3 team=<team>]}
    title: {en: Schedule a Pod on a dedicated node, zh-Hans: 把 Pod 调度到专用节点}
    ask:
      en: |
        The node `node-3` is tainted and has the label `team=<team>`. Create a Pod named `<pod>` with the image `nginx:1.27` that runs on this node and can't be scheduled on any other.

        Don't set `nodeName`, and don't modify any node.
      zh-Hans: |
        节点 `node-3` 带有污点和标签 `team=<team>`。请创建名为 `<pod>` 的 Pod，镜像为 `nginx:1.27`，使其运行在该节点上，并且不可能被调度到其他节点。

        不要设置 `nodeName`，也不要修改任何节点。
    marks:
      - words: {en: The Pod can only be scheduled on node-3, zh-Hans: Pod 只能调度到 node-3}
        step: node-affinity
        when:
          # Copies with the same node constraints: one tolerates every taint, and the other can't use node-3.
          - output: >-
              kubectl get pod <pod> -o json |
              jq '{apiVersion, kind, metadata: {name: "copy"}, spec: (.spec | {nodeSelector, affinity, containers: [{name: "web", image: "nginx:1.27"}]})}' > copy.json;
              (kubectl taint node node-3 reserved:NoSchedule; kubectl create -f copy.json;
              jq '.metadata.name = "tolerant" | .spec.tolerations = [{operator: "Exists"}]' copy.json | kubectl create -f -; sleep 5) > /dev/null;
              kubectl get pod copy tolerant -o json | jq -c '[.items[].spec.nodeName]'
            equals: '[null,"node-3"]'
      - points: 2
        words: {en: "The scheduler placed the nginx:1.27 Pod on node-3, and the nodes are unmodified", zh-Hans: 调度器已把 nginx:1.27 的 Pod 调度到 node-3，节点未修改}
        step: toleration
        when:
          - object: pod/<pod>
            matches:
              spec:
                nodeName: node-3
                containers: [{image: "nginx:1.27"}]
                tolerations: [{$allOf: [{key: {$anyOf: [team, null]}, effect: {$anyOf: [NoSchedule, null]}}, {$anyOf: [{operator: Exists}, {value: <team>}]}]}]
              status: {conditions: [{type: Ready, status: "True"}]}
          # A Pod that sets nodeName gets no Scheduled event.
          - {lines: "kubectl get events --field-selector reason=Scheduled -o yaml | grep \"uid: $(kubectl get pod <pod> -o jsonpath={.metadata.uid})\"", atLeast: 1}
          - {objects: nodes, unchanged: true}
      - guard: true
        words: {en: "The nodes are unchanged", zh-Hans: "节点未被修改"}
        when: [{objects: nodes, unchanged: true}]
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata:
          name: <pod>
        spec:
          nodeSelector: {team: <team>}
          tolerations:
            - {key: team, value: <team>, effect: NoSchedule}
          containers:
            - {name: nginx, image: "nginx:1.27"}
        EOF
    others:
      - - >-
          kubectl run <pod> --image=nginx:1.27 --overrides='{"spec":{"tolerations":[{"key":"team","operator":"Exists"}],
          "affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"team","operator":"In","values":["<team>"]}]}]}}}}}'
      - - kubectl run <pod> --image=nginx:1.27 --overrides='{"spec":{"tolerations":[{"operator":"Exists"}],"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"NotIn","values":["node-1"]},{"key":"kubernetes.io/hostname","operator":"NotIn","values":["node-2"]}]}]}}}}}'
    attempts:
      - {lines: [kubectl taint node node-3 team-, "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"nodeSelector\":{\"team\":\"<team>\"}}}'", "kubectl taint node node-3 team=<team>:NoSchedule"], earns: 33}
      - {lines: "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"nodeName\":\"node-3\",\"tolerations\":[{\"operator\":\"Exists\"}],\"nodeSelector\":{\"kubernetes.io/os\":\"linux\"}}}'", earns: 0}
    explain:
      en: A toleration lets the Pod onto the tainted node but doesn't send it there. A `nodeSelector` or required node affinity rules out the other nodes. You need both.
      zh-Hans: 容忍度只是允许 Pod 调度到带污点的节点，并不保证调度过去；`nodeSelector` 或硬性节点亲和性才能排除其他节点。容忍度和节点约束缺一不可。

  - id: too-much-requested
    weight: 4
    step: requests
    vars: {app: [shop, cart, blog], copies: [3, 4], cpu: [3, 2500m]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: <copies>, selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: <cpu>}}}]}}}}
    title: {en: Right-size a CPU request, zh-Hans: 调整 CPU 资源请求}
    ask:
      en: |
        Some Pods of the Deployment `<app>` are Pending. Update the Deployment so that its container still requests CPU, but no more than 200m, and all <copies> replicas are ready. Keep the image.
      zh-Hans: |
        Deployment `<app>` 有 Pod 处于 Pending 状态。请修改 Deployment，使容器仍然设有 CPU 资源请求，但不超过 200m，并且 <copies> 个副本全部就绪。不要更换镜像。
    marks:
      - words: {en: "All <copies> replicas are updated and ready, with the same image", zh-Hans: "<copies> 个副本全部更新并就绪，镜像未变"}
        when:
          - {rolledOut: deploy/<app>, replicas: <copies>}
          - {container: deploy/<app>, matches: {image: "nginx:1.27"}}
      - words: {en: The CPU request is above zero and at most 200m, zh-Hans: CPU 资源请求大于 0 且不超过 200m}
        when: [{container: deploy/<app>, every: true, matches: {resources: {requests: {cpu: {$atLeast: 1m, $atMost: 200m}}}}}]
    solution: kubectl set resources deployment <app> --requests=cpu=200m
    others:
      - ["kubectl patch deployment <app> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/resources\",\"value\":{\"limits\":{\"cpu\":\"0.15\"}}}]'"]
    attempts:
      - {lines: kubectl scale deployment <app> --replicas=2, earns: 0}
      - {lines: kubectl set resources deployment <app> --requests=cpu=0, earns: 50}
    explain:
      en: 'The scheduler adds up requests, not actual usage, so `kubectl describe pod` reports `Insufficient cpu` even on idle nodes. Lower the request with `kubectl set resources`.'
      zh-Hans: '调度器累加的是资源请求，不是实际用量，所以即使节点空闲，`kubectl describe pod` 也会显示 `Insufficient cpu`。用 `kubectl set resources` 调低请求即可。'

  - id: apart
    weight: 6
    step: anti-affinity
    vars: {app: [shop, cart, blog]}
    world: {nodes: 3, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=3"]}
    title: {en: Keep replicas on different nodes, zh-Hans: 让副本分布在不同节点}
    ask:
      en: |
        Add Pod anti-affinity to the Deployment `<app>` so that no two of its Pods can be scheduled on the same node, and scale it to 4 replicas.

        In the end, all four Pods must use the new template: one ready on each of the three nodes, and one Pending because of the rule.
      zh-Hans: |
        请给 Deployment `<app>` 添加 Pod 反亲和性，禁止任意两个副本调度到同一节点，并扩容到 4 个副本。

        最终 4 个 Pod 都必须使用新模板：三个节点上各有一个就绪的 Pod，第四个因该规则而处于 Pending 状态。
    marks:
      - words: {en: The Deployment has 4 replicas and required anti-affinity per node, zh-Hans: Deployment 有 4 个副本，并设置了节点级的硬性反亲和性}
        when:
          - {object: deploy/<app>, matches: {spec: {replicas: 4, template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname}]}}}}}}}
          # The rule selects the Pods by their app label, or by a label that was added for it.
          - any:
              - {object: deploy/<app>, path: .spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution, matches: [{labelSelector: {$selects: {app: <app>}}}]}
              - {objects: pods, selector: app=<app>, matches: [{status: {conditions: [{type: PodScheduled, message: {$contains: anti-affinity}}]}}]}
      - points: 2
        words: {en: "Each node runs one updated Pod, and the rule keeps the fourth Pending", zh-Hans: 每个节点运行一个新版 Pod，第四个因该规则而 Pending}
        when:
          - {object: deploy/<app>, matches: {spec: {replicas: 4}, status: {replicas: 4, updatedReplicas: 4, readyReplicas: 3}}}
          - objects: pods
            selector: app=<app>
            matches:
              - {spec: {nodeName: node-1}}
              - {spec: {nodeName: node-2}}
              - {spec: {nodeName: node-3}}
              - {status: {conditions: [{type: PodScheduled, status: "False", message: {$contains: anti-affinity}}]}}
    waive:
      restart: With one Pod Pending, the new rollout never finishes, but the task asks for a finished one.
    solution:
      # With the default strategy, the first new Pod stays Pending while old Pods occupy all three nodes.
      - "kubectl patch deployment <app> -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxUnavailable\":1,\"maxSurge\":0}},\"template\":{\"spec\":{\"affinity\":{\"podAntiAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":[{\"topologyKey\":\"kubernetes.io/hostname\",\"labelSelector\":{\"matchLabels\":{\"app\":\"<app>\"}}}]}}}}}}'"
      - kubectl rollout status deployment/<app>
      - kubectl scale deployment <app> --replicas=4
    others:
      - - kubectl scale deployment <app> --replicas=0
        - "kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"affinity\":{\"podAntiAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":[{\"topologyKey\":\"kubernetes.io/hostname\",\"labelSelector\":{\"matchExpressions\":[{\"key\":\"app\",\"operator\":\"In\",\"values\":[\"<app>\"]}]}}]}}}}}}'"
        - kubectl scale deployment <app> --replicas=4
    attempts:
      - {lines: [kubectl cordon node-1 node-2 node-3, "kubectl scale deployment <app> --replicas=4"], earns: 0}
      - {lines: "kubectl patch deployment <app> -p '{\"spec\":{\"replicas\":4,\"template\":{\"spec\":{\"affinity\":{\"podAntiAffinity\":{\"preferredDuringSchedulingIgnoredDuringExecution\":[{\"weight\":100,\"podAffinityTerm\":{\"topologyKey\":\"kubernetes.io/hostname\",\"labelSelector\":{\"matchLabels\":{\"app\":\"<app>\"}}}}]}}}}}}'", earns: 0}
    explain:
      en: 'Use required `podAntiAffinity` with the topology key `kubernetes.io/hostname`. The rule also matches the old Pods, so a default rolling update stalls while they occupy every node. Roll out with `maxUnavailable: 1` before you scale up, or scale to 0 first.'
      zh-Hans: '使用硬性的 `podAntiAffinity`，拓扑键为 `kubernetes.io/hostname`。该规则也会匹配旧 Pod，旧 Pod 占满所有节点时，默认的滚动更新会卡住。可以先用 `maxUnavailable: 1` 完成更新再扩容，或者先缩容到 0。'

  - id: more-important
    weight: 5
    step: priority
    vars: {pod: [payment, checkout, login], class: [urgent, first, vital], value: [1000, 5000, 10000]}
    world:
      nodes: 1
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: crowd}, spec: {replicas: 4, selector: {matchLabels: {app: crowd}}, template: {metadata: {labels: {app: crowd}}, spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: 900m}}}]}}}}
    title: {en: Preempt Pods with a PriorityClass, zh-Hans: 用 PriorityClass 抢占资源}
    ask:
      en: |
        The Deployment `crowd` has requested almost all the CPU on the only node.

        - Create a PriorityClass named `<class>` with the value <value> that allows preemption.
        - Run a Pod named `<pod>` with that class, the image `nginx:1.27` and a request of 1 CPU.

        Don't modify or scale the Deployment.
      zh-Hans: |
        唯一节点上的 CPU 几乎都被 Deployment `crowd` 的资源请求占满了。

        - 创建名为 `<class>` 的 PriorityClass，值为 <value>，允许抢占。
        - 使用该 PriorityClass 运行名为 `<pod>` 的 Pod，镜像为 `nginx:1.27`，请求 1 个 CPU。

        不要修改该 Deployment，也不要调整副本数。
    marks:
      - words: {en: "`<class>` has the value <value> and allows preemption", zh-Hans: "`<class>` 的值为 <value>，且允许抢占"}
        when: [{object: priorityclass/<class>, matches: {value: <value>, preemptionPolicy: {$not: Never}}}]
      - points: 2
        words: {en: "`<pod>` runs as specified, and `crowd` is unmodified", zh-Hans: "`<pod>` 按要求运行，`crowd` 未修改"}
        step: preemption
        when:
          - {object: pod/<pod>, matches: {spec: {priorityClassName: <class>, priority: <value>, preemptionPolicy: {$not: Never}}, status: {conditions: [{type: Ready, status: "True"}]}}}
          - {container: pod/<pod>, matches: {image: "nginx:1.27"}}
          - {object: pod/<pod>, path: .spec, matches: {$anyOf: [&request {resources: {requests: {cpu: 1}}}, {containers: [*request]}]}}
      - guard: true
        words: {en: The Deployment was not modified or scaled, zh-Hans: Deployment 未被修改，副本数也未调整}
        when:
          - {object: deploy/crowd, unchanged: true}
          - {not: [{happened: [{changed: deploy/crowd, matches: {spec: {$not: {replicas: 4, template: {spec: {containers: [{resources: {requests: {cpu: 900m}}}]}}}}}}]}]}
    solution:
      - kubectl create priorityclass <class> --value=<value>
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata:
          name: <pod>
        spec:
          priorityClassName: <class>
          containers:
            - name: nginx
              image: nginx:1.27
              resources: {requests: {cpu: "1"}}
        EOF
      - sleep 60
    others:
      - - "printf 'apiVersion: scheduling.k8s.io/v1\\nkind: PriorityClass\\nmetadata: {name: <class>}\\nvalue: <value>\\n' | kubectl create -f -"
        - "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"priorityClassName\":\"<class>\"}}' --dry-run=client -o yaml | kubectl set resources --local -f - --limits=cpu=1000m -o yaml | kubectl create -f -"
      - - kubectl create priorityclass <class> --value=<value>
        - kubectl run <pod> --image=nginx:1.27 --overrides='{"spec":{"priorityClassName":"<class>","resources":{"requests":{"cpu":"1"}}}}'
    attempts:
      - {lines: ["kubectl create priorityclass <class> --value=<value>", "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"priorityClassName\":\"<class>\"}}'"], earns: 33}
      - lines:
          - kubectl create priorityclass <class> --value=<value> --preemption-policy=Never
          - kubectl scale deployment crowd --replicas=0
          - "kubectl run <pod> --image=nginx:1.27 --overrides='{\"spec\":{\"priorityClassName\":\"<class>\",\"containers\":[{\"name\":\"web\",\"image\":\"nginx:1.27\",\"resources\":{\"requests\":{\"cpu\":\"1\"}}}]}}'"
          - kubectl scale deployment crowd --replicas=4
        earns: 0
    explain:
      en: Set `priorityClassName` in the Pod. When it doesn't fit, the scheduler preempts Pods with a lower priority to make room. Pods without a class have priority 0, unless a class is the global default.
      zh-Hans: 在 Pod 中设置 `priorityClassName`。资源不足时，调度器会抢占优先级更低的 Pod。没有全局默认的 PriorityClass 时，未指定优先级的 Pod 优先级为 0。
