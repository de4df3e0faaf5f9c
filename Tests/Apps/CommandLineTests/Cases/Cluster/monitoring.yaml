- id: kubelet-statistics
  full: true
  source: https://kubernetes.io/docs/reference/instrumentation/node-metrics/
  world: kubeadm
  files:
    busy.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: busy}
      spec:
        nodeName: node-1
        containers: [{name: main, image: polinux/stress, command: [stress, --cpu, "1"], resources: {limits: {cpu: 250m, memory: 64Mi}}}]
  steps:
  - kubectl apply -f busy.yaml; sleep 40; P=/api/v1/nodes/node-1/proxy
  - {run: kubectl top pod busy, out: 250m +1Mi}
  - run: kubectl get --raw $P/stats/summary | jq '.pods[0] | .podRef.name, .cpu.usageNanoCores, .memory.workingSetBytes'
    out: '"busy"\n250000000\n1048576'
  - run: kubectl get --raw $P/metrics/resource; sleep 40; kubectl get --raw $P/metrics/resource
    out:
    - '^pod_cpu_usage_seconds_total\{namespace="default",pod="busy"\} 1[01][. ]'
    - '^pod_cpu_usage_seconds_total\{namespace="default",pod="busy"\} 2[01][. ]'
    - '^container_memory_working_set_bytes\{container="main".*\} 1.048576e\+06 \d{13}$'
  - run: kubectl get --raw $P/metrics/cadvisor
    out: ['^container_cpu_usage_seconds_total\{container="main",cpu="total",id="/kubepods.slice/', 'cpu_quota.*"busy"\} 25000$']
    lacks: pod="etcd
  - {run: "kubectl get --raw $P/pods | jq -r '.items[0] | .metadata.name, .status.phase'", out: busy\nRunning}
  - {run: kubectl get --raw $P/metrics/probes, exit: 1, notes: /metrics/probes}
  - {run: kubectl get --raw $P/absent, err: NotFound, exit: 1}
  - {run: kubectl get --raw $P/healthz --as=ann, err: nodes/proxy, exit: 1}
  - stop kubelet@node-1
  - {run: kubectl get --raw $P/healthz, err: "ServiceUnavailable.*10250: connect: connection refused", exit: 1}

- id: configz
  source: https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/#viewing-the-kubelet-configuration
  steps:
  - "on node-1 sh -c 'echo maxPods: 30 >> /var/lib/kubelet/config.yaml'"
  - {run: kubectl get --raw /api/v1/nodes/node-1/proxy/configz, out: '"maxPods":110', notes: a few defaults}
  - on node-1 systemctl restart kubelet
  - {run: kubectl get --raw /api/v1/nodes/node-1/proxy/configz, out: '"maxPods":30'}

- id: heapster
  source: kubernetes-retired/heapster, docs/source-configuration.md and metrics/sinks/log/log_sink.go
  steps:
  - H='--image=k8s.gcr.io/heapster-amd64:v1.5.4 -- --metric_resolution=10s --source=kubernetes.summary_api:'
  - kubectl run secure $H'?kubeletHttps=true&kubeletPort=10250' --sink=log
  - {run: kubectl run plain $H --sink=influxdb, notes: influxdb}
  - {run: kubectl logs secure, out: cannot (list|watch) resource}
  - kubectl create clusterrole nodes --verb=list,watch --resource=nodes
  - kubectl create clusterrolebinding nodes --clusterrole=nodes --serviceaccount=default:default; sleep 20
  - {run: kubectl logs secure, out: subresource=stats, lacks: MetricSet}
  - {run: kubectl logs plain, out: "10255: connect: connection refused"}
  - kubectl create clusterrole stats --verb=get --resource=nodes/stats
  - kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:default; sleep 12
  - run: kubectl logs secure
    out: ["^MetricSet: cluster$", "^MetricSet: node:node-2$", "pod:plain/container:plain$"]

- id: plot
  source: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#algorithm-details
  world: single
  steps:
  - {run: plot, exit: 1, err: kubectl autoscale}
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - kubectl create deployment busy --image=polinux/stress -- stress --cpu 1
  - kubectl autoscale deployment busy --cpu-percent=50 --max=4; sleep 30
  - {run: plot, out: '\|\?+$'}
  - kubectl set resources deployment busy --limits=cpu=100m; sleep 200
  - {run: plot hpa/busy, out: ['target 50%', '100% \| +#+$', '^ +4 \| +#+$', '^ +1 \|#{60}$']}
  - {run: plot busy --since 30s, out: ['^ +4 \|#{60}$', '0:00 +0:10 +0:20 +0:30']}
  - {run: plot --since soon, exit: 2}

- id: zero-is-no-limit
  source: kubernetes/pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, calculateLinuxResources
  steps:
  - kubectl create deployment hog --image=polinux/stress -- stress --vm 1 --vm-bytes 200M --vm-hang 1
  - kubectl set resources deployment hog --limits=cpu=0,memory=0; sleep 40
  - {run: kubectl get pods, out: 1/1 +Running +0, lacks: OOMKilled|CrashLoop}

- id: invalid-kubelet-configuration
  source: kubernetes/cmd/kubelet/app/server.go, loadConfigFile
  steps:
  - "echo 'systemReserved: 512Mi' | on node-1 tee -a /var/lib/kubelet/config.yaml"
  - on node-1 systemctl restart kubelet
  - {run: on node-1 journalctl -u kubelet, out: cannot unmarshal string}
  - {run: kubectl get --raw /api/v1/nodes/node-1/proxy/healthz, err: connection refused, exit: 1}
  - on node-1 sed -i /systemReserved/d /var/lib/kubelet/config.yaml; sleep 15
  - {run: kubectl get --raw /api/v1/nodes/node-1/proxy/healthz, out: ^ok}

- id: container-resource-metric
  source: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#container-resource-metrics
  world: single
  files:
    app.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: app}
      spec:
        selector: {matchLabels: {app: app}}
        template:
          metadata: {labels: {app: app}}
          spec:
            containers:
            - {name: web, image: "nginx:1.27"}
            - {name: busy, image: polinux/stress, command: [stress, --cpu, "1"], resources: {limits: {cpu: 100m}}}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: app}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: app}
        maxReplicas: 2
        metrics:
        - {type: ContainerResource, containerResource: {name: cpu, container: busy, target: {type: Utilization, averageUtilization: 50}}}
  steps:
  - kubectl apply -f app.yaml -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - sleep 60
  - {run: kubectl get hpa, out: "100%/50% +1 +2 +2"}
  - {run: kubectl describe hpa, out: "New size: 2; reason: cpu container resource utilization"}
