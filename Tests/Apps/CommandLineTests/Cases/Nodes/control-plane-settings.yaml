- id: scheduler-profiles
  full: true
  source: https://kubernetes.io/docs/reference/scheduling/config/
  world: kubeadm
  files:
    config.yaml: |
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
      profiles:
        - schedulerName: packer
          plugins:
            score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit, weight: 3}]}
          pluginConfig:
            - name: NodeResourcesFit
              args: {scoringStrategy: {type: MostAllocated, resources: [{name: cpu}]}}
        - schedulerName: anywhere
          plugins:
            multiPoint: {disabled: [{name: TaintToleration}]}
    packed.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: packed}
      spec:
        replicas: 3
        selector: {matchLabels: {app: packed}}
        template:
          metadata: {labels: {app: packed}}
          spec:
            schedulerName: packer
            containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: 500m}}}]
  steps:
    - scp config.yaml control-plane:/etc/kubernetes/config.yaml
    - &configure |-
      ssh control-plane "sed -i -e 's|^    - kube-scheduler$|&\n    - --config=/etc/kubernetes/config.yaml|' -e 's|^    volumeMounts:$|&\n    - {name: config, mountPath: /etc/kubernetes/config.yaml}|' -e 's|^  volumes:$|&\n  - {name: config, hostPath: {path: /etc/kubernetes/config.yaml}}|' /etc/kubernetes/manifests/kube-scheduler.yaml"
    - sleep 30
    - kubectl apply -f packed.yaml
    - {run: "kubectl get pods --no-headers -o custom-columns=:.spec.nodeName | uniq -c", out: '\A\s*3 node-\d\s*\Z'}
    - {run: inspect kube-scheduler, out: '135  \(NodeResourcesFit 135\)', lacks: TaintToleration 300}
    - kubectl run plain --image=nginx:1.27
    - {run: kubectl get pod plain, out: Pending}
    - >-
      kubectl run bold --image=nginx:1.27
      --overrides='{"spec":{"schedulerName":"anywhere","nodeSelector":{"kubernetes.io/hostname":"control-plane"}}}'
    - {run: kubectl describe pod bold, out: 'anywhere +Successfully assigned default/bold to control-plane'}

