- id: rules-go-stale-without-kube-proxy
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  world: cloud
  steps:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80 --type=LoadBalancer
    - {run: picture balancer/web, out: provisioning, lacks: node-1}
    - sleep 30
    - {run: picture balancer/web, out: '(?s)203.0.113.10 +Service web.*node-1.*node-2'}
    - {run: picture request/shop.example@203.0.113.10, out: HTTP 200}
    - {run: picture rules/web, out: '(?s)node-1 +→ 10.244.\d.\d+:80.*node-2 +→ 10.244.\d.\d+:80'}
    - stop kube-proxy@node-1
    - kubectl scale deployment web --replicas=0
    - sleep 5
    - {run: picture rules/web, out: '(?s)node-1 +→ 10.244.*node-2 .*REJECT'}
