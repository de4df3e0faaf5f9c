- id: resize-in-place
  source: kube-apiserver 1.34.3; pkg/kubelet/allocation; pkg/kubelet/events/resize.go
  kubernetes: "1.34"
  files:
    pod.yaml: &pod |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        nodeName: node-1
        containers:
        - name: c
          image: nginx
          resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {cpu: 200m, memory: 128Mi}
    cpu.yaml: "spec: {containers: [{name: c, resources: {limits: {cpu: 400m}}}]}"
    memory.yaml: "spec: {containers: [{name: c, resources: {limits: {memory: 256Mi}}}]}"
    huge.yaml: &huge "spec: {containers: [{name: c, resources: {requests: {cpu: 64}, limits: {cpu: 64}}}]}"
    qos.yaml: "spec: {containers: [{name: c, resources: {limits: {cpu: 100m, memory: 64Mi}}}]}"
    removal.yaml: "spec: {containers: [{name: c, resources: {limits: {cpu: null}}}]}"
    disk.yaml: "spec: {containers: [{name: c, resources: {requests: {ephemeral-storage: 1Gi}}}]}"
  steps:
  - kubectl apply -f pod.yaml
  - kubectl wait --for=condition=Ready pod/web
  - {run: kubectl patch pod web --patch-file cpu.yaml, err: '^\+ +"cpu": "400m",$', exit: 1}
  - run: kubectl patch pod web --subresource resize --patch-file qos.yaml
    err: 'spec: Invalid value: "Burstable": Pod QOS Class may not change as a result of resizing'
    exit: 1
  - {run: kubectl patch pod web --subresource resize --patch-file removal.yaml, err: resource limits cannot be removed, exit: 1}
  - {run: kubectl patch pod web --subresource resize --patch-file disk.yaml, err: only cpu and memory resources are mutable, exit: 1}
  - kubectl patch pod web --subresource resize --patch-file cpu.yaml
  - sleep 3
  - {run: kubectl exec web -- cat /sys/fs/cgroup/cpu.max, out: ^40000 100000$}
  - run: &state kubectl get pod web -o jsonpath='{.metadata.generation} {.status.observedGeneration} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].resources.limits}'
    out: '^2 2 0 {"cpu":"400m","memory":"128Mi"}$'
  - kubectl patch pod web --subresource resize --patch-file memory.yaml
  - sleep 5
  - {run: *state, out: '^3 3 1 {"cpu":"400m","memory":"256Mi"}$'}
  - kubectl patch pod web --subresource resize --patch-file huge.yaml
  - sleep 3
  - {run: *state, out: '^4 4 1 {"cpu":"400m","memory":"256Mi"}$'}
  - run: kubectl describe pod web
    out: ['PodResizePending +True', Container c resize requires restart, 'ResizeCompleted .*"256Mi".*\]\}$']
    lacks: [ResizeStarted, ResizeInfeasible]
  - {run: kubectl get pod web -o yaml, out: 'enough capacity: cpu, requested: 64000'}

- id: deferred-resize
  source: pkg/kubelet/allocation; PodRequests of k8s.io/component-helpers
  kubernetes: "1.36"
  files:
    pod.yaml: *pod
    huge.yaml: *huge
    more.yaml: "spec: {containers: [{name: c, resources: {requests: {cpu: 1200m}, limits: {cpu: 2}}}]}"
    other.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: other}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers: [{name: c, image: nginx, resources: {requests: {cpu: 3}}}]
  steps:
  - kubectl apply -f pod.yaml -f other.yaml
  - kubectl wait --for=condition=Ready pod/web pod/other
  - run: kubectl patch pod web --subresource resize --patch-file huge.yaml
    err: "forbidden: node didn't have enough allocatable resources: cpu, requested: 64000, allocatable: 4000"
    exit: 1
  - kubectl patch pod web --subresource resize --patch-file more.yaml
  - sleep 3
  - {run: kubectl get pod web -o yaml, out: ['reason: Deferred', 'allocatedResources:\n +cpu: 100m']}
  - {run: kubectl get events, out: 'ResizeDeferred .*"generation":2,"error":'}
  - kubectl delete pod other
  - sleep 5
  - {run: kubectl get pod web -o yaml, out: 'allocatedResources:\n +cpu: 1200m', lacks: PodResize}
  - kubectl apply -f other.yaml
  - sleep 3
  - {run: kubectl describe pod other, out: Insufficient cpu}