- id: scheduler-config-errors
  full: true
  source: kubernetes/kubernetes, cmd/kube-scheduler/app/options and pkg/scheduler/framework/runtime/framework.go
  world: kubeadm
  files:
    base.yaml: |
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
  steps:
    - scp base.yaml control-plane:/etc/kubernetes/config.yaml
    - *configure
    - sleep 5
    - {run: &log kubectl -n kube-system logs kube-scheduler-control-plane, out: no configuration has been provided}
    - |-
      ssh control-plane "echo 'profile: []' >> /etc/kubernetes/config.yaml"; sleep 30
    - {run: *log, out: 'strict decoding error: unknown field \\"profile\\"'}
    - |-
      ssh control-plane "sed -i 's/^profile:.*/profiles: [{plugins: {score: {enabled: [{name: Gpu}]}}}]/' /etc/kubernetes/config.yaml"; sleep 60
    - {run: *log, out: 'ScorePlugin \\"Gpu\\" does not exist'}
    - run: |-
        ssh control-plane "sed -i 's|^profiles:.*|parallelism: 4\nclientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}|' /etc/kubernetes/config.yaml"; sleep 200
      notes: KubeSchedulerConfiguration parallelism
    - {run: *log, out: successfully acquired lease, notes: component's log}

- id: scheduler-config-not-mounted
  full: true
  source: kubernetes/kubernetes, cmd/kube-scheduler/app/options/configfile.go
  world: kubeadm
  steps:
    - ssh control-plane "sed -i 's|--leader-elect=true|--config=/etc/kubernetes/admin.conf|' /etc/kubernetes/manifests/kube-scheduler.yaml"
    - sleep 5
    - {run: *log, out: 'open /etc/kubernetes/admin.conf: no such file or directory'}

- id: election-logs
  full: true
  source: kubernetes/client-go, tools/leaderelection/leaderelection.go
  world: kubeadm
  steps:
    - {run: "kubectl -n kube-system logs kube-controller-manager-control-plane | grep -c 'successfully acquired'", out: '\A1\s', notes: component's log}
    - {run: *log, out: successfully acquired lease kube-system/kube-scheduler}
    - hang kube-apiserver
    - sleep 14
    - start kube-apiserver
    - sleep 30
    - {run: kubectl -n kube-system logs --previous kube-scheduler-control-plane, out: [failed to renew lease, Leaderelection lost]}
    - {run: kubectl -n kube-system logs --previous kube-controller-manager-control-plane, out: leaderelection lost}

- id: controller-manager-durations
  full: true
  source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  world: kubeadm
  steps:
    - ssh control-plane "sed -i 's|--leader-elect=true|--node-monitor-grace-period=20s\n    - --node-monitor-period=1s\n    - --leader-elect-lease-duration=40s|' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    - sleep 30
    - {run: "kubectl -n kube-system get lease kube-controller-manager -o jsonpath={.spec.leaseDurationSeconds}", out: '\A40'}
    - stop kubelet@node-1
    - sleep 22
    - {run: kubectl get node node-1, out: NotReady}
    - ssh control-plane "sed -i 's|duration=40s|duration=5s|' /etc/kubernetes/manifests/kube-controller-manager.yaml"; sleep 5
    - {run: &manager kubectl -n kube-system logs kube-controller-manager-control-plane, out: leaseDuration must be greater than renewDeadline}
    - ssh control-plane "sed -i 's|duration=5s|duration=40|' /etc/kubernetes/manifests/kube-controller-manager.yaml"; sleep 5
    - {run: *manager, out: 'missing unit in duration "40"'}

- id: autoscaler-durations
  full: true
  source: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
  world: kubeadm
  steps:
    - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
    - kubectl -n kube-system patch deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
    - kubectl create deployment idle --image=nginx:1.27 --replicas=3
    - kubectl set resources deployment idle --requests=cpu=200m
    - ssh control-plane "sed -i 's|--leader-elect=true|--horizontal-pod-autoscaler-sync-period=2s\n    - --horizontal-pod-autoscaler-downscale-stabilization=5s|' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    - sleep 90
    - kubectl autoscale deployment idle --min=1 --max=5 --cpu-percent=50
    - sleep 8
    - {run: "kubectl get deployment idle -o jsonpath={.spec.replicas}", out: '\A1'}

- id: inspect-one-controller
  source: docs/reference/architecture.md
  steps:
    - {run: inspect job-controller, out: no recent actions}
    - kubectl create deployment shop --image=nginx:1.27
    - {run: inspect deployment-controller, out: ["work queue: empty", shop], lacks: replicaset-controller}

- id: terminated-pod-threshold
  full: true
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-garbage-collection
  world: kubeadm
  steps:
    - ssh control-plane "sed -i 's|--leader-elect=true|--terminated-pod-gc-threshold=1|' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    - kubectl run older --image=busybox --restart=Never -- true
    - sleep 5
    - kubectl run newer --image=busybox --restart=Never -- true
    - sleep 60
    - {run: kubectl get pods, out: newer, lacks: older}

- id: deleted-endpoints-return
  source: kubernetes/kubernetes, onEndpointsDelete and onEndpointSliceDelete in pkg/controller
  steps:
    - kubectl create deployment shop --image=nginx:1.27; kubectl expose deployment shop --port=80
    - kubectl delete endpoints shop
    - {run: kubectl get endpoints shop, out: '10\.244\.'}
    - kubectl delete endpointslices -l kubernetes.io/service-name=shop
    - {run: kubectl get endpointslices -l kubernetes.io/service-name=shop, out: '10\.244\.'}
