format: 1
lesson: monitoring
topic: troubleshooting

tasks:
  - id: busiest-pod
    weight: 3
    step: containers
    vars: {busy: [alpha, gamma], calm: [beta, delta], team: [search, billing]}
    world:
      nodes: 1
      age: 20
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <busy>, labels: {team: <team>}}, spec: {containers: [{name: main, image: polinux/stress, command: [stress, --cpu, "1"], resources: {requests: {cpu: 50m}, limits: {cpu: 400m}}}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: <calm>, labels: {team: <team>}}, spec: {containers: [{name: main, image: "nginx:1.27", resources: {limits: {cpu: "1"}}}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: omega, labels: {team: video}}, spec: {containers: [{name: main, image: polinux/stress, command: [stress, --cpu, "1"], resources: {limits: {cpu: 800m}}}]}}
      lines:
        - &install kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
        - sleep 30
    title: {en: Find the Pod that uses the most CPU, zh-Hans: 找出 CPU 用量最高的 Pod}
    ask:
      en: Among the Pods labeled `team=<team>`, find the one that's using the most CPU. Add the label `hot=true` to that Pod and no other.
      zh-Hans: 在带有 `team=<team>` 标签的 Pod 中，找出 CPU 用量最高的一个，只给这个 Pod 加上标签 `hot=true`。
    marks:
      - words: {en: Only the team's busiest Pod has the label, zh-Hans: 只有该团队用量最高的 Pod 带有标签}
        when: [{output: kubectl get pods -l hot=true -o name, equals: pod/<busy>}]
    solution: ["kubectl top pods -l team=<team> --sort-by=cpu", kubectl label pod <busy> hot=true]
    others:
      - ["kubectl label pod $(kubectl top pods -l team=<team> --sort-by=cpu --no-headers | awk 'NR == 1 { print $1 }') hot=true"]
    attempts:
      - {lines: kubectl label pods -l team=<team> hot=true, earns: 0}
      - {lines: kubectl label pod omega hot=true, earns: 0}
    explain:
      en: "`kubectl top pods -l team=<team> --sort-by=cpu` ranks Pods by actual usage. Requests and limits don't tell you that."
      zh-Hans: "`kubectl top pods -l team=<team> --sort-by=cpu` 按实际用量排序，资源请求和资源限制反映不了实际用量。"

  - id: hpa-without-metrics
    weight: 6
    step: requests
    vars: {app: [shop, cart, blog]}
    world:
      nodes: 1
      age: 20
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: 100m}}}, {name: cache, image: "redis:7"}]}}}}
      lines:
        - *install
        - kubectl -n kube-system scale deployment metrics-server --replicas=0
        - kubectl autoscale deployment <app> --max=4 --cpu=60%
    title: {en: Repair an autoscaler, zh-Hans: 修复 HPA}
    ask:
      en: "`kubectl top` fails, and the HPA `<app>` shows no CPU utilization. Fix both problems. The HPA must still scale the Deployment `<app>` on CPU utilization, and both containers must keep their images."
      zh-Hans: "`kubectl top` 报错，HPA `<app>` 也显示不出 CPU 利用率。请修复这两个问题。HPA 仍要按 CPU 利用率对 Deployment `<app>` 扩缩容，两个容器及其镜像都要保留。"
    marks:
      - words: {en: "`kubectl top` works", zh-Hans: "`kubectl top` 可以使用"}
        step: metrics-server
        when: [{output: kubectl top nodes, contains: CPU(cores)}]
      - words: {en: "The HPA reports the Deployment's CPU utilization, and both containers remain", zh-Hans: HPA 能算出该 Deployment 的 CPU 利用率，且两个容器都在}
        when:
          - output: sleep 30; kubectl get hpa <app> -o json
            matches:
              spec: {scaleTargetRef: {apiVersion: {$like: apps/*}, kind: {$anyOf: [Deployment, deployment]}, name: <app>}}
              status:
                currentMetrics:
                  - $anyOf:
                      - {resource: &usage {name: cpu, current: {averageUtilization: {$exists: true}}}}
                      - {containerResource: *usage}
          - {container: deploy/<app>, matches: {image: "nginx:1.27"}}
          - {container: deploy/<app>, matches: {image: "redis:7"}}
          - {object: hpa/<app>, path: .spec.behavior, matches: {scaleUp: &enabled {selectPolicy: {$not: Disabled}}, scaleDown: *enabled}}
          - {lines: "kubectl get hpa -o custom-columns=:.spec.scaleTargetRef.name | grep -Ex '<app>(-[a-z0-9]+)?'", equals: 1}
    solution:
      - kubectl -n kube-system scale deployment metrics-server --replicas=1
      - kubectl set resources deployment <app> -c cache --requests=cpu=50m
    others:
      - ["kubectl -n kube-system patch deployment metrics-server -p '{\"spec\":{\"replicas\":1}}'", "kubectl set resources deployment <app> --limits=cpu=200m"]
    attempts:
      - lines:
          - kubectl -n kube-system scale deployment metrics-server --replicas=1
          - kubectl set resources deployment <app> --requests=memory=64Mi
          - "kubectl patch hpa <app> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/metrics/0/resource/name\",\"value\":\"memory\"}]'"
        earns: 50
      - lines:
          - kubectl -n kube-system scale deployment metrics-server --replicas=1
          - "kubectl patch deployment <app> --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/1\"}]'"
        earns: 50
      - lines:
          - kubectl -n kube-system scale deployment metrics-server --replicas=1
          - kubectl set resources deployment <app> -c cache --requests=cpu=50m
          - kubectl autoscale deployment <app> --name=second --max=4 --cpu=60%
        earns: 50
    explain:
      en: metrics-server was scaled to zero, and the `cache` container had no CPU request. `kubectl describe hpa` shows each problem in turn.
      zh-Hans: metrics-server 被缩到了 0 个副本，`cache` 容器又没有 CPU 资源请求。`kubectl describe hpa` 会先后显示这两个问题。

  - id: hpa-scale-down-window
    weight: 4
    step: scale-down
    vars: {app: [shop, cart, blog], window: [60, 120], most: [5, 8]}
    world:
      nodes: 1
      age: 20
      lines:
        - kubectl create deployment <app> --image=nginx:1.27
        - kubectl set resources deployment <app> --requests=cpu=100m
        - kubectl autoscale deployment <app> --min=2 --max=<most> --cpu=70%
    title: {en: Tune an autoscaler, zh-Hans: 调整 HPA 的扩缩容行为}
    ask:
      en: The HPA `<app>` holds on to Pods for too long after a spike. Set its scale-down stabilization window to <window> seconds and lower its target CPU utilization to 50%. Keep its scale target and replica range.
      zh-Hans: 流量高峰过后，HPA `<app>` 缩容太慢。请把缩容的稳定窗口设为 <window> 秒，并把目标 CPU 利用率降到 50%，扩缩容对象和副本数范围保持不变。
    marks:
      - words: {en: "The HPA scales down after a window of <window> seconds, with the same range", zh-Hans: HPA 在 <window> 秒的稳定窗口后缩容，副本数范围不变}
        when:
          - {object: hpa/<app>, path: .spec.behavior.scaleDown.stabilizationWindowSeconds, equals: <window>}
          - {object: hpa/<app>, path: .spec.behavior.scaleDown, matches: {selectPolicy: {$not: Disabled}, tolerance: {$not: {$atLeast: 500m}}, policies: {$every: {periodSeconds: {$atMost: 300}}}}}
          - &single {lines: "kubectl get hpa -o custom-columns=:.spec.scaleTargetRef.name | grep -Ex '<app>(-[a-z0-9]+)?'", equals: 1}
          - &range {object: hpa/<app>, path: .spec, matches: {scaleTargetRef: {apiVersion: {$like: apps/*}, kind: {$anyOf: [Deployment, deployment]}, name: <app>}, minReplicas: 2, maxReplicas: <most>}}
      - words: {en: "The CPU target is 50%, with the same range", zh-Hans: CPU 目标值为 50%，副本数范围不变}
        step: autoscale
        when:
          - {object: hpa/<app>, path: .spec.metrics, matches: [{resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]}
          - not: [{object: hpa/<app>, path: .spec.metrics, matches: [{resource: {name: cpu, target: {averageUtilization: {$not: 50}}}}]}]
          - {object: hpa/<app>, path: .spec.behavior.scaleUp, matches: {selectPolicy: {$not: Disabled}, tolerance: {$not: {$atLeast: 500m}}, policies: {$every: {periodSeconds: {$atMost: 300}}}, stabilizationWindowSeconds: {$not: {$atLeast: 301}}}}
          - *single
          - *range
      - guard: true
        words: {en: The Deployment is still running, zh-Hans: Deployment 仍在运行}
        when: [{object: deploy/<app>, path: .status.readyReplicas, atLeast: 1}]
    solution:
      - &window "kubectl patch hpa <app> -p '{\"spec\":{\"behavior\":{\"scaleDown\":{\"stabilizationWindowSeconds\":<window>}}}}'"
      - &target "kubectl patch hpa <app> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/metrics/0/resource/target/averageUtilization\",\"value\":50}]'"
    others:
      - - kubectl delete hpa <app>
        - kubectl autoscale deployment <app> --min=2 --max=<most> --cpu=50%
        - "kubectl patch hpa <app> --type=merge -p '{\"spec\":{\"behavior\":{\"scaleDown\":{\"stabilizationWindowSeconds\":<window>}}}}'"
    attempts:
      - {lines: "kubectl patch hpa <app> -p '{\"spec\":{\"behavior\":{\"scaleUp\":{\"stabilizationWindowSeconds\":<window>}}}}'", earns: 0}
      - {lines: [kubectl delete hpa <app>, kubectl autoscale deployment <app> --max=<most> --cpu=50%], earns: 0}
      - {lines: "kubectl patch hpa <app> -p '{\"spec\":{\"behavior\":{\"scaleDown\":{\"stabilizationWindowSeconds\":<window>,\"selectPolicy\":\"Disabled\"}}}}'", earns: 0}
      - lines: kubectl patch hpa <app> -p '{"spec":{"scaleTargetRef":{"apiVersion":"v1"},"behavior":{"scaleDown":{"stabilizationWindowSeconds":<window>}}}}'
        earns: 0
      - lines:
          - *window
          - *target
          - kubectl autoscale deployment <app> --name=second --min=2 --max=<most> --cpu=50%
        earns: 0
      # An HPA for the ReplicaSet selects the same Pods, which stops both autoscalers.
      - lines:
          - *window
          - *target
          - kubectl autoscale $(kubectl get replicasets -o name | head -n 1) --name=second --max=<most>
        earns: 0
      - lines:
          - *window
          - *target
          - kubectl patch hpa <app> -p '{"spec":{"behavior":{"scaleDown":{"policies":[{"type":"Pods","value":1,"periodSeconds":1800}]}}}}'
        earns: 50
    explain:
      en: The window is `spec.behavior.scaleDown.stabilizationWindowSeconds`, and the target is under `spec.metrics`.
      zh-Hans: 稳定窗口的字段是 `spec.behavior.scaleDown.stabilizationWindowSeconds`，目标值在 `spec.metrics` 下。
