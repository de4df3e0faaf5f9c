- id: admission
  source: kubernetes/pkg/kubelet/lifecycle/predicate.go, pkg/kubelet/sysctl/allowlist.go
  files: &run
    # The arguments are the pod's name, more of its spec, and more of its container.
    run.sh: |
      kubectl apply -f - <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: $1}
      spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27", $3}], $2}
      END
  steps:
  - "sh run.sh cpu '' 'resources: {requests: {cpu: 64}}'"
  - "sh run.sh memory '' 'resources: {requests: {memory: 1Ti}}'"
  - "sh run.sh label 'nodeSelector: {disk: ssd}'"
  - "sh run.sh first '' 'ports: [{containerPort: 80, hostPort: 8080}]'"
  - "sh run.sh second '' 'ports: [{containerPort: 80, hostPort: 8080}]'"
  - {run: "sh run.sh unsafe 'securityContext: {sysctls: [{name: kernel.msgmax, value: \"65536\"}]}'", notes: sysctls}
  - "sh run.sh windows 'os: {name: windows}'"
  - run: kubectl get pods
    out: [cpu +0/1 +OutOfcpu, memory +0/1 +OutOfmemory, label +0/1 +NodeAffinity, first +1/1, second +0/1 +NodePorts, unsafe +0/1 +SysctlForbidden, windows +0/1 +PodOSNotSupported]
  - run: kubectl get pod cpu -o jsonpath='{.status.phase} {.status.message}'
    out: "^Failed Pod was rejected: Node didn't have enough resource: cpu, requested: 64000"
  - {run: why pod/cpu, out: kubelet rejected}
  - {run: kubectl delete pod cpu, exit: 0}
  - kubectl taint node node-1 team=a:NoExecute
  - sh run.sh tainted
  - {run: kubectl get events, out: Predicate TaintToleration failed}

- id: rejected-replicas-stay-bounded
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename
  steps:
  - kubectl create deployment web --image=nginx:1.27
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"node-1","nodeSelector":{"a":"b"}}}}}'
  - sleep 60
  - {run: kubectl get pods --no-headers | grep -c NodeAffinity, out: '^\d\d$'}

- id: containers-that-cannot-start
  source: containerd, pkg/cri/server; opencontainers/runc, libcontainer/process_linux.go
  files: *run
  steps:
  - "sh run.sh milli '' 'resources: {limits: {memory: 128m}}'"
  - {run: kubectl describe pod milli, out: [ContainerCreating, FailedCreatePodSandBox.*memory limit too low]}
  - {run: why pod/milli, out: Mi}
  - "sh run.sh seccomp 'securityContext: {seccompProfile: {type: Localhost, localhostProfile: audit.json}}'"
  - {run: kubectl describe pod seccomp, out: [CreateContainerError, cannot load seccomp profile]}
  - run: "on node-1 sh -c 'mkdir -p /var/lib/kubelet/seccomp; echo {} > /var/lib/kubelet/seccomp/audit.json'; sleep 15"
    notes: seccompProfile
  - {run: kubectl get pod seccomp, out: Running}
  - run: "sh run.sh armor 'securityContext: {appArmorProfile: {type: Localhost, localhostProfile: strict}}'"
    notes: appArmorProfile
  - {run: kubectl describe pod armor, out: apparmor profile not found strict}
  - "printf 'apiVersion: node.k8s.io/v1\\nkind: RuntimeClass\\nmetadata: {name: gvisor}\\nhandler: runsc' | kubectl apply -f -"
  - "sh run.sh sandboxed 'runtimeClassName: gvisor'"
  - {run: kubectl describe pod sandboxed, out: no runtime for "runsc" is configured}
  - "sh run.sh root 'securityContext: {runAsNonRoot: true}'"
  - {run: why pod/root, out: would run as root}

