- id: deployments
  full: true
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  world: minikube
  steps:
  - kubectl create deployment site --image=nginx:1.27
  - {run: why deployment/site, lacks: ['^Cause:', '^Waiting:', unknown]}
  - kubectl delete pod -l app=site
  - {run: why deployment/site, lacks: ['^Cause:']}
  - kubectl get pods
  - {run: why, out: 'replaces a deleted pod, because Deployment site'}
  - kubectl rollout pause deployment/site
  - {run: why deployment/site, out: '^Note: Deployment site is paused'}
  - kubectl set image deployment/site nginx=nginx:0.0.404
  - {run: why deployment/site, out: ['^Cause: Deployment site is paused', rollout resume]}
  - kubectl rollout resume deployment/site
  - {run: why deployment/site, out: ['^Cause: .*0\.0\.404', maxUnavailable comes to 0]}
  - kubectl scale deployment/site --replicas=0
  - {run: why deployment/site, out: '^Note: Deployment site is scaled to 0'}
  - kubectl create quota few --hard=pods=1
  - kubectl create deployment pair --image=nginx:1.27 --replicas=2
  - {run: why deployment/pair, out: ['^Cause: .*few', cannot create a Pod]}

- id: statefulsets-and-daemonsets
  full: true
  source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback
  world: kubeadm
  files:
    sets.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: queue}
      spec:
        serviceName: peers
        selector: {matchLabels: {app: queue}}
        template:
          metadata: {labels: {app: queue}}
          spec: {containers: [{name: web, image: 'nginx:0.0.404'}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: probe}
      spec:
        selector: {matchLabels: {app: probe}}
        template:
          metadata: {labels: {app: probe}}
          spec: {containers: [{name: web, image: 'nginx:1.27'}]}
  steps:
  - kubectl apply -f sets.yaml
  - {run: why statefulset/queue, out: '^Cause: .*0\.0\.404'}
  - kubectl set image statefulset/queue web=nginx:1.27
  - {run: why pod/queue-0, out: ['^Cause: .*OrderedReady', 'Fix: Run kubectl delete pod/queue-0']}
  - kubectl delete pod/queue-0
  - {run: why statefulset/queue, out: '^Note: .*Service peers'}
  - |-
    kubectl patch sts queue -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}'
  - kubectl set env statefulset/queue MODE=fast
  - {run: why statefulset/queue, out: '^Cause: .*partition: 1'}
  - |-
    kubectl patch sts queue -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
  - {run: why statefulset/queue, out: '^Cause: .*OnDelete'}
  - {run: why daemonset/probe, out: '^Note: .*control-plane:NoSchedule'}
  - kubectl taint node node-1 gpu=yes:NoExecute
  - {run: why daemonset/probe, out: '^Cause: .*node-1, whose taint gpu=yes:NoExecute'}
  - kubectl label node node-2 disk=ssd
  - |-
    kubectl patch ds probe -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"sdd"}}}}}'
  - {run: why daemonset/probe, out: '^Cause: .*disk=sdd, but Node node-2 has disk=ssd'}

- id: jobs
  source: https://kubernetes.io/docs/concepts/workloads/controllers/job/
  world: minikube
  files:
    pair.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: pair}
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{name: a, image: busybox, command: ['true']}, {name: b, image: busybox, command: [sleep, '100']}]
    jobs.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: retry}
      spec:
        backoffLimit: 1
        template:
          spec:
            restartPolicy: OnFailure
            containers: [{name: task, image: busybox, command: [sh, -c, 'echo no input >&2; exit 3']}]
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: slow}
      spec:
        activeDeadlineSeconds: 15
        template:
          spec:
            restartPolicy: Never
            containers: [{name: task, image: busybox, command: [sleep, '500']}]
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: meshed}
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{name: task, image: busybox, command: ['true']}, {name: proxy, image: 'nginx:1.27'}]
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: sweep}
      spec:
        schedule: '* * * * *'
        concurrencyPolicy: Forbid
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{name: task, image: busybox, command: [sleep, '900']}]
  steps:
  - kubectl apply -f pair.yaml
  - {run: why job/pair, out: '^Waiting: '}
  - kubectl create job fine --image=busybox -- true
  - kubectl apply -f jobs.yaml
  - {run: why cronjob/sweep, out: '^Note: .*next due at'}
  - sleep 130
  - {run: why job/fine, lacks: ['^Cause:', '^Waiting:', unknown]}
  - {run: why job/retry, out: [BackoffLimitExceeded, deleted its unfinished pod, code 3]}
  - {run: why job/slow, out: '^Cause: .*activeDeadlineSeconds: 15'}
  - {run: why job/meshed, out: ['^Cause: .*container proxy runs', initContainers]}
  - {run: why cronjob/sweep, out: '^Cause: .*Forbid'}
  - |-
    kubectl patch cronjob sweep -p '{"spec":{"suspend":true}}'
  - {run: why cronjob/sweep, out: '^Cause: CronJob sweep is suspended'}

- id: autoscalers-and-budgets
  full: true
  source: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
  world: kubeadm
  steps:
  - kubectl -n kube-system delete deployment/metrics-server apiservice/v1beta1.metrics.k8s.io
  - kubectl create deployment api --image=nginx:1.27
  - kubectl autoscale deployment api --min=1 --max=3
  - {run: why hpa/api, out: 'Fix: Install metrics-server'}
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - sleep 60
  - {run: why hpa/api, out: ['^Cause: .*self-signed', kubelet-insecure-tls]}
  - |-
    kubectl -n kube-system patch deploy metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
  - sleep 75
  - {run: why hpa/api, out: '^Cause: .*container nginx has no cpu request'}
  - kubectl set resources deployment api --requests=cpu=100m
  - sleep 75
  - {run: why hpa/api, out: '^Note: .*minReplicas is 1'}
  - {run: why deployment/api, out: '^Note: .*HorizontalPodAutoscaler api'}
  - kubectl create pdb typo --selector=app=apl --min-available=1
  - {run: why pdb/typo, out: 'app=apl, but Pod api-\S+ has app=api'}
  - kubectl create pdb strict --selector=app=api --min-available=100%
  - {run: why pdb/strict, out: '^Note: .*minAvailable: 100%'}
  - {run: 'kubectl drain node-1 node-2 --pod-selector=app=api --timeout=6s', exit: 1}
  - {run: why pdb/strict, out: '^Cause: .*minAvailable: 100%'}
  - kubectl delete deployment api
  - sleep 15
  - {run: why hpa/api, out: '^Cause: .*Deployment api, which does not exist'}

- id: deletion
  full: true
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/
  world: minikube
  files:
    held.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: ledger, namespace: old, finalizers: [example.org/backup]}
    api.yaml: |
      apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1.example.org}
      spec:
        group: example.org
        version: v1
        groupPriorityMinimum: 100
        versionPriority: 100
        service: {name: removed, namespace: default}
  steps:
  - kubectl create namespace old
  - kubectl apply -f held.yaml
  - kubectl delete namespace old --wait=false
  - {run: why namespace/old, out: '^Cause: ConfigMap ledger .*example.org/backup'}
  - kubectl apply -f api.yaml
  - |-
    kubectl -n old patch configmap/ledger --type=merge -p '{"metadata":{"finalizers":null}}'
  - {run: why namespace/old, out: '^Cause: APIService v1.example.org .*service/removed'}
