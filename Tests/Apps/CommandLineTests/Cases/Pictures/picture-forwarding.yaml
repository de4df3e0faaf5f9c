- id: rules-go-stale-without-kube-proxy
  full: true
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

- id: a-policy-lists-its-rules
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  world: single
  steps:
    - run: |-
        kubectl apply -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: api}
        spec:
          podSelector: {}
          ingress:
            - from:
                - {podSelector: {matchLabels: {app: web}}, namespaceSelector: {}}
                - podSelector: {matchLabels: {app: db}}
          egress:
            - ports: [{port: 53, protocol: UDP}]
        EOF
      notes: NetworkPolicy enforcement
    - run: picture netpol
      out: ['from Pod app=web \+ Namespace \* or Pod app=db', to anywhere on 53/UDP]