- id: waiting-behind-init-containers
  source: kubernetes/pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses
  files: *run
  steps:
  - "sh run.sh web 'initContainers: [{name: a, image: busybox, command: [sleep, \"600\"]}, {name: b, image: busybox}]'"
  - {run: "kubectl get pod web -o jsonpath='{..waiting.reason}'", out: ^PodInitializing PodInitializing$}
  - "sh run.sh held 'initContainers: [{name: a, image: busybox, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, secret: {secretName: absent}}]'"
  - {run: kubectl get pod held, out: "Init:0/1"}

- id: sidecar-probes
  source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
  files: *run
  steps:
  - "sh run.sh web 'initContainers: [{name: cache, image: \"redis:7\", restartPolicy: Always, startupProbe: {tcpSocket: {port: 6379}}, readinessProbe: {tcpSocket: {port: 1}}}]'"
  - sleep 20
  - {run: kubectl get pod web, out: 1/2 +Running}
  - {run: "kubectl get pod web -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].message}'", out: '\[cache\]'}

- id: readiness-gates
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-readiness-gate
  files: *run
  steps:
  - "sh run.sh web 'readinessGates: [{conditionType: example.com/warm}]'"
  - {run: kubectl get pod web -o yaml, out: ReadinessGatesNotReady}
  - kubectl patch pod web --subresource=status -p '{"status":{"conditions":[{"type":"example.com/warm","status":"True"}]}}'
  - {run: kubectl wait pod/web --for=condition=Ready --timeout=5s, exit: 0}
  - {run: kubectl get pod web -o wide, out: 1/1$}

- id: host-names
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-sethostnameasfqdn-field
  files: *run
  steps:
  - "sh run.sh web 'hostname: a, subdomain: b, setHostnameAsFQDN: true'"
  - {run: kubectl exec web -- hostname, out: ^a.b.default.svc.cluster.local$}
  - "sh run.sh long 'hostname: a-name-that-takes-up-room, subdomain: another-name-that-is-long, setHostnameAsFQDN: true'"
  - {run: kubectl describe pod long, out: FQDN .* is too long}

- id: probes
  source: kubernetes/pkg/probe, pkg/kubelet/prober/prober.go
  files: *run
  steps:
  - "sh run.sh scheme '' 'readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}'"
  - "sh run.sh host '' 'readinessProbe: {httpGet: {port: 80, host: localhost}}'"
  - "sh run.sh socket '' 'readinessProbe: {tcpSocket: {port: 80, host: 127.0.0.1}}'"
  - "sh run.sh named '' 'livenessProbe: {httpGet: {port: http}}, readinessProbe: {httpGet: {port: http}}'"
  - "sh run.sh grpc '' 'readinessProbe: {grpc: {port: 80}}'"
  - "sh run.sh started '' 'startupProbe: {tcpSocket: {port: 80}}, readinessProbe: {httpGet: {port: 80, path: /absent}}'"
  - "sh run.sh agent '' 'readinessProbe: {httpGet: {port: 80, path: index.html, httpHeaders: [{name: User-Agent, value: checker}]}}'"
  - sleep 5
  - {run: kubectl get pods --no-headers | grep -c '0/1 *Running *0 ', out: ^6$}
  - run: kubectl get events
    out:
    - server gave HTTP response to HTTPS client
    - 'Get "http://localhost:80/": dial tcp 127.0.0.1:80: connect: connection refused'
    - "failed: dial tcp 127.0.0.1:80"
    - 'Liveness probe errored: strconv.Atoi: parsing "http"'
    - failed to connect service
  - {run: why pod/scheme, out: HTTPS client}
  - {run: kubectl logs agent --tail=1, out: GET /index.html .* 200 .*"checker"}
  # From here on, probes are sent as frames.
  - on node-1 iptables -A INPUT -s 192.0.2.1 -p udp -j DROP
  - sleep 40
  - {run: kubectl get pods --no-headers | grep -c '0/1 *Running *0 ', out: ^6$}
  - {run: kubectl logs agent --tail=1, out: '"checker"'}

