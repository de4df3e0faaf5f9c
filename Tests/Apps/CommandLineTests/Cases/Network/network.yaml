- id: unknown-names
  full: true
  source: RFC 1035 (name error), BusyBox networking/nslookup.c, BIND nslookup(1)
  world: kubeadm
  steps:
  - kubectl run small --image=busybox:1.36 -- sleep 3600
  - kubectl run large --image=nicolaka/netshoot -- sleep 3600
  - sleep 30
  - {run: kubectl exec small -- nslookup wbe.default, out: NXDOMAIN, exit: 1}
  - {run: kubectl exec large -- nslookup kube-dns.kube-system, out: 'kube-dns\.kube-system\.svc\.cluster\.local', exit: 0}
  - {run: on node-1 ping -c1 absent.test, err: Name or service not known, exit: 2}
  - {run: on node-1 dig shop.example.com, out: 'status: NXDOMAIN'}
  - {run: kubectl exec small -- nslookup wikipedia.org, out: NXDOMAIN, notes: wikipedia\.org.*no internet, exit: 1}
  - {run: on node-1 dig example.com MX, exit: 1, notes: MX}

- id: corefile-plugins
  source: coredns/coredns, the README of each plugin
  world: kubeadm
  files:
    Corefile: |
      .:53 {
          errors
          log
          health
          ready
          rewrite name api.corp kubernetes.default.svc.cluster.local
          template IN A wild.test {
              answer "{{ .Name }} 60 IN A 192.0.2.9"
          }
          hosts {
              192.0.2.8 printer.corp
              fallthrough
          }
          kubernetes cluster.local second.test
          forward . /etc/resolv.conf
          reload
      }
      consul.test:53 {
          errors
          forward . 10.150.0.1
      }
  steps:
  - kubectl run box --image=nicolaka/netshoot -- sleep 3600
  - kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
  - sleep 130
  - {run: kubectl exec box -- dig +short printer.corp, out: 192\.0\.2\.8}
  - {run: kubectl exec box -- dig +short api.corp, out: 10\.96\.0\.1}
  - {run: kubectl exec box -- dig +short a.b.wild.test, out: 192\.0\.2\.9}
  - {run: kubectl exec box -- dig +short kube-dns.kube-system.svc.second.test, out: 10\.96\.0\.10}
  - {run: kubectl exec box -- dig 10-244-1-2.default.pod.cluster.local, out: NXDOMAIN}
  - {run: kubectl exec box -- dig db.consul.test, out: SERVFAIL}
  - run: kubectl -n kube-system logs -l k8s-app=kube-dns --tail=50
    out: [Reloading complete, '"A IN printer\.corp\. udp', '10\.150\.0\.1:53: i/o timeout']

- id: corefile-errors
  full: true
  source: coredns/caddy, caddyfile/parse.go; coredns/coredns, plugin/loop
  world: kubeadm
  steps:
  - kubectl -n kube-system get cm coredns -o yaml | sed 's/forward \./proxy ./' | kubectl replace -f -
  - sleep 130
  - {run: kubectl -n kube-system logs deploy/coredns, out: reload failed}
  - kubectl -n kube-system delete pod -l k8s-app=kube-dns
  - {run: kubectl -n kube-system logs deploy/coredns, out: "Corefile:13 - Error during parsing: Unknown directive 'proxy'"}
  - kubectl -n kube-system get cm coredns -o yaml | sed 's#proxy . /etc/resolv.conf#forward . 127.0.0.53#' | kubectl replace -f -
  - kubectl -n kube-system delete pod -l k8s-app=kube-dns
  - {run: kubectl -n kube-system logs deploy/coredns, out: 'FATAL. plugin/loop: Loop'}
  - run: kubectl -n kube-system get cm coredns -o yaml | sed 's/127.0.0.53/8.8.8.8/; s/loadbalance/autopath @kubernetes/' | kubectl replace -f -; sleep 60
    notes: autopath

