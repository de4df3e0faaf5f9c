- id: ingress-without-a-class-on-minikube
  full: true
  world: minikube
  source: minikube deploy/addons/ingress/ingress-deploy.yaml.tmpl; GetIngressClass in ingress-nginx
  steps:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80
    - kubectl create ingress early --rule='early.example/*=web:80'
    - kubectl create ingress other --rule='other.example/*=web:80' --annotation=kubernetes.io/ingress.class=other
    - minikube addons enable ingress
    - {run: "curl -s -H 'Host: early.example' $(minikube ip)", out: Welcome to nginx}
    - {run: "curl -s -H 'Host: other.example' $(minikube ip)", out: '404'}

- id: node-pools
  world: gke
  source: https://cloud.google.com/kubernetes-engine/docs/how-to/node-pools
  steps:
    - {run: gcloud container node-pools create big, err: 'property \[cluster\]', exit: 1}
    - {run: gcloud container node-pools create big --cluster demo --num-nodes 0, notes: --num-nodes 0, exit: 1}
    - {run: gcloud container node-pools create big --cluster demo --num-nodes 1 -m e2-standard-4, out: '^big +e2-standard-4'}
    - {run: gcloud container node-pools create big --cluster demo, err: Already exists, exit: 1}
    - {run: "kubectl get nodes -l cloud.google.com/gke-nodepool=big -o jsonpath='{..capacity.cpu}'", out: '\A4 4\Z'}
    - {run: gcloud container clusters resize demo --num-nodes 2 -q, err: 'node pools:\ndefault-pool\nbig', exit: 1}
    - gcloud container node-pools delete default-pool --cluster demo -q
    - {run: gcloud container node-pools list --cluster demo, out: ^big, lacks: default-pool}
    - {run: kubectl get nodes, out: gke-demo-big-.* Ready, lacks: default-pool}
    - {run: gcloud container node-pools delete big --cluster demo -q, notes: without a node pool, exit: 1}

- id: systemctl-verbs
  world: single
  source: systemctl(1), systemd-sysctl.service(8)
  steps:
    - ssh node-1
    - systemctl disable --now kubelet
    - {run: systemctl try-restart kubelet; systemctl is-active kubelet, out: ^inactive$, exit: 3}
    - systemctl unmask kubelet && systemctl reenable kubelet && systemctl reload-or-restart kubelet
    - {run: systemctl is-enabled kubelet; systemctl is-active kubelet, out: '\Aenabled\nactive\n\Z'}
    - echo net.ipv4.ip_forward=0 > /etc/sysctl.d/off.conf
    - {run: systemctl restart systemd-sysctl; sysctl -n net.ipv4.ip_forward, out: '\A0\n\Z'}

- id: join-by-host-name
  full: true
  world: kubeadm
  source: kubeadm join reference (token-based discovery with CA pinning); GetAPIServerAltNames in cmd/kubeadm/app/util/pkiutil/pki_helpers.go
  steps:
    - ssh node-1 kubeadm reset -f
    - kubectl delete node node-1
    - ssh control-plane openssl x509 -pubkey -in /etc/kubernetes/pki/ca.crt | openssl rsa -pubin -outform der > key.der
    - hash=$(openssl dgst -sha256 -hex < key.der | sed 's/^.* //')
    - echo "$hash  key.der" | sha256sum -c
    - run: ssh node-1 kubeadm join control-plane:6443 --token $(ssh control-plane kubeadm token create) --discovery-token-ca-cert-hash sha256:$hash
      out: This node has joined

- id: piped-build-context
  world: single
  source: https://docs.docker.com/build/concepts/context/#local-tarballs
  steps:
    - mkdir -p app/site; echo hello > app/site/page
    - printf 'FROM alpine\nCOPY site /srv\nCMD cat /srv/page\n' > app/Dockerfile
    - {run: docker run --rm $(tar -C app -c . | docker build -q -), out: ^hello$}
    - mv app/Dockerfile app/site/Other; tar -C app -czf app.tgz site
    - {run: docker build - < app.tgz, err: 'open Dockerfile: no such file', exit: 1}
    - {run: docker run --rm $(docker build -q -f site/Other - < app.tgz), out: ^hello$}

- id: port-test-in-bash
  world: single
  source: bash(1), REDIRECTION
  steps:
    - kubectl run web --image=nginx
    - {run: "kubectl exec web -- bash -c '</dev/tcp/localhost/80 && echo >/dev/tcp/127.0.0.1/80 && echo open'", out: '\Aopen\n\Z', notes: /dev/tcp}
    - {run: "kubectl exec web -- bash -c '</dev/tcp/localhost/81 || echo closed'", out: '\Aclosed\n\Z', err: '^bash: connect: Connection refused$'}

- id: tail-follows-only-what-it-can-open
  world: single
  source: tail_main in BusyBox, coreutils/tail.c
  steps:
    - docker pull -q busybox
    - {run: docker run --rm busybox tail -f /missing, err: '^tail: no files$', exit: 1}
    - docker run -d --name patient busybox tail -F /late
    - docker exec patient sh -c 'echo here > /late'
    - {run: docker logs patient, out: ^here$}

- id: piped-copies-and-secrets
  world: single
  source: docker container cp reference (SRC_PATH ends with /.); kubectl create secret generic reference
  steps:
    - docker run --name old alpine sh -c 'mkdir /site; touch /site/page'
    - {run: "docker cp old:/site/. - | tar t", out: '\A\./\n\./page\n\Z'}
    - {run: "docker cp old:/site - | tar t", out: '\Asite/\nsite/page\n\Z'}
    - {run: printf abc | kubectl create secret generic s --from-file=key=/dev/stdin -o yaml, out: 'key: YWJj$'}
    - {run: echo A=b | kubectl create configmap c --from-env-file=/dev/stdin -o yaml, out: 'A: b$'}

- id: kustomize-image-named-with-its-tag
  world: single
  source: IsImageMatched in kustomize, api/internal/image/image.go
  steps:
    - mkdir app; kubectl create deployment web --image=nginx:1.26 --dry-run=client -o yaml > app/web.yaml
    - |
      printf 'resources: [web.yaml]\nimages: [{name: "nginx:1.26", newTag: "1.27"}, {name: "nginx:1.25", newTag: old}]\n' > app/kustomization.yaml
    - {run: kubectl kustomize app, out: 'image: nginx:1.27$'}

- id: tail-waits-for-a-folder
  source: BusyBox's tail -F retries opening the file, so it finds one whose folder is created later.
  steps:
    - docker run -d --name logs busybox tail -n+1 -F /tmp/a/b/log
    - docker exec logs sh -c 'mkdir /tmp/a; sleep 2; mkdir /tmp/a/b; echo one > /tmp/a/b/log; sleep 2'
    - {run: docker logs logs, out: ^one$}
