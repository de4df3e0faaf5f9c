- id: layers-show-cache-hits-and-the-writable-layer
  source: https://docs.docker.com/build/cache/
  world: docker
  files:
    Dockerfile: |
      FROM alpine:3.20
      WORKDIR /app
      COPY app.txt .
  steps:
    - echo 1 > app.txt; docker build -q -t shop:1 . > /dev/null
    - echo 2 > app.txt; docker build -q -t shop:2 . > /dev/null
    - run: picture image/shop:2 image/shop:1
      out: 'shop:2 .*\n.*COPY app.txt \. +2B +built\n.*WORKDIR /app +0B +✓ cached +shared\n.*FROM alpine:3.20 .*shared'
    - docker run -d --name box -v data:/data --restart always shop:2 sleep 999
    - docker exec box sh -c 'echo hats > /orders.txt'
    - run: picture container/box layers mounts
      out: ['restart: always', 'volume data → /data', '\(writable\) +5B .*A /orders.txt\n.*COPY app.txt']
    - unplug server-1
    - stop dockerd@server-2
    - {run: picture hosts, out: ['server-1 +unplugged', 'server-2 +dockerd down']}
    - {run: picture image/nosuch, exit: 2, err: ['Nothing to draw for image/nosuch', 'release/blog']}

- id: etcd-agrees-with-etcdctl
  source: https://etcd.io/docs/v3.5/learning/data_model/
  world: single
  steps:
    - kubectl create configmap color
    - kubectl create configmap size
    - kubectl label configmap color shade=green
    - run: etcdctl get /registry/configmaps/default/color -w json | jq -c '.kvs[0] | [.create_revision, .mod_revision, .version]'
      out: '\[60,64,2\]'
      notes: protobuf
    - run: picture etcd/configmaps
      out: ['default/color\s+create_revision 60\s+mod_revision 64\s+version 2\n.*default/size', 'watch → kube-apiserver']
    - {run: picture etcd, out: default/color, lacks: [leases, events, kube-system]}
    - kubectl delete configmap size
    - {run: picture etcd//registry/configmaps/default/, out: default/color, lacks: [size, kube-system]}

- id: etcd-shows-members-and-lost-quorum
  full: true
  source: https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance
  world: ha
  steps:
    - {run: picture etcd plain, out: 'cp-1 +leader', lacks: [quorum, registry]}
    - stop etcd@cp-2
    - stop etcd@cp-3
    - {run: picture etcd plain, out: [no quorum, 'cp-3 +down'], lacks: leader}

- id: release-lists-revisions-and-masks-credentials
  source: https://helm.sh/docs/helm/helm_history/
  world: single
  steps:
    - helm repo add tutor https://charts.kubestep.example
    - helm install blog tutor/webapp --version 1.0.0 --set replicaCount=2 --set db.password=swordfish
    - helm upgrade blog tutor/webapp --version 1.1.0 --reuse-values --set replicaCount=3
    - run: picture release/blog
      out: 'revision 2 +deployed +webapp 1.1.0 +Upgrade complete +replicaCount=3\s+db.password=…\n.*revision 1 +superseded'
      lacks: swordfish

- id: request-follows-an-ingress-rule
  full: true
  source: https://kubernetes.github.io/ingress-nginx/how-it-works/
  world: cloud
  steps:
    - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml
    - kubectl create deployment tea --image=nginx
    - kubectl expose deployment tea --port=80
    - sleep 60
    - kubectl create ingress shops --class=nginx --rule='tea.example/*=tea:80'
    - on lan sh -c 'echo 203.0.113.10 tea.example >> /etc/hosts'
    - on lan curl -s http://tea.example/
    - run: picture request
      out: '(?s)curl tea.example HTTP 200\s+→ 1× :80 → load balancer.*Pod ingress-nginx.*Ingress shops.*tea.example/ → Service tea.*Pod tea-'
    - trace lan http://tea.example/
    - next 2
    - {run: picture request, out: '(?s)tea.example/ → load balancer.*» .*node-\d +from 192.168.56.1:', lacks: [Service, Pod]}
    - exit
    - kubectl delete service tea
    - {run: picture request/http://tea.example/, out: [HTTP 503, "Service tea +\\(doesn't exist\\)"]}
    - {run: picture request, out: HTTP 200}

- id: cause-is-on-the-thing-that-has-it
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  world: single
  steps:
    - kubectl create deployment web --image=nginx
    - {run: picture cause, exit: 2, err: Nothing to draw}
    - kubectl create service clusterip wbe --tcp=80
    - {run: picture cause/service/wbe, out: 'Service wbe .*selector app=wbe\n +Cause: '}
    - kubectl create deployment shop --image=nginx:nosuch
    - {run: picture cause/deploy/shop, out: '(?s)Deployment shop.*→ Pod shop-.*Cause: .*no tag nosuch'}
