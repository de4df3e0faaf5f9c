- id: kubeadm-listeners
  source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
  world: kubeadm
  steps:
  - ssh control-plane
  - run: netstat -nplt
    out: ['127.0.0.1:10259 .*/kube-scheduler', '127.0.0.1:10257', '127.0.0.1:2379', '56.10:2379', '56.10:2380', '127.0.0.1:2381', '127.0.0.1:10249 .*/kube-proxy']
    lacks: '0.0.0.0:23'
  - run: netstat -anp
    out: ['127.0.0.1:2379 +127.0.0.1:\d+ +ESTABLISHED \d+/etcd', ':6443 +ESTABLISHED \d+/kube-scheduler', ':6443 +192.168.56.11:\d+ +ESTABLISHED \d+/kube-apiserver']
    lacks: ':2380 .*ESTABLISHED'
    notes: connections of kube-apiserver
  - {run: 'curl -sk https://127.0.0.1:10259/healthz', out: ^ok}
  - {run: 'curl -s http://127.0.0.1:10257/healthz', out: HTTP request to an HTTPS server}
  - {run: 'curl -sk https://192.168.56.10:10259/healthz', exit: 7}
  - {run: 'curl -s localhost:2381/metrics', notes: /metrics}
  - sed -i s/bind-address=127.0.0.1/bind-address=0.0.0.0/ /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 25
  - {run: 'curl -sk https://192.168.56.10:10259/healthz', out: ^ok}

- id: node-agent-listeners
  source: https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
  world: kubeadm
  steps:
  - "kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/metricsBindAddress: ../metricsBindAddress: 0.0.0.0/' | kubectl replace -f -"
  - {run: 'ssh node-2 curl -s node-1:10249/proxyMode', exit: 7}
  - kubectl -n kube-system delete pod -l k8s-app=kube-proxy
  - {run: 'ssh node-2 curl -s node-1:10249/proxyMode', out: iptables}
  - ssh node-1
  - {run: 'curl -s localhost:10256/healthz', out: lastUpdated}
  - "sed -i 's/healthzPort: 10248/healthzPort: 10300/' /var/lib/kubelet/config.yaml; echo 'port: 10301' >> /var/lib/kubelet/config.yaml"
  - systemctl restart kubelet
  - {run: ss -ltnp, out: ['127.0.0.1:10300 .*kubelet', '0.0.0.0:10301 .*kubelet'], lacks: [':10248', ':10250']}
  - {run: 'curl -s localhost:10300/healthz', out: ^ok}
  - exit
  - {run: 'kubectl get node node-1 -o jsonpath={.status.daemonEndpoints}', out: '10301'}

- id: wrong-bind-addresses
  full: true
  source: https://etcd.io/docs/v3.5/op-guide/configuration/
  world: kubeadm
  steps:
  - ssh control-plane sed -i s/bind-address=127.0.0.1/bind-address=192.168.56.10/ /etc/kubernetes/manifests/kube-scheduler.yaml
  - ssh control-plane sed -i s/bind-address=127.0.0.1/bind-address=192.168.56.99/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - sleep 60
  - {run: kubectl -n kube-system describe pod kube-scheduler-control-plane, out: '127.0.0.1:10259: connect: connection refused'}
  - {run: kubectl -n kube-system logs kube-controller-manager-control-plane, out: cannot assign requested address}
  - ssh control-plane sed -i s@https://127.0.0.1:2379,@@ /etc/kubernetes/manifests/etcd.yaml; sleep 40
  - {run: kubectl get nodes, exit: 1}
  - {run: why, out: 'only\s+on\s+192.168.56.10:2379'}
  - ssh control-plane sed -i s@127.0.0.1:2379@192.168.56.10:2379@ /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 60
  - {run: kubectl get nodes, out: node-1}

- id: named-location-cycle
  source: nginx, ngx_http_named_location in src/http/ngx_http_core_module.c
  world: docker
  files:
    default.conf: |
      server {
        listen 80;
        location / { try_files /none @a; }
        location @a { try_files /none @a; }
      }
  steps:
  - docker create --name web nginx && docker cp default.conf web:/etc/nginx/conf.d/ && docker start web
  - {run: docker exec web curl -s localhost, out: 500 Internal Server Error}
  - {run: docker logs web 2>&1, out: cycle while redirect to named location "@a"}