- id: pod-level-resources
  source: kube-apiserver 1.34.3
  kubernetes: "1.34"
  files:
    pod.yaml: &shared |
      apiVersion: v1
      kind: Pod
      metadata: {name: shared}
      spec:
        resources: {limits: {cpu: "1", memory: 200Mi}}
        containers: [{name: c, image: nginx}]
  steps:
  - kubectl create quota cpu --hard=requests.cpu=1500m
  - kubectl apply -f pod.yaml
  - kubectl wait --for=condition=Ready pod/shared
  - {run: kubectl apply -f pod.yaml, out: unchanged}
  - {run: kubectl describe pod shared, out: ['^Resources:\n  Limits:', 'Requests:\n +cpu: +1\n +memory: +200Mi', 'QoS Class: +Guaranteed']}
  - {run: kubectl exec shared -- cat /sys/fs/cgroup/memory.max, out: ^209715200$}
  - {run: kubectl describe nodes, out: 'shared +1 \(25%\)'}
  - {run: sed s/shared/second/ pod.yaml | kubectl apply -f -, err: 'exceeded quota: cpu, requested: requests.cpu=1,', exit: 1}
  - run: "sed 's/shared/third/; s/image: nginx/image: nginx, resources: {limits: {cpu: 2}}/' pod.yaml | kubectl apply -f -"
    err: must be less than or equal to pod limits of 1
    exit: 1

- id: newer-messages
  source: kube-apiserver 1.34.3; pkg/api/service/warnings.go
  kubernetes: "1.36"
  files:
    rules.yaml: &rules |
      apiVersion: v1
      kind: Pod
      metadata: {name: rules}
      spec:
        containers:
        - name: c
          image: nginx
          restartPolicy: Never
          restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]
  steps:
  - {run: kubectl get endpoints, err: '^Warning: v1 Endpoints is deprecated in v1.33\+'}
  - kubectl create deployment d --image=nginx
  - {run: kubectl expose deployment d --port=80 --external-ip=192.0.2.1, err: '^Warning: spec.externalIPs is deprecated'}
  - run: kubectl patch deployment d -p '{"spec":{"selector":{"matchLabels":{"a":"b"}}}}'
    err: ['labels: Invalid value: {"app":"d"}: ', 'Invalid value: {"matchLabels":{"a":"b","app":"d"}}: field is immutable']
    exit: 1
  - kubectl create rolebinding r --role=a --user=u
  - run: kubectl patch rolebinding r -p '{"roleRef":{"name":"b"}}'
    err: 'Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"b"}: cannot change roleRef'
    exit: 1
  - {run: kubectl apply -f rules.yaml, notes: ['Container.restartPolicy\b', Container.restartPolicyRules]}

- id: none-of-it-in-1-32
  kubernetes: "1.32"
  source: the feature gates of Kubernetes 1.32
  files: {pod.yaml: *shared, rules.yaml: *rules}
  steps:
  - {run: kubectl apply -f pod.yaml, notes: PodSpec.resources}
  - kubectl wait --for=condition=Ready pod/shared
  - {run: kubectl get pod shared -o yaml, out: 'qosClass: BestEffort', lacks: ['^ +generation:', observedGeneration]}
  - {run: kubectl apply -f rules.yaml, err: unknown field .*restartPolicyRules, exit: 1}
  - {run: kubectl get endpoints, lacks: Warning}

- id: quota-counts-sidecars
  source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: p}
      spec:
        initContainers:
        - {name: side, image: redis, restartPolicy: Always, resources: {requests: {cpu: 100m, memory: 10Mi}}}
        - {name: setup, image: busybox, command: ["true"], resources: {requests: {cpu: 50m, memory: 50Mi}}}
        containers:
        - {name: web, image: nginx, resources: {requests: {cpu: 200m, memory: 20Mi}}}
  steps:
  - kubectl create quota q --hard=cpu=1,memory=1Gi
  - kubectl create -f pod.yaml
  - {run: "kubectl get quota q -o jsonpath='{.status.used.cpu} {.status.used.memory}'", out: ^300m 60Mi$}
