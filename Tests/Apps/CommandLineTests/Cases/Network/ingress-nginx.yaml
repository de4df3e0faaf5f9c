- id: ingress-nginx-chart-serves-an-ingress
  source: kubernetes/ingress-nginx, docs/deploy/index.md and charts/ingress-nginx
  world: kubeadm
  steps:
  - run: >-
      helm upgrade --install ingress-nginx ingress-nginx --repo https://kubernetes.github.io/ingress-nginx -n edge --create-namespace --wait
      --set controller.service.type=NodePort,controller.service.nodePorts.http=30080,controller.ingressClassResource.default=true
    out: 'STATUS: deployed'
  - kubectl run web --image=nginx --port 80 --expose
  - kubectl create ingress web --rule 'web.test/*=web:80'
  - {run: 'ssh node-1 curl -s -H Host:web.test node-1:30080', out: Welcome to nginx}
  - {run: kubectl -n edge logs deploy/ingress-nginx-controller, out: 'Release: +v1\.15\.1'}

- id: ingress-nginx-chart-versions-and-values
  source: kubernetes/ingress-nginx, Chart.yaml at each helm-chart tag
  world: single
  files:
    shop/Chart.yaml: |
      apiVersion: v2
      name: shop
      version: 1.0.0
      dependencies:
      - {name: ingress-nginx, alias: edge, version: 4.11.x, repository: "https://kubernetes.github.io/ingress-nginx"}
  steps:
  - helm repo add in https://kubernetes.github.io/ingress-nginx/
  - {run: helm search repo in -l, out: ['4\.15\.1\s+1\.15\.1', '4\.8\.3\s+1\.9\.4', '4\.0\.1\s+1\.0\.0'], lacks: webapp}
  - run: helm template a in/ingress-nginx --version 4.1.3 --set controller.replicaCount=2,controller.nodeSelector.edge=a
    out: ['controller:v1\.2\.1$', 'name: a-ingress-nginx-controller$', 'kind: PodDisruptionBudget', 'edge: a']
  - {run: 'helm template a in/ingress-nginx --set controller.replicas=2,tcp.22=a/b:22', notes: "chart's controller.replicas, tcp.22"}
  - {run: helm template a in/ingress-nginx --version 3.36.0, exit: 1, notes: version 3.36.0.*before 4.0.1}
  - {run: helm repo add other https://kubernetes.github.io/dashboard, exit: 1, notes: kubernetes.github.io/dashboard}
  - helm dependency update shop
  - {run: helm template a ./shop --set edge.defaultBackend.enabled=true, out: 'controller:v1\.11\.8', notes: edge.defaultBackend.enabled}
  - run: kubectl create --dry-run=client -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/kind/deploy.yaml
    notes: bare-metal manifest
  - run: kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/nginx-0.30.0/deploy/static/mandatory.yaml
    exit: 1
    notes: controller-v1.15.1/deploy/static/provider/cloud/deploy.yaml$
  - run: kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/download/v0.4.1/components.yaml
    exit: 1
    notes: v0.8.1/components.yaml$
  - {run: 'kubectl run old --image=k8s.gcr.io/ingress-nginx/controller:v0.44.0', notes: the tag v1.15.1}

- id: ingress-nginx-installations-keep-their-classes
  full: true
  source: kubernetes/ingress-nginx, docs/user-guide/multiple-ingress.md
  world: kubeadm
  files:
    inner.yaml: |
      controller:
        kind: DaemonSet
        hostNetwork: true
        service: {enabled: false}
        admissionWebhooks: {enabled: false}
        ingressClassResource: {name: inner, controllerValue: example.com/inner}
  steps:
  - helm repo add in https://kubernetes.github.io/ingress-nginx
  - helm install inner in/ingress-nginx -f inner.yaml --wait
  - run: helm install outer in/ingress-nginx --set controller.service.nodePorts.http=30080,controller.config.use-proxy-protocol=true
    notes: use-proxy-protocol
  - kubectl run web --image=nginx --port 80 --expose
  - kubectl create ingress web --class inner --rule '/*=web:80'
  - sleep 20
  - {run: ssh node-1 curl -s node-1, out: Welcome to nginx}
  - {run: ssh node-1 curl -s node-1:30080, out: 404 Not Found}
  - {run: "kubectl create ingress again --class inner --rule '/*=web:80'", out: created}
