- id: downloads-use-the-ordinary-clients
  source: https://curl.se/docs/manpage.html and https://www.gnu.org/software/wget/manual/html_node/Exit-Status.html
  steps:
  - {run: "curl -s -o /dev/null -w '%{http_code} %{remote_port}' https://example.com", out: ^200 443$}
  - {run: curl -sI http://example.com/, out: ^HTTP/1.1 200, lacks: Example Domain}
  - {run: curl -sv https://www.example.com/, out: Example Domain, err: SSL certificate verify ok}
  - {run: curl -s example.com, out: Example Domain}
  - {run: "curl -sf -w '%{http_code}' https://example.com/none", exit: 22, out: ^404$}
  - {run: curl -s -o /tmp http://example.com, exit: 23}
  - {run: wget -q https://example.com/none, exit: 8}
  - {run: wget -q http://nobody.invalid/, exit: 4}
  - {run: curl -sLO https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml, exit: 0}
  - {run: grep -c DaemonSet kube-flannel.yml, exit: 0}
  - {run: curl -sLO https://dl.k8s.io/release/stable.txt, exit: 1, notes: dl.k8s.io/release}
  - {run: ls stable.txt, err: No such file, exit: 2}

- id: egress-policy-applies-to-every-client
  full: true
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  world: canal
  files:
    dns-only.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: dns-only}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
        - ports: [{port: 53, protocol: UDP}]
  steps:
  - kubectl run box --image=alpine -- sleep 3600
  - {run: kubectl exec box -- apk add curl, exit: 0}
  - {run: kubectl exec box -- curl -s https://example.com, out: Example Domain}
  - kubectl apply -f dns-only.yaml
  - {run: "kubectl exec box -- curl -sS -m 2 -w '%{http_code}' https://example.com", exit: 28, out: '000', err: Connection timed out}
  - {run: kubectl exec box -- apk add jq, exit: 1, err: could not connect}
  - kubectl patch networkpolicy dns-only --type=json -p '[{"op":"remove","path":"/spec/egress"}]'
  - {run: kubectl exec box -- curl -sS -m 2 example.com, exit: 28, err: Resolving timed out after 200}

- id: machines-use-their-own-names-and-rules
  full: true
  source: https://man7.org/linux/man-pages/man5/hosts.5.html and iptables-extensions(8)
  world: kubeadm
  steps:
  - echo '127.0.0.1 k8s.io github.com' | sudo tee -a /etc/hosts
  - {run: kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml, exit: 1, err: '127.0.0.1:443: connect: connection refused'}
  - {run: git clone https://github.com/docker/getting-started-app.git, exit: 128, err: Failed to connect to github.com port 443}
  - {run: ssh node-1 apt-get update, out: Fetched}
  - ssh node-1 "echo 'nameserver 127.0.0.9' > /etc/resolv.conf"
  - {run: ssh node-1 apt-get update, exit: 0, out: Temporary failure resolving, err: Temporary failure resolving}
  - {run: ssh node-1 wget http://example.com, exit: 4, err: unable to resolve host address}
  - {run: ssh node-2 wget -qO- http://example.com, out: Example Domain}

- id: containers-without-a-route
  source: https://docs.docker.com/engine/network/drivers/none/
  files:
    app/Dockerfile: |
      FROM python:3.12-slim
      RUN pip install flask
  steps:
  - {run: docker run --rm --network none alpine wget -qO- example.com, exit: 1, err: bad address}
  - docker network create --internal closed
  - {run: docker run --rm --network closed alpine apk update, exit: 2, err: temporary error}
  - {run: docker run --rm --network closed node:22 npm install -g express, exit: 1, err: EAI_AGAIN}
  - {run: docker build --network none app, exit: 1, err: No matching distribution found for flask}
  - {run: docker build app, exit: 0}
  - {run: docker run --rm --dns 114.114.114.114 alpine apk add curl, exit: 0}
  - {run: docker run --rm --network host alpine wget -qO- https://example.com, out: Example Domain}

- id: pods-reach-the-internet-in-a-world-without-cluster-dns
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-initialization/
  steps:
  - kubectl run box --image=alpine -- sleep 3600
  - {run: kubectl exec box -- wget -qO- -T 2 http://info.cern.ch, exit: 0}
  - {run: kubectl exec box -- apk add curl, exit: 0}
  - {run: kubectl exec box -- curl -s -m 2 https://example.com, out: Example Domain}

- id: labs-reach-the-internet
  source: Downloads worked in these worlds in release 0.5.0
  world: netlab-vxlan
  steps:
  - {run: curl -s https://example.com, out: Example Domain}
  - {run: git clone https://github.com/docker/getting-started-app.git, exit: 0}
  - {run: docker run --rm alpine apk add curl, exit: 0}

- id: any-top-level-domain-gets-the-note
  full: true
  source: https://www.iana.org/domains/root/db
  world: kubeadm
  steps:
  - {run: curl -s https://www.gov.ie, exit: 6, notes: www.gov.ie}
  - {run: nslookup louvre.museum, notes: louvre.museum, exit: 1}
  - {run: kubectl apply -f https://get.example.no/a.yaml, exit: 1, notes: example.no}
  - {run: curl -s web.default, exit: 6}
  - kubectl create namespace shop
  - {run: curl -s web.shop, exit: 6}

- id: docker-hosts-have-their-network-from-the-start
  source: https://docs.docker.com/engine/network/drivers/bridge/ and hostname(1)
  world: docker
  steps:
  - {run: ip route, out: 172.17.0.0/16 dev docker0}
  - {run: sudo iptables -t nat -S, out: MASQUERADE}
  - {run: ssh server-2 hostname -I, out: '^192\.168\.56\.\d+ 172\.17\.0\.1 $'}
  - {run: ssh server-1 'docker swarm init --advertise-addr $(hostname -i)', exit: 0}
  - ssh server-1 docker network create -d overlay --attachable back
  - ssh server-1 docker service create -q --name web --network back --replicas 2 nginx
  - {run: ssh server-1 docker run --rm --network back alpine nslookup tasks.web, out: 'Address: 10\.0\.'}
  - {run: ssh server-1 docker run --rm --network back alpine ping -c 1 web, notes: virtual IP}

- id: docker-proxy-connects-from-the-gateway
  source: https://github.com/nginx/docker-nginx/issues/18
  steps:
  - docker network create --subnet 10.8.0.0/24 own
  - docker run -d --name web --network own -p 8081:80 nginx
  - curl -s 127.0.0.1:8081
  - {run: docker logs --tail 1 web, out: '^10\.8\.0\.1 '}
  - docker run -d --name direct --network host nginx
  - curl -s 127.0.0.1
  - {run: docker logs --tail 1 direct, out: '^127\.0\.0\.1 '}