- id: flannel-and-kube-proxy
  full: true
  source: flannel-io/flannel, pkg/subnet/kube/kube.go (AcquireLease)
  world: kubeadm
  steps:
  - {run: on node-1 cat /run/flannel/subnet.env, out: FLANNEL_SUBNET=10\.244\.1\.1/24}
  - kubectl -n kube-flannel get cm kube-flannel-cfg -o yaml | sed 's#10.244.0.0/16#172.20.0.0/16#' | kubectl replace -f -
  - kubectl -n kube-flannel delete pod -l app=flannel
  - {run: kubectl -n kube-flannel logs ds/kube-flannel-ds, out: 'subnet "172\.20\.0\.0/16" specified in the flannel net config doesn.t contain'}
  - {run: kubectl -n kube-flannel get pod, out: CrashLoopBackOff|Error}
  - kubectl -n kube-flannel get cm kube-flannel-cfg -o yaml | sed 's#172.20.0.0#10.244.0.0#; s/vxlan/host-gw/' | kubectl replace -f -
  - {run: kubectl -n kube-flannel delete pod -l app=flannel, notes: host-gw}
  - "kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/mode: \"\"/mode: nftables/' | kubectl replace -f -"
  - {run: kubectl -n kube-system delete pod -l k8s-app=kube-proxy, notes: mode nftables}

- id: laboratory-application
  source: signal(7); a port without a listener refuses connections (RFC 9293)
  world: netlab-vxlan
  steps:
  - stop app@pod3
  - {run: on pod1 curl -sS 10.244.2.2:8080, exit: 7}
  - start app@pod3
  - {run: on pod1 curl -sS 10.244.2.2:8080, out: hi}
  - hang app@pod3
  - {run: on pod1 curl -sS -m 2 10.244.2.2:8080, exit: 28}
  - crash app@pod3
  - sleep 20
  - {run: on pod1 curl -sS 10.244.2.2:8080, exit: 7}

- id: tool-options
  full: true
  source: curl(1), ip(8), iptables-extensions(8), sysctl(8), tcpdump(1)
  world: kubeadm
  steps:
  - kubectl run who --image=traefik/whoami
  - IP=$(kubectl get pod who -o jsonpath={.status.podIP})
  - {run: "on node-1 curl -s -u ann:pw -A probe -b a=1 $IP", out: ['Authorization: Basic YW5uOnB3', 'User-Agent: probe', 'Cookie: a=1']}
  - {run: "on node-1 curl -s --retry 3 $IP", out: Hostname, exit: 0, notes: curl --retry}
  - {run: "on node-1 curl -x proxy:3128 $IP", lacks: Hostname, exit: 2, notes: curl -x}
  - {run: "on node-1 curl --nonesuch $IP", err: 'option --nonesuch: is unknown', exit: 2}
  - {run: on node-1 ip netns attach red 1, exit: 1, notes: ip netns attach}
  - {run: on node-1 ping -c1 9.8.7.6, exit: 1, notes: 9\.8\.7\.6.*no internet}
  - {run: on node-1 getent passwd 0, out: '^root:'}
  - {run: on node-1 ip nonesuch, err: is unknown, exit: 1}
  - {run: on node-1 iptables -A INPUT -m limit --limit 1/s -j ACCEPT, notes: iptables -m limit, exit: 1}
  - {run: on node-1 tcpdump -w out.pcap, exit: 1, notes: capture FILE}
  - on node-1 sh -c 'mkdir -p /etc/sysctl.d; echo "net.ipv4.ip_forward = 0" > /etc/sysctl.d/k8s.conf'
  - {run: on node-1 sysctl --system, out: Applying /etc/sysctl.d/k8s.conf, exit: 0}
  - {run: on node-1 sysctl -n net.ipv4.ip_forward, out: ^0$}
  - {run: on node-1 sysctl -w vm.max_map_count=262144, exit: 0, notes: vm\.max_map_count}

- id: nginx-ignored-directive
  source: nginx.org, ngx_http_gzip_module
  world: docker
  files:
    site.conf: "server { listen 80; gzip on; sendfile on; }\n"
  steps:
  - {run: "docker run -d -v $PWD/site.conf:/etc/nginx/conf.d/default.conf nginx:1.27", notes: nginx directive gzip}