- id: probe-follows-redirect
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#http-probes
  files: *run
  steps:
  - "sh run.sh web '' 'readinessProbe: {httpGet: {port: 80, path: /empty}}'"
  - kubectl exec web -- mkdir /usr/share/nginx/html/empty
  - sleep 15
  - {run: kubectl describe pod web, out: "statuscode: 403"}
  - kubectl exec web -- touch /usr/share/nginx/html/empty/index.html
  - sleep 15
  - {run: kubectl get pod web, out: 1/1}

- id: probe-of-loopback-server
  source: kubernetes/pkg/probe/http/request.go
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: NAME}
      spec:
        containers: [{name: web, image: "busybox:1.36", command: [httpd, -f, -p, "127.0.0.1:8080", -h, /etc], readinessProbe: {PROBE}}]
  steps:
  - "sed 's/NAME/a/; s|PROBE|tcpSocket: {port: 8080}|' pod.yaml | kubectl apply -f -"
  - "sed 's/NAME/b/; s|PROBE|exec: {command: [wget, -qO-, \"http://127.0.0.1:8080/passwd\"]}|' pod.yaml | kubectl apply -f -"
  - sleep 15
  - {run: kubectl get pods, out: [^a +0/1, ^b +1/1]}

- id: settings
  full: true
  source: https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/
  world: kubeadm
  files: *run
  steps:
  - "on node-1 sh -c 'printf \"maxPods: 6\\nkubeReserved: {cpu: 300m}\\nsystemReserved: {cpu: 200m}\\nallowedUnsafeSysctls: [kernel.msg*]\\n\" >> /var/lib/kubelet/config.yaml'"
  - on node-1 systemctl restart kubelet
  - {run: "kubectl get node node-1 -o jsonpath='{.status.capacity.pods} {.status.allocatable.cpu}'", out: '^6 \d500m$'}
  - {run: "sh run.sh unsafe 'securityContext: {sysctls: [{name: kernel.msgmax, value: \"65536\"}]}'", notes: sysctls}
  - for n in a b c d; do sh run.sh $n; done
  - {run: kubectl get pods, out: [unsafe +1/1, ^d +0/1 +OutOfpods]}
  - on node-1 sh -c 'echo KUBELET_EXTRA_ARGS=--max-pods=20 --node-ip=192.168.56.11 > /etc/default/kubelet'
  - {run: on node-1 systemctl restart kubelet, notes: --node-ip}
  - {run: "kubectl get node node-1 -o jsonpath='{.status.capacity.pods}'", out: ^20$}
  - "on node-1 sh -c 'echo podPidsLimit: 100 >> /var/lib/kubelet/config.yaml'"
  - {run: on node-1 systemctl restart kubelet, notes: podPidsLimit}
  - on node-1 sh -c 'echo KUBELET_EXTRA_ARGS=--network-plugin=cni > /etc/default/kubelet'
  - on node-1 systemctl restart kubelet
  - {run: on node-1 journalctl -u kubelet, out: "unknown flag: --network-plugin"}

- id: disk-pressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
  files: *run
  steps:
  - sh run.sh web
  - "on node-1 sh -c 'echo \"evictionHard: {nodefs.available: 99%}\" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'"
  - sleep 40
  - {run: kubectl describe node node-1, out: [DiskPressure +True, "disk-pressure:NoSchedule", EvictionThresholdMet]}
  - {run: kubectl describe pod web, out: ["Reason: +Evicted", "low on resource: ephemeral-storage"]}
  - sh run.sh late
  - {run: kubectl describe pod late, out: 'The node had condition: \[DiskPressure\]'}
  - {run: why node/node-1, out: evictionHard}
  - on node-1 sh -c 'sed -i /evictionHard/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  - {run: kubectl describe node node-1, out: [DiskPressure +False, "Taints: +<none>"]}

