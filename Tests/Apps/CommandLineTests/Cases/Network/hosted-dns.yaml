- id: service-names-resolve-without-coredns
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  world: single
  steps:
  - kubectl create namespace retail
  - kubectl run shop -n retail --image=nginx:1.27 --port=80 --expose
  - kubectl run box --image=busybox:1.36 -- sleep 1000
  - {run: "kubectl run t -n retail --rm -i --restart=Never --image=busybox:1.36 -- wget -qO- shop", out: Welcome to nginx}
  - {run: kubectl exec box -- wget -qO- shop.retail, out: Welcome to nginx}
  - {run: kubectl exec box -- wget -qO- shop, exit: 1, err: bad address, lacks: no DNS}
  - {run: kubectl exec box -- nslookup kubernetes.default.svc.cluster.local, out: 'Address: 10\.96\.0\.1\n'}
  - {run: kubectl exec box -- nslookup example.com, out: 'Name:\s+example\.com'}
  - kubectl delete service shop -n retail
  - {run: kubectl exec box -- wget -qO- shop.retail, exit: 1, err: bad address}