- id: ingress-annotations
  full: true
  source: kubernetes/ingress-nginx, docs/user-guide/nginx-configuration/annotations.md
  world: kubeadm
  steps:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.1/deploy/static/provider/baremetal/deploy.yaml
  - kubectl create deployment old --image=traefik/whoami --replicas=2; kubectl expose deployment old --port=80
  - kubectl create deployment new --image=traefik/whoami; kubectl expose deployment new --port=80
  - A=nginx.ingress.kubernetes.io
  - URL=192.168.56.11:$(kubectl -n ingress-nginx get svc ingress-nginx-controller -o jsonpath={.spec.ports[0].nodePort})
  - kubectl create ingress new --class=nginx --rule='/*=new:80' --annotation=$A/canary=true --annotation=$A/canary-by-header=X-Beta --annotation=$A/canary-by-cookie=beta
  - kubectl create ingress old --class=nginx --rule='/*=old:80'
  - {run: curl -s $URL, out: 'Hostname: old'}
  - {run: "curl -s -H 'X-Beta: always' $URL", out: 'Hostname: new'}
  - {run: curl -s -b beta=always $URL, out: 'Hostname: new'}
  - {run: "curl -s -b beta=always -H 'X-Beta: never' $URL", out: 'Hostname: old'}
  - kubectl annotate ingress new $A/canary-weight=50
  - {run: 'for i in $(seq 12); do curl -s $URL | grep Hostname; done', out: ['Hostname: old', 'Hostname: new']}
  - kubectl delete ingress new
  - kubectl annotate ingress old $A/affinity=cookie $A/enable-cors=true
  - {run: "curl -si -c jar -H 'Origin: http://a.test' $URL", out: ['Set-Cookie: INGRESSCOOKIE=\w+', 'Access-Control-Allow-Origin: \*']}
  - {run: 'for i in 1 2 3 4; do curl -s -b jar $URL | grep Hostname; done | sort -u | wc -l', out: ^1$}
  - kubectl annotate ingress old $A/auth-type=basic $A/auth-secret=users
  - {run: curl -si $URL, out: HTTP/1.1 503}
  - kubectl create secret generic users --from-literal='auth=ann:{PLAIN}pw'
  - {run: curl -si $URL, out: HTTP/1.1 401}
  - {run: "curl -si -u ann:pw $URL", out: HTTP/1.1 200}
  - kubectl annotate ingress old $A/whitelist-source-range=198.51.100.0/24
  - {run: "curl -si -u ann:pw $URL", out: HTTP/1.1 403}
  - kubectl annotate ingress old $A/permanent-redirect=https://example.com/
  - {run: curl -si $URL, out: [HTTP/1.1 301, 'Location: https://example.com/']}
  - {run: kubectl annotate ingress old $A/limit-rps=5 $A/not-real=1, notes: limit-rps}
  - {run: "kubectl create ingress copy --class=nginx --rule='/*=new:80'", notes: webhook.*already defined in ingress default/old}
  - kubectl create ingress other --class=nginx --rule='/other*=new:80'
  - {run: "kubectl annotate ingress other $A/server-snippet='return 200;'", notes: [webhook.*Snippet directives are disabled, server-snippet]}
  - run: kubectl -n ingress-nginx patch cm ingress-nginx-controller -p '{"data":{"use-gzip":"true"}}'
    notes: use-gzip

- id: cni-files
  full: true
  source: containerd, internal/cri/server/status.go; flannel-io/cni-plugin, flannel.go
  world: kubeadm
  steps:
  - on node-1 mv /etc/cni/net.d/10-flannel.conflist /root/
  - on node-2 rm /run/flannel/subnet.env
  - sleep 30
  - {run: kubectl describe node node-1, out: Ready\s+False.*cni plugin not initialized}
  - kubectl run web --image=nginx:1.27
  - {run: kubectl describe pod web, out: 'FailedCreatePodSandBox.*open /run/flannel/subnet\.env: no such file'}
  - kubectl -n kube-flannel delete pod -l app=flannel
  - sleep 30
  - {run: kubectl get nodes, lacks: NotReady}
  - {run: kubectl get pod web, out: 1/1\s+Running}

- id: service-without-selector
  full: true
  source: Kubernetes documentation, Services without selectors
  world: kubeadm
  files:
    outside.yaml: |
      ---
      {apiVersion: v1, kind: Service, metadata: {name: outside}, spec: {ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Endpoints, metadata: {name: outside}, subsets: [{addresses: [{ip: 23.192.228.80}], ports: [{port: 80}]}]}
  steps:
  - kubectl apply -f outside.yaml
  - kubectl run box --image=nginx:1.27
  - {run: kubectl exec box -- curl -s -m 3 outside, out: Example Domain}

- id: gateway-ignored-field
  full: true
  source: Gateway API reference, HTTPRouteRule
  world: kubeadm
  files:
    route.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: slow}
      spec:
        rules:
        - backendRefs: [{name: web, port: 80}]
          timeouts: {request: 2s}
  steps:
  - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml
  - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/crds.yaml
  - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/nodeport/deploy.yaml
  - {run: kubectl apply -f route.yaml, notes: HTTPRoute spec\.rules\.timeouts}
