# Monitoring and autoscaling: usage from cAdvisor to the HorizontalPodAutoscaler.
# "pipeline" is https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/,
# "hpa" is https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/,
# and "heapster" is https://github.com/kubernetes-retired/heapster.
format: 1
id: monitoring
version: 1
title: {en: Monitoring and autoscaling, zh-Hans: 监控与自动扩缩容}
minutes: 25
scene: cluster
needs: [workloads, services, kubelet]
world:
  nodes: 2
  age: 20
  objects: [search.yaml]
  files: [heapster.yaml]

steps:
  # pipeline: cAdvisor is included in the kubelet.
  - id: scene
    kind: text
    claims:
      - {output: kubectl top pods, contains: Metrics API not available}

  # https://kubernetes.io/docs/reference/instrumentation/node-metrics/
  - id: kubelet-metrics
    kind: task
    points: 2
    checks:
      - {output: cat metrics.txt, contains: node_cpu_usage_seconds_total}
    hints:
      - id: not-installed
        prompt: true
        when: [{typed: "*top *"}]
      - id: raw
        prompt: true
        when: [{typed: "*--raw*"}, {failed: true}]
      - id: save
        prompt: true
        when: [{typed: "*/metrics/resource"}]
      - id: path
    solution: kubectl get --raw /api/v1/nodes/node-1/proxy/metrics/resource > metrics.txt
    others:
      - ["kubectl get --raw=/api/v1/nodes/node-1/proxy/metrics/resource | tee metrics.txt | grep ^node"]
    attempts:
      - {lines: kubectl top node node-1, draws: not-installed}
      - {lines: kubectl get --raw /api/v1/nodes/node-1/metrics/resource > metrics.txt, draws: raw}
      - {lines: kubectl get --raw /api/v1/nodes/node-1/proxy/metrics/resource, draws: save}

  # https://prometheus.io/docs/concepts/metric_types/
  - id: counter
    kind: predict
    form: number
    experiment:
      - URL=/api/v1/nodes/node-1/proxy/metrics/resource
      - kubectl get --raw $URL | grep 'cpu.*indexer' | cut -d' ' -f2; sleep 10
      - kubectl get --raw $URL | grep 'cpu.*indexer' | cut -d' ' -f2
    answer: {known: 3}
    proves:
      - output: for n in 1 2; do kubectl get --raw /api/v1/nodes/node-1/proxy/metrics/resource; sleep 10; done | awk '/cpu.*indexer/ { d = $2 - a; a = $2 } END { print int(d + 0.5) }'
        equals: "3"
    wrong: [300, 10]

  # heapster: docs/overview.md and docs/source-configuration.md.
  - id: heapster
    kind: task
    points: 2
    checks:
      - {object: "kube-system:pod/heapster", path: .status.phase, equals: Running}
      - {output: kubectl logs -n kube-system heapster, contains: "MetricSet: cluster"}
    mark: [cluster]
    hints:
      - id: wait
        when: [{object: "kube-system:pod/heapster"}]
      - id: manifest
        prompt: true
        when: [{object: pod/heapster}]
      - id: apply
    solution: [kubectl apply -f heapster.yaml, sleep 30]
    others:
      - ["kubectl create -f heapster.yaml; sleep 60"]
    attempts:
      - {lines: kubectl apply -f heapster.yaml, draws: wait}
      - {lines: "kubectl run heapster --image=nginx:1.27", draws: manifest}
      - {lines: kubectl create -f heapster.yaml; sleep 5, draws: wait}

  - id: polling
    kind: predict
    form: choice
    needs:
      - {object: "kube-system:pod/heapster", path: .spec.nodeName, equals: node-1}
    mark: [refused]
    experiment:
      - on node-2 systemctl stop kubelet; sleep 30
      - kubectl logs -n kube-system heapster --since=30s > poll.log
      - grep -oE 'dial tcp.*|node:.*' poll.log
    answer:
      choices:
        - id: a
          when: [{output: cat poll.log, contains: "node:node-2"}]
        - id: b
          when: [{output: cat poll.log, contains: "node:node-1"}, {not: [{output: cat poll.log, contains: "node:node-2"}]}]
        - id: c
          when: [{not: [{output: cat poll.log, contains: "node:node-1"}]}]
    wrong: [a, c]

  # heapster: docs/deprecation.md (deprecated in 1.11, retired with 1.13, both in 2018) and docs/model.md.
  # https://github.com/kubernetes-sigs/metrics-server: 15 s resolution in the released manifest, /metrics/resource, --kubelet-insecure-tls.
  - id: metrics-server
    kind: task
    points: 2
    world:
      nodes: 2
      age: 20
      objects: [search.yaml]
      files: [shop.yaml, visitors.yaml]
      lines:
        - &download curl -sLo metrics-server.yaml https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
    mark: [node-1]
    checks:
      - {output: kubectl top nodes, contains: CPU(cores)}
    hints:
      - id: starting
        when: [{object: "kube-system:deploy/metrics-server"}]
      - id: install-first
        prompt: true
        when: [{any: [{typed: "*top *"}, {typed: "*metrics.k8s.io*"}]}, {not: [{object: "kube-system:deploy/metrics-server"}]}]
      - id: apply
    solution: [kubectl apply -f metrics-server.yaml, sleep 30]
    others:
      - ["kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml; sleep 45"]
    attempts:
      - {lines: kubectl top nodes, draws: install-first}
      - {lines: "kubectl apply -f metrics-server.yaml; kubectl -n kube-system scale deploy metrics-server --replicas=0", draws: starting}
      - {lines: kubectl get --raw /apis/metrics.k8s.io/v1beta1/nodes, draws: install-first}

  - id: containers
    kind: task
    points: 1
    mark: [indexer]
    needs:
      - {output: kubectl top pods, contains: 300m}
    checks:
      - {lines: grep -s 'indexer.*300m' usage.txt, atLeast: 1}
    hints:
      - id: save
        prompt: true
        when: [{typed: "*--containers"}, {failed: false}]
      - id: flag
        prompt: true
        when: [{typed: "*top *"}, {not: [{typed: "*--help*"}]}, {not: [{typed: "* -h*"}]}]
      - id: help
    solution: kubectl top pods --containers > usage.txt
    others:
      - ["kubectl top pod -l app=search --containers --sort-by=cpu | tee usage.txt"]
    attempts:
      - {lines: kubectl top pods > usage.txt, draws: flag}
      - {lines: kubectl top containers, draws: flag}
      - {lines: kubectl top pods --containers, draws: save}

  # pipeline: the Metrics API has nodes and pods.
  - id: levels
    kind: question
    form: number
    points: 2
    mark: [600m]
    experiment: kubectl top pods -l app=search --sum
    answer: {output: "kubectl top pods -l app=search --no-headers | awk '{ n += $2 } END { print n }'"}
    wrong: [300]

  # pipeline; https://kubernetes.io/docs/concepts/cluster-administration/kube-state-metrics/;
  # https://prometheus.io/docs/guides/node-exporter/
  - id: beyond
    kind: question
    form: choice
    answer: {known: c}
    wrong: [a, b]

  # hpa: the controller runs every 15 seconds.
  - id: autoscale
    kind: task
    scene: objects
    points: 2
    before: [kubectl delete deployment search, kubectl apply -f shop.yaml]
    checks:
      - {object: hpa/shop, path: .spec.scaleTargetRef.name, equals: shop}
      - {object: hpa/shop, path: .spec.minReplicas, equals: 1}
      - {object: hpa/shop, path: .spec.maxReplicas, equals: 5}
      - {object: hpa/shop, path: ".spec.metrics[0].resource.target.averageUtilization", equals: 50}
    hints:
      - id: other-values
        prompt: true
        when: [{count: hpa, atLeast: 1}]
      - id: manual
        prompt: true
        when: [{typed: "*kubectl scale*"}]
      - id: flags
    solution: kubectl autoscale deployment shop --min=1 --max=5 --cpu-percent=50
    others:
      - ["kubectl autoscale deploy/shop --cpu-percent 50 --max 5"]
    attempts:
      - {lines: kubectl autoscale deployment shop --max=5, draws: other-values}
      - {lines: kubectl scale deployment shop --replicas=2, draws: manual}
      - {lines: kubectl autoscale deployment shop --min=2 --max=5 --cpu-percent=50, draws: other-values}

  # hpa: utilization is undefined if a container has no request for the resource.
  - id: requests
    kind: task
    scene: objects
    points: 2
    before: sleep 30
    mark: [missing request, 0%/50%]
    needs:
      - {object: hpa/shop}
    checks:
      - {object: deploy/shop, path: ".spec.template.spec.containers[0].resources.requests.cpu", equals: 100m}
      - {object: hpa/shop, path: ".status.currentMetrics[0].resource.current.averageUtilization"}
    hints:
      - id: wait
        when: [{object: deploy/shop, path: ".spec.template.spec.containers[0].resources.requests.cpu", equals: 100m}]
      - id: amount
        prompt: true
        when: [{typed: "*set resources*"}, {not: [{object: deploy/shop, path: ".spec.template.spec.containers[0].resources.requests.cpu", equals: 100m}]}]
      - id: set
    solution: [kubectl set resources deployment shop --requests=cpu=100m, sleep 45]
    others:
      - ["kubectl set resources deploy/shop --requests=cpu=100m,memory=64Mi; sleep 60"]
    attempts:
      - {lines: kubectl set resources deployment shop --requests=cpu=100m, draws: wait}
      - {lines: kubectl set resources deployment shop --requests=memory=100Mi, draws: amount}
      - {lines: kubectl set resources deployment shop --requests=cpu=1, draws: amount}

  # hpa: #algorithm-details, with a default tolerance of 0.1.
  - id: formula
    kind: question
    scene: objects
    form: number
    answer: {known: 3}
    wrong: [2]

  - id: load
    kind: task
    scene: objects
    points: 2
    mark: [" 50% |"]
    needs:
      - {object: hpa/shop, path: ".status.currentMetrics[0].resource.current.averageUtilization"}
    checks:
      - {object: pod/visitors}
      - {object: hpa/shop, path: .status.currentReplicas, atLeast: 3}
    hints:
      - id: wait
        when: [{object: pod/visitors}]
      - id: manual
        prompt: true
        when: [{typed: "*kubectl scale*"}]
      - id: start
    solution: [kubectl apply -f visitors.yaml, sleep 75]
    others:
      - ["kubectl create -f visitors.yaml; sleep 60"]
    attempts:
      - {lines: kubectl apply -f visitors.yaml, draws: wait}
      - {lines: kubectl scale deployment shop --replicas=3, draws: manual}
      - {lines: kubectl scale deployment shop --replicas=5, draws: manual}

  # hpa: #default-behavior, a scale-down stabilization window of 300 seconds.
  - id: scale-down
    kind: predict
    scene: objects
    form: choice
    mark: ["3 |"]
    needs:
      - {object: pod/visitors}
      - {object: hpa/shop, path: .status.currentReplicas, atLeast: 3}
    experiment:
      - kubectl delete pod visitors; sleep 390
      - plot
    answer:
      choices:
        - id: a
          when: [{not: [{output: plot --since 5m, contains: " 2 |"}]}]
        - id: b
          when: [{output: plot --since 2m, contains: " 2 |"}, {object: deploy/shop, path: .spec.replicas, equals: 1}]
        - id: c
          when: [{object: deploy/shop, path: .spec.replicas, atLeast: 2}]
    wrong: [a, c]

  # hpa: #container-resource-metrics, stable since 1.30.
  - id: sidecar
    kind: task
    scene: objects
    points: 6
    world:
      nodes: 2
      age: 20
      objects: [search.yaml, search-hpa.yaml]
      files: [search-hpa.yaml]
      lines: [*download, kubectl apply -f metrics-server.yaml, sleep 75]
    mark: [/60%]
    claims:
      - {object: hpa/search, path: .status.currentReplicas, equals: 4}
    checks:
      - &bounds {output: "kubectl get hpa search -o jsonpath={.spec.minReplicas}-{.spec.maxReplicas}", equals: 2-4}
      - &metric {output: "kubectl get hpa search -o jsonpath='{.spec.metrics[*].type} {.spec..container} {.spec.metrics..name} {.spec..averageUtilization}'", equals: ContainerResource web cpu 60}
      - &template {object: deploy/search, path: '.metadata.annotations.deployment\.kubernetes\.io/revision', equals: "1"}
      - {object: deploy/search, path: .spec.replicas, equals: 2}
      - {object: hpa/search, path: .status.desiredReplicas, equals: 2}
      - {object: hpa/search, path: .status.currentReplicas, equals: 2}
    hints:
      - id: keep
        prompt: true
        when: [{not: [*bounds, *template]}]
      - id: window
        when: [*metric]
      - id: which
        prompt: true
        when: [{not: [*metric]}, {object: hpa/search, path: ".spec.metrics[0].type", equals: ContainerResource}]
      - id: manual
        prompt: true
        when: [{typed: "*kubectl scale*"}]
      - id: fields
    solution:
      - "sed -i 's/type: Resource/type: ContainerResource/; s/ resource:/ containerResource:\\n      container: web/' search-hpa.yaml"
      - kubectl apply -f search-hpa.yaml
      - sleep 330
    others:
      - - "kubectl patch hpa search --type=merge -p '{\"spec\":{\"behavior\":{\"scaleDown\":{\"stabilizationWindowSeconds\":0}},\"metrics\":[{\"type\":\"ContainerResource\",\"containerResource\":{\"name\":\"cpu\",\"container\":\"web\",\"target\":{\"type\":\"Utilization\",\"averageUtilization\":60}}}]}}'"
        - sleep 45
    attempts:
      - {lines: "kubectl patch hpa search -p '{\"spec\":{\"maxReplicas\":2}}'", draws: keep}
      - {lines: kubectl scale deployment search --replicas=2, draws: manual}
      - lines:
          - "sed -i 's/type: Resource/type: ContainerResource/; s/ resource:/ containerResource:\\n      container: indexer/' search-hpa.yaml"
          - kubectl apply -f search-hpa.yaml
        draws: which

  - id: summary
    kind: text
