- id: proxy-targets
  source: ResourceLocation in pkg/registry/core/service/storage/storage.go and pkg/registry/core/pod/strategy.go
  steps:
  - kubectl run site --image=nginx --labels=app=site
  - kubectl create service clusterip site --tcp=8080:80
  - sleep 15
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site:8080-80/proxy/", out: Welcome to nginx}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/http:site:8080/proxy/", out: Welcome to nginx}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site/proxy/", err: no endpoints available for service "site", exit: 1}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site:web/proxy/", err: 'no endpoints available for service "site:web"', exit: 1}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/site:80/proxy/", err: no service port 80 found for service "site", exit: 1}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/https:site:8080/proxy/", err: TLS handshake, exit: 1}
  - {run: "kubectl get --raw /api/v1/namespaces/default/services/ftp:site:8080/proxy/", err: invalid service request, exit: 1}
  - {run: "kubectl get --raw /api/v1/namespaces/default/pods/site/proxy/", out: Welcome to nginx}
  - {run: "kubectl get --raw /api/v1/namespaces/default/pods/https:site:/proxy/", err: ':443: connect: connection refused', exit: 1}
  - {run: "kubectl get --raw /api/v1/namespaces/default/pods/site:web/proxy/", exit: 1}

- id: listed-paths
  full: true
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery
  steps:
  - {run: kubectl get --raw /.well-known/openid-configuration, out: '^\{"issuer":"https://kubernetes.default.svc.cluster.local","jwks_uri"'}
  - {run: kubectl get --raw /metrics, notes: /metrics, exit: 1}
  - {run: kubectl get --raw /openid/v1/jwks, notes: public keys, exit: 1}
  - {run: kubectl get --raw /openapi/v3, notes: kubectl explain}
  - {run: kubectl get --raw /logs, notes: /logs, exit: 1}
  - {run: kubectl get --raw /nothing, err: NotFound, exit: 1}
  - run: "for p in $(kubectl get --raw / | jq -r '.paths[]' | grep -E '^/(api|health|live|ready|version)'); do kubectl get --raw $p >/dev/null || echo missing $p; done"
    lacks: missing
    exit: 0

- id: kernel-files
  full: true
  source: proc(5) and sysfs(5)
  world: kubeadm
  steps:
  - {run: ssh node-1 cat /sys/class/net/eth0/speed, notes: /sys/class/net, exit: 1}
  - {run: ssh node-1 cat /proc/net/dev, notes: /proc/net, exit: 1}
  - {run: ssh node-1 cat /proc/1/mountinfo, notes: mountinfo, exit: 1}
  - {run: ssh node-1 ls /sys/module, notes: /sys/module, exit: 2}
  - {run: ssh node-1 cat /proc/sys/vm/overcommit_ratio, notes: overcommit_ratio, exit: 1}
  - {run: docker run --rm alpine cat /proc/sys/net/core/somaxconn, notes: somaxconn, exit: 1}
  - {run: ssh node-1 cat /proc/self/limits, notes: limits, exit: 1}
  - {run: ssh node-1 cat /proc/999999/limits, err: No such file, exit: 1}
  - {run: ssh node-1 cat /sys/fs/cgroup/memory/memory.stat, err: No such file, exit: 1}

- id: documentation-examples
  source: docs/reference/simulation.md
  steps:
  - {run: kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml, out: created, notes: stand-in}

- id: service-proxy-reaches-every-pod
  source: kubernetes, ResourceLocation in pkg/registry/core/service/storage
  world: single
  steps:
  - kubectl create deployment who --image=registry.k8s.io/serve_hostname --replicas 2
  - kubectl expose deployment who --port 9376
  - run: for i in $(seq 12); do kubectl get --raw /api/v1/namespaces/default/services/who:9376/proxy/; echo; done | sort -u | grep -c who
    out: ^2$

- id: can-i-knows-impersonation-targets
  source: kubectl, pkg/cmd/auth/cani.go
  world: single
  steps:
  - {run: kubectl auth can-i impersonate users 2>&1; kubectl auth can-i impersonate groups/dev 2>&1, out: ^yes, lacks: Warning}
  - {run: kubectl auth can-i get users.example.com, err: "type 'users' in group 'example.com'"}
