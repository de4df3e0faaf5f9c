- id: names-in-the-cluster
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  world: kubeadm
  files:
    set.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: queue}
      spec:
        serviceName: queue
        selector: {matchLabels: {app: peers}}
        template: {metadata: {labels: {app: peers}}, spec: {containers: [{name: a, image: "nginx:1.27"}]}}
  steps:
    - kubectl create namespace billing
    - kubectl -n billing run ledger --image=nginx:1.27 --port=80 --expose
    - kubectl run catalog --image=nginx:1.27 --port=80 --expose
    - kubectl run probe --image=busybox:1.36 -- sleep 3600
    - kubectl run edge --image=busybox:1.36 --overrides='{"spec":{"hostNetwork":true}}' -- sleep 3600
    - kubectl exec probe -- wget -qO /dev/null ledger.billing
    - {run: why, lacks: '^Cause: .*ledger'}
    - {run: kubectl exec probe -- wget -qO- ledger, exit: 1}
    - {run: why, out: '^Cause: Service ledger is in namespace billing.*ledger\.billing\.svc'}
    - {run: kubectl exec probe -- nc catalgo 80, exit: 1}
    - {run: why, out: '^Cause: Pod probe looks up .*the nearest name is catalog'}
    - {run: kubectl exec probe -- nslookup catalog, exit: 1}
    - {run: why, out: '^Note: catalog resolves'}
    - kubectl exec -it probe -- sh
    - wget -qO- ledger
    - exit 0
    - {run: why, out: '^Cause: Service ledger is in namespace billing'}
    - kubectl create service externalname books --external-name=ledger.billing
    - {run: kubectl exec probe -- nc books 80, exit: 1}
    - {run: why, out: '^Cause: Service books is an alias for ledger.billing'}
    - kubectl apply -f set.yaml; kubectl create service clusterip peers --clusterip=None
    - {run: kubectl exec probe -- nc queue-0.peers 80, exit: 1}
    - {run: why, out: ['^Cause: StatefulSet queue has serviceName queue', 'serviceName: peers']}
    - {run: kubectl exec probe -- nc queue-7.peers 80, exit: 1}
    - {run: why, out: '^Cause: No pod has hostname queue-7'}
    - {run: "sed 's/serviceName: queue/serviceName: peers/' set.yaml | kubectl apply -f -", exit: 1}
    - {run: why, out: '^Cause: .*immutable.*spec.serviceName queue -> peers'}
    - {run: kubectl exec edge -- wget -qO- catalog, exit: 1}
    - {run: why, out: ['^Cause: .*hostNetwork: true', ClusterFirstWithHostNet]}
    - {run: curl -s catalog.default, exit: 6}
    - {run: why, out: "^Cause: .*only from the cluster's pods"}
    - kubectl -n kube-system scale deployment coredns --replicas=0; sleep 40
    - {run: kubectl exec probe -- nslookup catalog, exit: 1}
    - {run: why, out: '^Cause: .*coredns'}

- id: connections-in-the-cluster
  full: true
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  world: kubeadm
  steps:
    - kubectl run catalog --image=nginx:1.27
    - kubectl create service nodeport catalog --tcp=8000:80 --node-port=30800
    - kubectl label pod catalog app=catalog
    - kubectl run probe --image=busybox:1.36 -- sleep 3600
    - {run: 'kubectl exec probe -- wget -qO- localhost:8000', exit: 1}
    - {run: why, out: ['^Cause: In Pod probe, localhost means', catalog\.default]}
    - {run: kubectl exec probe -- ping -c 1 -W 1 catalog, exit: 1}
    - {run: why, out: '^Cause: .*ping gets no reply'}
    - {run: 'curl -s localhost:30800', exit: 7, notes: NodePort on localhost}
    - {run: why, out: ['^Cause: .*nodePort 30800', '^Fix: Use 192\.168\.']}
    - {run: 'curl -s 192.168.56.11:30801', exit: 7}
    - {run: why, out: '^Cause: .*nodePort 30800'}
    - {run: 'curl -s https://192.168.56.11:30800', exit: 35}
    - {run: why, out: "^Cause: Port 30800 .* doesn't speak TLS"}
    - kubectl exec catalog -- sh -c 'mv /usr/share/nginx/html/index.html /usr/share/nginx/html/home.html'
    - {run: 'curl -s 192.168.56.11:30800', out: '403'}
    - {run: why, out: '^Cause: nginx in Pod catalog .*home\.html'}

- id: docker
  source: https://docs.docker.com/engine/network/
  steps:
    - docker run -d --name blog -p 9000:81 nginx:1.27
    - {run: 'curl -s localhost:9000 || true'}
    - {run: why, out: ['^Cause: Host port 9000 is published to port 81 of blog.* 80', '-p 9000:80']}
    - {run: curl -s localhost, exit: 7}
    - {run: why, out: '^Cause: Host port 80 is not published: blog'}
    - {run: docker run --rm busybox:1.36 wget -qO- blog, exit: 1}
    - {run: why, out: '^Cause: .*are on the default bridge.*user-defined network'}
    - docker run --rm -it busybox:1.36 sh
    - nc blog 80
    - exit 0
    - {run: why, out: '^Cause: .*are on the default bridge'}
    - docker network create inner; docker network connect inner blog
    - docker run -d --name shell --network inner busybox:1.36 sleep 3600
    - docker exec shell wget -qO /dev/null blog
    - {run: why, lacks: '^Cause: .*shell'}
    - {run: 'docker exec shell wget -qO- blog:9000', exit: 1}
    - {run: why, out: '^Cause: Nothing in blog listens on port 9000.* 80'}
    - {run: docker exec shell wget -qO- localhost, exit: 1}
    - {run: why, out: ['^Cause: In shell, localhost means', 'blog:80']}
    - docker stop blog
    - {run: docker exec shell wget -qO- blog, exit: 1}
    - {run: why, out: Container blog is not running}

- id: a-firewall-blocks-the-tunnel
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
  world: kubeadm
  steps:
  - >-
    kubectl run far --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'
  - on node-2 iptables -A INPUT -p udp --dport 8472 -j REJECT
  - &far-ping {run: 'on node-1 ping -c1 $(kubectl get pod far -o jsonpath={.status.podIP})', exit: 1}
  - {run: why, out: ['Cause:', 'VXLAN', 'port\s+8472', REJECT]}
  - on node-2 iptables -I INPUT -p udp --dport 8472 -j DROP
  - *far-ping
  - {run: why, out: ['Cause:', 'port\s+8472', 'DROP']}
