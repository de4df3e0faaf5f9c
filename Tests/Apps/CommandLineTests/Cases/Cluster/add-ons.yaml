- id: metrics-server-down
  kubernetes: "1.32"
  full: true
  source: kube-aggregator's available controller; client-go discovery/aggregated_discovery.go; kubectl api-resources
  world: kubeadm
  steps:
  - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  - "kubectl -n kube-system patch deploy metrics-server --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/args/-\",\"value\":\"--kubelet-insecure-tls\"}]'"
  - sleep 60
  - {run: kubectl top nodes, out: node-1, exit: 0}
  - {run: kubectl api-resources, out: NodeMetrics, exit: 0}
  - kubectl delete clusterrolebinding system:metrics-server
  - sleep 20
  - {run: kubectl top nodes, exit: 1}
  - {run: kubectl -n kube-system logs deploy/metrics-server --tail=20, out: 403 Forbidden}
  - kubectl -n kube-system scale deploy metrics-server --replicas=0
  - sleep 5
  - {run: kubectl top nodes, err: Metrics API not available, exit: 1}
  - {run: kubectl get --raw /apis/metrics.k8s.io/v1beta1/nodes, err: ServiceUnavailable, exit: 1}
  - run: kubectl api-resources
    out: ^pods
    err: 'error: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale'
    exit: 1
  - kubectl delete apiservice v1beta1.metrics.k8s.io
  - {run: kubectl get --raw /apis/metrics.k8s.io/v1beta1, err: NotFound, exit: 1}
  - {run: kubectl api-resources, lacks: metrics, exit: 0}

- id: api-service-without-an-api-server
  kubernetes: "1.32"
  source: kube-aggregator's available controller
  files:
    api.yaml: |
      apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1.shop.example.com}
      spec:
        group: shop.example.com
        version: v1
        service: {namespace: default, name: shop}
        insecureSkipTLSVerify: true
        groupPriorityMinimum: 100
        versionPriority: 100
  steps:
  - kubectl apply -f api.yaml
  - {run: kubectl get apiservice v1.shop.example.com, out: 'False \(ServiceNotFound\)'}
  - {run: kubectl api-resources -o name, err: 'shop.example.com/v1: stale', exit: 1}
  - kubectl run shop --image=nginx
  - kubectl expose pod shop --port=443 --target-port=80
  - sleep 15
  - {run: kubectl get apiservice v1.shop.example.com, out: 'False \(FailedDiscoveryCheck\)'}

- id: add-ons-without-permissions
  full: true
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
  world: canal
  steps:
  - kubectl create clusterrole spare --verb=get --resource=pods
  - kubectl delete clusterrole spare
  - {run: kubectl delete clusterrolebinding system:coredns, notes: CoreDNS}
  - {run: kubectl delete clusterrole calico-node, notes: Calico}
  - {run: kubectl delete crd ippools.crd.projectcalico.org, notes: Calico}

- id: ingress-webhook-without-controller
  source: https://kubernetes.github.io/ingress-nginx/deploy/
  steps:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.1/deploy/static/provider/baremetal/deploy.yaml
  - sleep 45
  - kubectl create ingress one --class=nginx --rule=one.example.com/*=web:80
  - kubectl delete namespace ingress-nginx
  - {run: kubectl create ingress two --rule=two.example.com/*=web:80, notes: failed calling webhook}
