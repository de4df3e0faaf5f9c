# The kubelet: from a PodSpec to running containers, and how those containers end.
# Sources below that start with a slash are under https://kubernetes.io/docs.
format: 1
id: kubelet
version: 1
title: {en: The kubelet, zh-Hans: kubelet}
minutes: 25
scene: cluster
needs: [architecture, workloads]
world:
  nodes: 1
  age: 20
  objects: [web.yaml]
  files: [status-page.yaml, api.yaml, report.yaml, batch.yaml, stubborn.yaml, worker.yaml]

steps:
  # /concepts/containers/cri/ and /tasks/debug/debug-cluster/crictl/
  - id: scene
    kind: text
    mark: [nginx]
    claims:
      - {object: pod/web, path: .spec.nodeName, equals: node-1}
      - {output: on node-1 crictl ps, contains: nginx}

  # /concepts/workloads/pods/pod-lifecycle/#restart-policy: 10 s, 20 s, 40 s and so on, up to five minutes.
  - id: restart
    kind: task
    points: 2
    mark: [web]
    checks:
      - {object: pod/web, path: ".status.containerStatuses[0].restartCount", atLeast: 1}
    hints:
      - id: deleted
        prompt: true
        when: [{not: [{object: pod/web}]}]
      - id: not-on-node
        prompt: true
        when: [{typed: "crictl*"}, {failed: true}, {not: [{any: [{typed: "* nginx"}, {typed: "* web"}]}]}]
      - id: needs-id
        prompt: true
        when: [{typed: "*crictl stop*"}, {failed: true}]
      - id: find-id
    solution: on node-1 crictl stop $(on node-1 crictl ps -q --name nginx)
    others:
      - ["ssh node-1 'crictl stop $(crictl ps -q --name nginx)'"]
    attempts:
      - {lines: kubectl delete pod web, draws: deleted}
      - {lines: crictl ps, draws: not-on-node}
      - {lines: on node-1 crictl stop web, draws: needs-id}
      - {lines: [ssh node-1, crictl stop nginx], draws: needs-id}

  # /reference/node/node-status/#heartbeats; --node-monitor-grace-period is 50 s as of 1.32.
  - id: kubelet-down
    kind: predict
    form: choice
    world: fresh
    mark: [NotReady, nginx]
    experiment:
      - on node-1 systemctl stop kubelet; sleep 60
      - kubectl get nodes
      - on node-1 crictl ps | cut -c1-16,61-90
    answer:
      choices:
        - id: a
          when: [{lines: on node-1 crictl ps -q, equals: 0}]
        - id: b
          when: [{lines: on node-1 crictl ps -q, equals: 1}, {output: kubectl get nodes, contains: NotReady}]
        - id: c
          when: [{not: [{output: kubectl get nodes, contains: NotReady}]}]
    wrong: [a, c]

  # /tasks/configure-pod-container/static-pod/
  - id: static-pod
    kind: task
    points: 2
    world: fresh
    before: on node-1 mkdir -p /etc/kubernetes/manifests
    mark: [status-page-node-1]
    checks:
      - {object: pod/status-page-node-1, path: .status.phase, equals: Running}
      - {output: kubectl get pod status-page-node-1 -o yaml, contains: kubernetes.io/config.mirror}
    hints:
      - id: applied
        prompt: true
        when: [{any: [{object: pod/status-page}, {count: pods, selector: run, atLeast: 1}]}]
      - id: wrong-directory
        prompt: true
        when: [{typed: "scp*"}, {lines: on node-1 ls /etc/kubernetes/manifests, equals: 0}]
      - id: copy
    solution: scp status-page.yaml node-1:/etc/kubernetes/manifests/
    others:
      - ["cat status-page.yaml | ssh node-1 tee /etc/kubernetes/manifests/page.yaml"]
    attempts:
      - {lines: kubectl apply -f status-page.yaml, draws: applied}
      - {lines: "scp status-page.yaml node-1:/etc/kubernetes/", draws: wrong-directory}
      - {lines: kubectl run status-page-node-1 --image=nginx:1.27, draws: applied}

  - id: mirror-pod
    kind: predict
    form: choice
    before: kubectl delete pod status-page --ignore-not-found
    mark: [status-page-node-1]
    needs:
      - {object: pod/status-page-node-1}
    experiment:
      - on node-1 crictl ps -q --name page
      - kubectl delete pod status-page-node-1
      - on node-1 crictl ps -q --name page
      - kubectl get pod status-page-node-1
    answer:
      choices:
        - id: a
          when: [{lines: on node-1 crictl ps -q --name page, equals: 0}]
        - id: b
          when: [{lines: on node-1 crictl ps -q --name page, equals: 1}, {not: [&original {object: pod/status-page-node-1, path: ".status.containerStatuses[0].restartCount", equals: 0}]}]
        - id: c
          when:
            - *original
            - output: on node-1 crictl ps -q > ids; kubectl delete pod status-page-node-1; sleep 5; on node-1 crictl ps -q | diff - ids && echo same
              contains: same
    wrong: [a, b]

  # /concepts/workloads/pods/pod-qos/; /concepts/configuration/manage-resources-containers/: a request defaults to the limit.
  - id: qos
    kind: predict
    form: choice
    world: fresh
    mark: [Burstable]
    experiment:
      - kubectl apply -f api.yaml
      - kubectl get pods -o custom-columns=POD:.metadata.name,QOS:.status.qosClass
    answer:
      choices:
        - id: a
          when: [{output: kubectl describe pods -l app=api, contains: Guaranteed}]
        - id: b
          when: [{output: kubectl describe pods -l app=api, contains: Burstable}]
        - id: c
          when: [{output: kubectl describe pods -l app=api, contains: BestEffort}]
    wrong: [a, c]

  # /concepts/scheduling-eviction/node-pressure-eviction/#node-out-of-memory-behavior
  - id: guaranteed
    kind: task
    points: 2
    mark: [Guaranteed]
    needs:
      - {object: deploy/api}
    checks:
      - {output: "kubectl get pods -l app=api -o jsonpath='{.items[*].status.qosClass}'", equals: Guaranteed}
      - {object: deploy/api, path: .status.readyReplicas, equals: 1}
    hints:
      - id: immutable
        prompt: true
        when: [{typed: "kubectl set resources pod*"}]
      - id: unequal
        prompt: true
        when: [{object: deploy/api, path: ".spec.template.spec.containers[0].resources.limits.cpu"}]
      - id: memory-only
        prompt: true
        when: [{object: deploy/api, path: .metadata.generation, atLeast: 2}]
      - id: cpu-limit
    solution: kubectl set resources deployment api --limits=cpu=100m
    others:
      - ["kubectl set resources deploy/api --requests=cpu=250m,memory=128Mi --limits=cpu=250m,memory=128Mi"]
    attempts:
      - {lines: kubectl set resources deployment api --limits=cpu=200m, draws: unequal}
      - {lines: kubectl set resources pod -l app=api --limits=cpu=100m, draws: immutable}
      - {lines: kubectl set resources deployment api --limits=memory=128Mi, draws: memory-only}

  # /concepts/configuration/manage-resources-containers/#requests-and-limits
  - id: limits
    kind: predict
    form: choice
    mark: [OOMKilled]
    experiment:
      - kubectl apply -f report.yaml; sleep 20
      - kubectl describe pod -l app=report | grep -A2 'Last State'
    answer:
      choices:
        - id: a
          when: [{output: kubectl describe pod -l app=report, contains: Evicted}]
        - id: b
          when: [{output: kubectl describe pod -l app=report, contains: OOMKilled}]
        - id: c
          when: [{output: "kubectl get pods -l app=report -o jsonpath={..restartCount}", equals: "0"}]
    wrong: [a, c]

  - id: fix-oom
    kind: task
    points: 3
    mark: [report-]
    needs:
      - {object: deploy/report}
    checks:
      - &limited {lines: "kubectl get deploy report -o jsonpath={..limits.memory} | grep '^[1-9]'", equals: 1}
      - {output: "kubectl get deploy report -o jsonpath={..command}", contains: 200M}
      - {output: "sleep 5; kubectl get pods -l app=report -o jsonpath={..ready},{..restartCount}", equals: "true,0"}
    hints:
      - id: no-limit
        prompt: true
        when: [{object: deploy/report}, {not: [*limited]}]
      - id: same-limit
        prompt: true
        when: [{any: [{typed: "kubectl delete pod*"}, {typed: "kubectl rollout restart*"}]}]
      - id: too-low
        prompt: true
        when: [{typed: "kubectl set resources*"}, {failed: false}]
      - id: raise
    solution: kubectl set resources deployment report --limits=memory=256Mi
    others:
      - ["sed -i s/128Mi/300Mi/ report.yaml", "kubectl apply -f report.yaml"]
    attempts:
      - {lines: kubectl set resources deployment report --limits=memory=160Mi, draws: too-low}
      - {lines: kubectl delete pod -l app=report, draws: same-limit}
      - {lines: kubectl set resources deployment report --limits=memory=0, draws: no-limit}

  # /tasks/administer-cluster/reserve-compute-resources/#node-allocatable. The default of 100Mi is DefaultEvictionHard in
  # pkg/kubelet/eviction/defaults_linux.go; `kubelet --help` gives 110 for --max-pods.
  - id: allocatable
    kind: task
    points: 3
    world: &reserved
      nodes: 1
      age: 20
      files: [batch.yaml]
      lines:
        - "on node-1 sh -c 'echo \"evictionHard: {memory.available: 1Gi}\" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'"
    mark: [6656Mi, 7Gi]
    claims:
      - {object: node/node-1, path: .status.allocatable.memory, equals: 7Gi}
    checks:
      - {object: node/node-1, path: .status.allocatable.memory, equals: 6656Mi}
      - {output: kubectl get --raw /api/v1/nodes/node-1/proxy/configz, contains: systemReserved}
    hints:
      - id: broken
        prompt: true
        when: [{not: [{output: kubectl get --raw /api/v1/nodes/node-1/proxy/healthz, equals: ok}]}]
      - id: not-restarted
        when:
          - {output: on node-1 cat /var/lib/kubelet/config.yaml, contains: systemReserved}
          - {object: node/node-1, path: .status.allocatable.memory, equals: 7Gi}
      - id: other-amount
        prompt: true
        when: [{not: [{object: node/node-1, path: .status.allocatable.memory, equals: 7Gi}]}]
      - id: append
    solution:
      - "echo 'systemReserved: {memory: 512Mi}' | on node-1 tee -a /var/lib/kubelet/config.yaml"
      - on node-1 systemctl restart kubelet
    others:
      - ["ssh node-1 \"printf 'systemReserved:\\n  memory: 512Mi\\n' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet\""]
    attempts:
      - {lines: "echo 'systemReserved: {memory: 512Mi}' | on node-1 tee -a /var/lib/kubelet/config.yaml", draws: not-restarted}
      - lines: ["echo 'systemReserved: {memory: 1Gi}' | on node-1 tee -a /var/lib/kubelet/config.yaml", on node-1 systemctl restart kubelet]
        draws: other-amount
      - lines: ["echo 'systemReserved: 512Mi' | on node-1 tee -a /var/lib/kubelet/config.yaml", on node-1 systemctl restart kubelet]
        draws: broken

  # /concepts/scheduling-eviction/node-pressure-eviction/#pod-selection-for-kubelet-eviction: usage above requests,
  # then priority, then usage relative to requests. The QoS class does not determine the order.
  # See rankMemoryPressure in pkg/kubelet/eviction/helpers.go.
  - id: eviction
    kind: predict
    form: choice
    world:
      <<: *reserved
      objects: [tenants.yaml]
    mark: [Evicted]
    experiment:
      - kubectl apply -f batch.yaml; sleep 20
      - kubectl get pods -o custom-columns=POD:.metadata.name,REASON:.status.reason
    answer:
      choices:
        - id: a
          when: [{object: pod/db, path: .status.reason, equals: Evicted}]
        - id: b
          when: [{object: pod/cache, path: .status.reason, equals: Evicted}]
        - id: c
          when: [{object: pod/batch, path: .status.reason, equals: Evicted}]
    wrong: [a, b]
    proves:
      - {lines: kubectl describe pods | grep 'QoS.*Burstable', equals: 3}

  # The same page: #node-conditions, #node-condition-oscillation (5m).
  # /concepts/workloads/pods/pod-lifecycle/#pod-garbage-collection
  - id: pressure
    kind: task
    points: 1
    mark: [memory-pressure]
    needs:
      - {object: pod/batch, path: .status.reason, equals: Evicted}
    claims:
      - {output: kubectl describe node node-1, contains: "memory-pressure:NoSchedule"}
    checks:
      - {not: [{object: pod/batch}]}
      - &healthy {lines: kubectl get pods db cache 2>&1 | grep Running, equals: 2}
    hints:
      - id: too-many
        prompt: true
        when: [{not: [*healthy]}]
      - id: phase
        prompt: true
        when: [{typed: "*delete*Evicted*"}]
      - id: delete
    solution: kubectl delete pods --field-selector=status.phase=Failed
    others:
      - [kubectl delete pod batch]
    attempts:
      - {lines: kubectl delete pods --all, draws: too-many}
      - {lines: kubectl delete pods --field-selector=status.phase=Running, draws: too-many}
      - {lines: kubectl delete pods --field-selector=status.phase=Evicted, draws: phase}

  # /concepts/workloads/pods/pod-lifecycle/#pod-termination; pid_namespaces(7) for signals to PID 1.
  - id: termination
    kind: predict
    form: choice
    world: fresh
    before: kubectl apply -f stubborn.yaml
    mark: [real]
    experiment:
      - time kubectl delete pod stubborn
    answer:
      choices:
        - id: a
          when: [{output: &after25 "kubectl run probe --image=busybox:1.36 -- sleep 86400; sleep 5; kubectl delete pod probe --wait=false; sleep 25; kubectl get pod probe", contains: NotFound}]
        - id: b
          when: [{output: *after25, contains: Terminating}, {not: [{object: pod/stubborn}]}]
        - id: c
          when: [{object: pod/stubborn}]
    wrong: [a, c]

  # /concepts/containers/container-lifecycle-hooks/#hook-handler-execution: the grace period covers the hook and the shutdown.
  - id: graceful
    kind: task
    points: 6
    world: fresh
    before: kubectl apply -f worker.yaml
    mark: [shutdown takes]
    checks:
      - {object: deploy/worker, path: .spec.template.spec.terminationGracePeriodSeconds, atLeast: 55}
      - {object: deploy/worker, path: .spec.template.spec.terminationGracePeriodSeconds, atMost: 90}
      - &hook {object: deploy/worker, path: ".spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds", equals: 15}
      - &command {output: "kubectl get deploy worker -o jsonpath={..command}", contains: sleep 40}
      - {object: deploy/worker, path: .status.readyReplicas, atLeast: 1}
    hints:
      - id: hook-changed
        prompt: true
        when: [{not: [*hook, *command]}]
      - id: too-long
        prompt: true
        when: [{object: deploy/worker, path: .spec.template.spec.terminationGracePeriodSeconds, atLeast: 91}]
      - id: hook-counts
        prompt: true
        when: [{object: deploy/worker, path: .spec.template.spec.terminationGracePeriodSeconds, atLeast: 31}]
      - id: field
    solution: "kubectl patch deployment worker -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":60}}}}'"
    others:
      - ["echo '      terminationGracePeriodSeconds: 75' >> worker.yaml", "kubectl apply -f worker.yaml"]
    attempts:
      - lines: "kubectl patch deployment worker -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":45}}}}'"
        draws: hook-counts
      - lines: "kubectl patch deployment worker -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":600}}}}'"
        draws: too-long
      - lines: ["sed -i 's/seconds: 15/seconds: 1/' worker.yaml", "kubectl apply -f worker.yaml"]
        draws: hook-changed

  - id: summary
    kind: text