- id: namespace-waits-for-discovery
  full: true
  source: kubernetes/pkg/controller/namespace/deletion/status_condition_utils.go
  world: kubeadm
  steps:
  - kubectl create namespace old
  - kubectl -n kube-system scale deployment metrics-server --replicas=0
  - kubectl delete namespace old --wait=false
  - sleep 10
  - {run: kubectl get namespace old -o yaml, out: [Terminating, DiscoveryFailed, ContentRemoved]}
  - {run: why namespace/old, out: ["metrics-server has replicas: 0", kubectl get apiservice]}
  - kubectl -n kube-system scale deployment metrics-server --replicas=1
  - sleep 60
  - {run: kubectl get namespace old, err: NotFound, exit: 1}

- id: probe-command-is-missing
  source: https://github.com/kubernetes/kubernetes/issues/106682
  files: *run
  steps:
  - "sh run.sh web '' 'livenessProbe: {exec: {command: [healthcheck]}, periodSeconds: 1}'"
  - sleep 10
  - {run: kubectl describe pod web, out: ["Restart Count: +0", Liveness probe errored.*executable file not found]}

- id: sidecar-stops-last
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#termination-with-sidecars
  files: *run
  steps:
  - "sh run.sh web 'initContainers: [{name: cache, image: \"redis:7\", restartPolicy: Always}]' 'lifecycle: {preStop: {sleep: {seconds: 10}}}'"
  - {run: "kubectl delete pod web --wait=false; sleep 5; kubectl get events", out: Stopping container web, lacks: Stopping container cache}
  - sleep 10
  - {run: kubectl get events, out: Stopping container cache}
  - {run: kubectl get pod web, err: NotFound, exit: 1}

- id: missing-limit-is-allocatable
  source: https://kubernetes.io/docs/concepts/workloads/pods/downward-api/#fallback-information-for-resource-limits
  world: gke
  files: *run
  steps:
  - sed -i 's/nodeName. node-1, //' run.sh
  - "sh run.sh web '' 'env: [{name: CORES, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]'"
  - {run: kubectl exec web -- printenv CORES, out: ^2$}

- id: memory-pressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#pod-selection-for-kubelet-eviction
  files: *run
  steps:
  - sh run.sh web
  - kubectl run hog --image=polinux/stress --overrides='{"spec":{"nodeName":"node-1"}}' --command -- stress --vm 1 --vm-bytes 7750M --vm-hang 1
  - sleep 30
  - {run: kubectl describe pod hog, out: "low on resource: memory. Threshold quantity: 100Mi"}
  - {run: kubectl get pod web, out: Running}
  - {run: kubectl describe node node-1, out: MemoryPressure +True}
  - sleep 320
  - {run: kubectl describe node node-1, out: MemoryPressure +False}

- id: a-mirror-pod-leads-to-its-static-pods-containers
  source: kubernetes/pkg/kubelet/pod/pod_manager.go, TranslatePodUID
  world: kubeadm
  steps:
  - kubectl run web --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 'cat > /etc/kubernetes/manifests/web.yaml'
  - sleep 20
  - kubectl proxy &
  - sleep 1
  - {run: 'curl -s localhost:8001/api/v1/namespaces/default/pods/web-node-1/log', out: start worker process}
  - {run: on web-node-1 nslookup kubernetes.default.svc.cluster.local, out: 'Address: 10\.96\.0\.1$'}
  - kubectl expose pod web-node-1 --name web --port 80 --target-port 81
  - {run: why svc/web, out: 'listens\s+on\s+80'}

- id: full-pod-range
  source: The host-local IPAM plugin, as quoted in https://github.com/canonical/microk8s/issues/1147
  world: single
  steps:
  - "on node-1 sh -c 'echo maxPods: 300 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'"
  - kubectl create deployment web --image=nginx --replicas=260
  - sleep 30
  - {run: kubectl get pods --no-headers | grep -c Running, out: ^253$}
  - run: kubectl get events | grep FailedCreatePodSandBox
    out: 'no IP addresses available in range set: 10\.244\.0\.1-10\.244\.0\.254'
