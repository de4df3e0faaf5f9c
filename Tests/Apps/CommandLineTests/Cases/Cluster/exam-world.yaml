# The world and the charts that public practice tasks assume.
- id: add-ons-work-together
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  world: exam
  files: &files
    closed.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed}
      spec: {podSelector: {}}
    gateway.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: reviews}
      spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: reviews, port: 8080}]}]}
  steps: &steps
  - {run: kubectl get all -o name, out: '\Aservice/kubernetes\n\Z'}
  - {run: why, out: No problem found}
  - {run: kubectl top pods -A, out: [storefront, reviews, inventory-0, headlines]}
  - {run: kubectl get storageclass, out: 'local-path \(default\)'}
  - run: "curl -s -H 'Host: bookshop.example' $(kubectl -n bookshop get ingress -o jsonpath={..ip})"
    out: Welcome to the bookshop
  - kubectl -n bookshop apply -f gateway.yaml; sleep 60
  - {run: "curl -s $(kubectl -n bookshop get gateway -o 'jsonpath={..addresses[0].value}')", out: It works}
  - {run: &request kubectl -n newsdesk exec deploy/headlines -c nginx -- curl -s -m 2 storefront.bookshop, out: Welcome}
  - kubectl -n bookshop apply -f closed.yaml
  - {run: *request, exit: 28}
- id: newest-release
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  world: exam
  kubernetes: "1.36"
  full: true
  files: *files
  steps: *steps
- id: web-charts
  source: https://github.com/bitnami/charts/blob/main/bitnami/nginx/values.yaml
  world: single
  steps:
  - &add {run: helm repo add bitnami https://charts.bitnami.com/bitnami, notes: real Bitnami charts.*stand-ins}
  - {run: helm search repo bitnami, out: ['bitnami/apache\s+11.3.5', 'bitnami/nginx\s+21.0.8\s+1.29.0', bitnami/redis]}
  - {run: helm show values bitnami/nginx, out: ['replicaCount: 1', 'type: LoadBalancer'], lacks: <}
  - helm install web bitnami/nginx --version 18.2.4 --set replicaCount=2,service.type=NodePort,service.nodePorts.http=30080,service.ports.http=81 --wait
  - {run: 'kubectl get deploy,svc web-nginx', out: [2/2, '81:30080']}
  - helm upgrade web bitnami/nginx --reuse-values --set image.tag=1.25.3-debian-11-r1,resources.limits.memory=64Mi --wait
  - {run: kubectl exec deploy/web-nginx -- curl -sI web-nginx:81, out: nginx/1.25.3}
  - {run: kubectl get deploy web-nginx -o yaml, out: ['memory: 64Mi', nginx-21.0.8]}
  - helm pull bitnami/apache --untar
  - {run: 'helm install my-apache ./apache --set metrics.enabled=true --wait', notes: Bitnami's metrics.enabled}
  - {run: kubectl exec deploy/web-nginx -- curl -s my-apache, out: It works}
  - {run: helm install db bitnami/mysql, exit: 1, notes: Bitnami's mysql}
  - {run: helm search repo wordpress, out: No results, notes: Bitnami's wordpress}
  - {run: helm pull bitnami/nginx --version 15.0.0, exit: 1, notes: Bitnami's nginx 15.0.0}
- id: redis-chart
  source: https://github.com/bitnami/charts/blob/main/bitnami/redis/values.yaml
  world: minikube
  steps:
  - *add
  - helm install a bitnami/redis --set architecture=standalone --wait
  - {run: kubectl get statefulset, out: a-redis-master, lacks: replicas}
  - {run: kubectl exec a-redis-master-0 -- redis-cli ping; true, out: NOAUTH}
  - {run: 'helm upgrade a bitnami/redis --set replica.replicaCount=2,replica.persistence.enabled=false --wait', notes: replicaof}
  - {run: 'kubectl get statefulset,pvc', out: ['a-redis-replicas\s+2/2', 'redis-data-a-redis-master-0\s+Bound'], lacks: data-a-redis-replicas}
  - run: kubectl exec a-redis-replicas-0 -- redis-cli -h a-redis-master -a $(kubectl get secret a-redis -o jsonpath={.data.redis-password} | base64 -d) ping
    out: PONG
  - {run: helm template bitnami/redis --set auth.password=1234, out: MTIzNA==}
  - {run: helm template bitnami/redis --set auth.enabled=false, lacks: [Secret, requirepass]}
  - {run: helm template bitnami/redis --set architecture=cluster, exit: 1, err: standalone or replication}
- id: charts-in-the-registry
  source: https://github.com/bitnami/charts/blob/main/bitnami/nginx/Chart.yaml
  files:
    app/Chart.yaml: |
      apiVersion: v2
      name: app
      version: 1.0.0
      dependencies: [{name: redis, version: 20.x.x, repository: "oci://registry-1.docker.io/bitnamicharts"}]
  steps:
  - {run: helm template oci://registry-1.docker.io/bitnamicharts/nginx, out: nginx-21.0.8, notes: stand-ins}
  - {run: helm show chart oci://registry-1.docker.io/bitnamicharts/nginx:17.1.0, out: 'appVersion: 1.26.0'}
  - {run: helm pull oci://registry-1.docker.io/bitnamicharts/nginx:17.1.0 --version 18.2.4, exit: 1, err: mismatch}
  - {run: helm pull oci://registry-1.docker.io/bitnamicharts/kafka, exit: 1, notes: Bitnami's kafka}
  - helm dependency update app
  - {run: helm template app --set redis.sentinel.enabled=true, out: redis-20.11.4, notes: redis.sentinel.enabled}
