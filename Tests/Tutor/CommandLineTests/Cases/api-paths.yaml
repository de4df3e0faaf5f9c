- id: proxy-targets
  source: ResourceLocation in pkg/registry/core/service/storage/storage.go and pkg/registry/core/pod/strategy.go
  steps:
  - kubectl run site --image=nginx --labels=app=site
  - kubectl create service clusterip site --tcp=8080:80
  - sleep 15
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site:8080-80/proxy/", has: Welcome to nginx}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/http:site:8080/proxy/", has: Welcome to nginx}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site/proxy/", has: no endpoints available for service "site"}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site:web/proxy/", has: 'no endpoints available for service "site:web"'}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site:80/proxy/", has: no service port 80 found for service "site"}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/https:site:8080/proxy/", has: TLS handshake}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/ftp:site:8080/proxy/", has: invalid service request}
  - {run: "kubectl get --raw /api/v1/namespaces/default/pods/site/proxy/", has: Welcome to nginx}
  - {run: "kubectl get --raw /api/v1/namespaces/default/pods/https:site:/proxy/", has: ':443: connect: connection refused'}
  - {run: "kubectl get --raw /api/v1/namespaces/default/pods/site:web/proxy/", exit: 1}

- id: listed-paths
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery
  steps:
  - {run: kubectl get --raw /.well-known/openid-configuration, has: '^\{"issuer":"https://kubernetes.default.svc.cluster.local","jwks_uri"'}
  - {run: kubectl get --raw /metrics, notes: /metrics}
  - {run: kubectl get --raw /openid/v1/jwks, notes: public keys}
  - {run: kubectl get --raw /openapi/v3, notes: kubectl explain}
  - {run: kubectl get --raw /logs, notes: /logs}
  - {run: kubectl get --raw /nothing, has: NotFound}
  - run: "for p in $(kubectl get --raw / | jq -r '.paths[]' | grep -E '^/(api|health|live|ready|version)'); do kubectl get --raw $p >/dev/null || echo missing $p; done"
    lacks: missing
    exit: 0

- id: kernel-files
  source: proc(5) and sysfs(5)
  world: kubeadm
  steps:
  - {run: ssh node-1 cat /sys/class/net/eth0/mtu, notes: /sys/class/net}
  - {run: ssh node-1 cat /proc/net/dev, notes: /proc/net}
  - {run: ssh node-1 cat /proc/1/mountinfo, notes: mountinfo}
  - {run: ssh node-1 ls /sys/module, notes: /sys/module}
  - {run: ssh node-1 cat /proc/sys/vm/overcommit_ratio, notes: overcommit_ratio}
  - {run: docker run --rm alpine cat /proc/sys/net/core/somaxconn, notes: somaxconn}
  - {run: ssh node-1 cat /proc/self/limits, notes: limits}
  - {run: ssh node-1 cat /proc/999999/limits, has: No such file}
  - {run: ssh node-1 cat /sys/fs/cgroup/memory/memory.stat, has: No such file}

- id: documentation-examples
  source: docs/simulation.md
  steps:
  - {run: kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml, has: created, notes: stand-in}
