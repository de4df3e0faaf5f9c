- id: stopped-manager
  full: true
  source: kubernetes/cloud-provider, controllers/service/controller.go
  world: cloud
  steps:
    - {run: kubectl -n kube-system get lease cloud-controller-manager, out: control-plane_}
    - kubectl create deployment web --image=traefik/whoami:v1.11.0
    - kubectl expose deployment web --port=80 --type=LoadBalancer
    - sleep 25
    - stop cloud-controller-manager
    - {run: map cluster, out: 'cloud-controller-manager  ✗'}
    - kubectl expose deployment web --name=second --port=80 --type=LoadBalancer
    - sleep 25
    - {run: kubectl get service second, out: <pending>}
    - {run: curl -s 203.0.113.10, out: 'Hostname: web-'}
    - kubectl delete service web --wait=false
    - {run: kubectl get service web -o yaml, out: load-balancer-cleanup}
    - start cloud-controller-manager
    - sleep 45
    - {run: kubectl get services, out: 'second .* 203\.0\.113\.11', lacks: web}
    - crash cloud-controller-manager
    - sleep 30
    - {run: inspect cloud-controller-manager, out: [leads as, 'default/second: external 203\.0\.113\.11, backends: node-1 node-2']}

- id: source-ranges-and-internal
  source: https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer
  world: gke
  steps:
    - kubectl create deployment web --image=traefik/whoami:v1.11.0
    - kubectl run box --image=busybox:1.36 -- sleep 3600
    - kubectl expose deployment web --port=80 --type=LoadBalancer
    - kubectl patch service web -p '{"spec":{"loadBalancerSourceRanges":["198.51.100.0/24"]}}'
    - sleep 25
    - {run: curl -sS -m 5 203.0.113.10, exit: 28}
    - kubectl patch service web -p '{"spec":{"loadBalancerSourceRanges":["198.51.100.0/24","10.128.0.0/24"]}}'
    - {run: curl -s 203.0.113.10, out: 'Hostname: web-'}
    - kubectl annotate service web networking.gke.io/load-balancer-type=Internal
    - kubectl patch service web -p '{"spec":{"loadBalancerSourceRanges":null}}'
    - sleep 25
    - {run: kubectl get service web, out: '10\.128\.15\.10'}
    - {run: kubectl exec box -- wget -qO- 10.128.15.10, out: 'Hostname: web-'}
    - {run: curl -sS -m 2 10.128.15.10, exit: 28}
    - {run: curl -s -m 2 203.0.113.10 || echo gone, out: gone}

- id: nodes
  source: https://kubernetes.io/docs/concepts/architecture/cloud-controller/
  world: gke
  files:
    node.yaml: |
      apiVersion: v1
      kind: Node
      metadata: {name: no-such-machine}
  steps:
    - run: kubectl describe node gke-demo-default-pool-7c1f9a3e-z4vn
      out: ['gce://[a-z-]+/europe-west1-c/gke-demo-default-pool-7c1f9a3e-z4vn', RouteCreated]
    - kubectl taint node gke-demo-default-pool-7c1f9a3e-z4vn node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule
    - {run: kubectl get nodes -o yaml, lacks: uninitialized}
    - kubectl create -f node.yaml
    - {run: kubectl get nodes, lacks: no-such-machine}
    - {run: stop cloud-controller-manager, err: provider, exit: 2}

- id: gke-ingress
  source: https://cloud.google.com/kubernetes-engine/docs/concepts/ingress
  world: gke
  steps:
    - kubectl create deployment web --image=traefik/whoami:v1.11.0
    - kubectl create ingress web --rule='shop.example/api*=web:80'
    - {run: kubectl describe ingress web, out: 'could not find service "default/web"'}
    - kubectl expose deployment web --port=80
    - kubectl create ingress other --class=nginx --rule='/*=web:80'
    - sleep 65
    - {run: kubectl get ingress, out: 'web .*203\.0\.113\.10', lacks: 'other .*203'}
    - {run: "curl -s -H 'Host: shop.example' 203.0.113.10/api/1", out: ['Hostname: web-', 'Via: 1.1 google']}
    - {run: "curl -s -H 'Host: shop.example' 203.0.113.10/apis", out: response 404}
    - kubectl scale deployment web --replicas=0
    - {run: "curl -si -H 'Host: shop.example' 203.0.113.10/api", out: ' 502 '}
    - kubectl delete ingress web
    - {run: curl -s -m 2 203.0.113.10 || echo gone, out: gone}
    - {run: "kubectl create ingress secure --rule='shop.example/*=web:80,tls=shop'", notes: spec.tls}

- id: load-balancer-class
  source: pkg/apis/core/validation/validation.go, validateLoadBalancerClassField
  world: gke
  steps:
    - kubectl create service loadbalancer web --tcp=80
    - run: kubectl patch service web -p '{"spec":{"loadBalancerClass":"example.com/other"}}'
      err: 'spec.loadBalancerClass: Invalid value: "example.com/other": may not change once set'
      exit: 1
