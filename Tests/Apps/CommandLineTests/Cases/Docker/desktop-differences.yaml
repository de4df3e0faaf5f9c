- id: a-node-port-on-localhost
  source: Docker Desktop's documentation of Kubernetes.
  steps:
  - kubectl create service nodeport web --tcp=80 --node-port=30080
  - {run: curl -s localhost:30081, exit: 7}
  - {run: curl -s localhost:30080, exit: 7, notes: [NodePort on localhost.*port-forward]}
- id: traefik
  source: The K3s documentation of its networking services.
  files: {m.yaml: "apiVersion: traefik.io/v1alpha1\nkind: Middleware\nmetadata: {name: a}"}
  steps:
  - {run: kubectl apply -f m.yaml, exit: 1, notes: [Traefik.*addons enable ingress]}
- id: a-policy-that-nothing-enforces
  source: The prerequisites in the Kubernetes documentation of network policies.
  files: &policy
    p.yaml: "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec: {podSelector: {}}"
  steps:
  - {run: kubectl apply -f p.yaml, out: created, notes: [world exam]}
- id: an-enforced-policy-gets-no-note
  source: The same.
  world: canal
  files: *policy
  steps:
  - {run: kubectl apply -f p.yaml, out: created}
- id: a-dump
  source: The Kubernetes API conventions on spec and status.
  steps:
  - kubectl create deployment web --image=nginx:1.27
  - kubectl get deployment -o yaml | kubectl apply -f -
  - {run: kubectl get all -l app=web -o yaml | kubectl apply -f -, notes: [dump.*status]}
- id: etcd-values
  source: The default of kube-apiserver's --storage-media-type.
  world: kubeadm
  steps:
  - ssh control-plane
  - cd /etc/kubernetes/pki/etcd; e='etcdctl --cacert=ca.crt --key=server.key --cert=server.crt'
  - $e get /registry/namespaces/default --keys-only
  - {run: $e get /registry/namespaces/default, notes: [protobuf]}
- id: an-upstream-with-a-new-address
  source: nginx's documentation of proxy_pass and resolver.
  files: {a.conf: 'server { listen 80; location / { proxy_pass http://api; } }'}
  steps:
  - docker network create shop; docker run -d --network shop --name api traefik/whoami
  - docker run -d --network shop -p 8001:80 -v $PWD/a.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: curl -s localhost:8001, out: Hostname}
  - docker rm -f api; docker run -d --network shop alpine sleep 900; docker run -d --network shop --name api traefik/whoami
  - {run: curl -s localhost:8001, notes: [old address of an nginx upstream]}
