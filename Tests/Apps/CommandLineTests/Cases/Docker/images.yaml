- id: placeholder-in-a-pod
  full: true
  source: docs/reference/simulation.md; the pull error is containerd's (core/remotes/docker/resolver.go)
  world: kubeadm
  files:
    app.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: cart}
      spec:
        initContainers: [{name: migrate, image: "ghcr.io/acme/cart:2.1", command: [/app/migrate]}]
        containers:
        - name: main
          image: ghcr.io/acme/cart:2.1
          command: [sh, -c, exec /app/server]
          ports: [{containerPort: 7070}]
          readinessProbe: {httpGet: {path: /ready, port: 9000}}
          livenessProbe: {exec: {command: [/bin/health-probe]}, periodSeconds: 2}
  steps:
  - {run: kubectl apply -f app.yaml, notes: 'may well exist.*placeholder ghcr.io/acme/cart:2.1$'}
  - sleep 100
  - {run: kubectl get pod cart, out: 'Init:(ImagePullBackOff|ErrImagePull)'}
  - {run: why pod/cart, out: 'Not simulated: the image ghcr.io/acme/cart:2.1'}
  - {run: placeholder ghcr.io/acme/cart:2.1, exit: 0}
  - {run: kubectl get pod cart, out: '1/1\s+Running\s+0'}
  - {run: kubectl logs cart -c main, out: [placeholder for ghcr.io/acme/cart:2.1, port 7070]}
  - {run: kubectl exec cart -c main -- curl -s localhost:7070/any, out: placeholder}
  - {run: kubectl exec cart -c main -- cartctl list, exit: 127, notes: cartctl}
  - {run: why pod/cart, out: runs as a placeholder, lacks: Not simulated}
- id: placeholder-leaves-ports-to-others
  source: docs/reference/simulation.md
  world: kubeadm
  files:
    pods.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: cart, labels: {app: cart}}
      spec:
        containers:
        - {name: main, image: acme/cart, readinessProbe: {grpc: {port: 7070}}}
        - {name: proxy, image: nginx}
        - {name: idle, image: busybox, command: [sleep, "999"], ports: [{containerPort: 9100}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: agent}
      spec: {nodeName: node-1, hostNetwork: true, containers: [{name: main, image: acme/cart}]}
  steps:
  - placeholder acme/cart
  - kubectl apply -f pods.yaml
  - kubectl expose pod cart --port 3000,80,9100 --cluster-ip 10.96.8.8
  - {run: ssh node-1 curl -s 10.96.8.8:3000, out: placeholder for acme/cart}
  - {run: ssh node-1 curl -s 10.96.8.8, out: Welcome to nginx}
  - {run: ssh node-1 curl -s 10.96.8.8:9100, exit: 7}
  - {run: ssh node-1 curl -s localhost:8080, out: placeholder}
  - {run: ssh node-1 curl -s localhost:3000, exit: 7}
- id: placeholder-is-undone
  full: true
  source: docs/reference/simulation.md
  world: kubeadm
  steps:
  - {run: kubectl create deployment kubia --image=luksa/kubia:v1, notes: luksa/kubia:v1}
  - {run: why deployment/kubia, out: placeholder luksa/kubia:v1}
  - placeholder --all --port 3000
  - undo
  - {run: kubectl get pods, out: 0/1}
  - {run: placeholder nginx, exit: 1, err: already}
  - {run: placeholder a/b --port 0, err: '--port takes', exit: 2}
  - {run: placeholder Bad, exit: 1}
- id: placeholder-in-docker
  source: docs/reference/simulation.md; the pull error is moby's (distribution/errors.go)
  files:
    Dockerfile: |
      FROM gradle:8
      RUN gradle build
  steps:
  - {run: docker run -d -p 8081:8081 mongo-express, err: pull access denied, exit: 125, notes: mongo-express}
  - placeholder mongo-express gradle:8
  - {run: docker run -d --name ui -p 8081:8081 mongo-express --flag, exit: 0}
  - {run: curl -s localhost:8081, out: placeholder for mongo-express}
  - docker run -d --network container:ui nginx
  - {run: docker exec ui curl -s localhost:5000, out: placeholder for mongo-express}
  - {run: docker exec ui curl -s localhost, out: Welcome to nginx}
  - {run: docker exec ui ss -ltn, out: ':80 ', lacks: 'LISTEN +\d+ +\d+ +\S+:[0*] '}
  - {run: curl -s localhost:5000, exit: 7}
  - {run: docker build ., exit: 1, notes: program gradle}
- id: typos-get-no-note
  source: https://hub.docker.com/search?badges=official
  steps:
  - {run: docker pull ngnix, err: pull access denied, exit: 1}
  - {run: docker pull myapp, err: pull access denied, exit: 1}
  - {run: docker pull traefik/whoamii, err: pull access denied, exit: 1}
  - {run: 'docker pull nginx:1.999', err: manifest unknown, exit: 1}
  - {run: 'docker pull nginx:1.91', err: manifest unknown, exit: 1}
  - {run: 'docker pull nginx:doesnotexist', err: manifest unknown, exit: 1}
  - {run: 'docker pull nginx:alpne', err: manifest unknown, exit: 1}
  - {run: 'docker pull gcr.io/google-samples/kubernetes-bootcamp:v10', exit: 1}
  - {run: 'docker pull ubuntu:25.04', exit: 1, notes: 'ubuntu:25.04'}
  - {run: 'docker pull openjdk:17.0.2-jdk', exit: 1, notes: 'openjdk:17.0.2-jdk'}
  - {run: 'docker pull -q python:3.11.4-slim && docker pull -q postgres:16-bookworm && docker pull -q maven:3.9-eclipse-temurin-21', exit: 0}
  - {run: 'docker run --rm node:18.16.1-alpine3.18 node -v', out: ^v18.16.1$}
- id: mirrors
  source: https://github.com/DaoCloud/public-image-mirror (README)
  steps:
  - {run: 'docker pull -q registry.aliyuncs.com/google_containers/pause:3.9', exit: 0}
  - {run: 'docker pull -q registry.cn-hangzhou.aliyuncs.com/google_containers/coredns:v1.11.3', exit: 0}
  - {run: 'docker pull -q m.daocloud.io/docker.io/library/redis:7', exit: 0}
  - {run: 'docker pull -q abcd1234.mirror.aliyuncs.com/library/alpine', exit: 0}
  - 'docker run -d -p 8080:80 docker.m.daocloud.io/nginx:1.27-alpine'
  - {run: curl -s localhost:8080, out: Welcome to nginx}
  - {run: docker pull docker.m.daocloud.io/ngnix, exit: 1}
- id: programs-of-real-images
  source: https://github.com/docker-library/golang and docker-library/mongo (Dockerfiles)
  steps:
  - {run: 'docker run --rm golang:1.23 go version', exit: 127, notes: program go\.}
  - {run: 'docker run --rm maven sh -c "mvn package"', exit: 127, notes: program mvn}
  - {run: 'docker run -d --name db mongo:7', notes: server in mongo}
  - {run: docker exec db mongosh, exit: 127, notes: mongosh}
  - {run: 'docker run --rm alpine go version', err: executable file not found, exit: 127}
  - {run: 'docker run --name j1 eclipse-temurin:21 java -jar app.jar', notes: program java, exit: 127}
  - {run: why j1, out: 'Not simulated: the program java'}
  - {run: docker run -d prom/prometheus --config.file=/etc/p.yml, exit: 0, notes: server in prom/prometheus}
  - {run: 'docker run nginx sh -c "echo a | envsubst"', exit: 127, notes: envsubst}
- id: php-variants
  source: https://github.com/docker-library/php (apache/Dockerfile)
  files:
    site/index.php: <?php echo "hello"; ?>
    site/info.php: <?php phpinfo(); ?>
  steps:
  - docker run -d -p 8080:80 -v ./site:/var/www/html php:8.3-apache
  - {run: curl -s localhost:8080, out: hello}
  - {run: curl -s localhost:8080/info.php, notes: info.php}
- id: loopback-in-docker
  source: https://docs.docker.com/engine/network/port-publishing/
  steps:
  - docker network create shop
  - docker run -d --name web --network shop -p 8000:8000 python:3.12 python -m http.server --bind 127.0.0.1
  - {run: curl -sS localhost:8000, err: 'curl: \((52|56)\)', exit: 52}
  - {run: docker exec web curl -s localhost:8000, out: Directory listing}
  - {run: docker run --rm --network shop curlimages/curl -sS web:8000, exit: 7}
  - {run: why web, out: 'listens on 127.0.0.1:8000'}
  - docker run -d --name cache --network shop redis:7 --bind 127.0.0.1
  - {run: docker run --rm --network shop redis:7 redis-cli -h cache ping, err: Connection refused, exit: 1}
  - {run: docker exec cache redis-cli ping, out: PONG}
- id: loopback-in-a-pod
  full: true
  source: kubernetes/kubernetes, pkg/kubelet/prober/prober.go
  world: kubeadm
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
        - name: main
          image: node:22
          args: [node, -e, "require('http').createServer((q, r) => r.end('up')).listen(3000, 'localhost')"]
          readinessProbe: {tcpSocket: {port: 3000}}
  steps:
  - kubectl apply -f pod.yaml
  - {run: kubectl get pod web, out: '0/1\s+Running'}
  - {run: kubectl exec web -- curl -s 127.0.0.1:3000, out: up}
  - {run: why pod/web, out: 'listens on 127.0.0.1:3000'}
- id: entrypoint-scripts
  source: execve(2); opencontainers/runc, libcontainer/standard_init_linux.go
  files:
    crlf-entrypoint.sh: "#!/bin/sh\r\nexec \"$@\"\r\n"
    bash.sh: "#!/bin/bash\necho started\n"
    plain.sh: "echo started\n"
    docker-entrypoint.sh: "#!/bin/sh\necho own script\nexec \"$@\"\n"
    Dockerfile: |
      FROM alpine:3.20
      COPY *.sh /
      RUN chmod +x /*.sh && cp /bash.sh /closed.sh && chmod 644 /closed.sh
      ENTRYPOINT ["/crlf-entrypoint.sh"]
      CMD ["echo", "started"]
  steps:
  - docker build -q -t demo .
  - {run: docker run --name a1 demo, err: '^exec /crlf-entrypoint.sh: no such file or directory$', exit: 255}
  - {run: why a1, out: CRLF}
  - {run: docker run --name b1 --entrypoint /bash.sh demo, err: no such file or directory, exit: 255}
  - {run: why b1, out: has no bash}
  - {run: docker run --name c1 --entrypoint /plain.sh demo, err: exec format error, exit: 255}
  - {run: why c1, out: 'does not start with #!'}
  - {run: docker run --name d1 --entrypoint /closed.sh demo, err: permission denied, exit: 126}
  - {run: why d1, out: execute bit}
  - {run: docker run --entrypoint /docker-entrypoint.sh demo echo next, out: "own script\nnext"}
  - {run: docker run --entrypoint sh demo -c 'apk add bash && /bash.sh', out: started}
- id: scripts-in-pods
  full: true
  source: execve(2); opencontainers/runc, libcontainer/standard_init_linux.go
  world: kubeadm
  files:
    pods.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: scripts}
      data: {run.sh: "#!/bin/bash\necho started\n"}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: bash}
      spec:
        containers: [{name: main, image: alpine, command: [/s/run.sh], volumeMounts: [{name: s, mountPath: /s}]}]
        volumes: [{name: s, configMap: {name: scripts, defaultMode: 0755}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: closed}
      spec:
        containers: [{name: main, image: debian, command: [/s/run.sh], volumeMounts: [{name: s, mountPath: /s}]}]
        volumes: [{name: s, configMap: {name: scripts}}]
  steps:
  - kubectl apply -f pods.yaml
  - {run: kubectl logs bash, out: '^exec /s/run.sh: no such file or directory$'}
  - {run: why pod/bash, out: has no bash}
  - {run: kubectl describe pod closed, out: 'exec: "/s/run.sh": permission denied'}
  - {run: why pod/closed, out: execute bit}
- id: postgres-passwords
  source: https://github.com/docker-library/postgres (docker-entrypoint.sh)
  files:
    init/1.sql: CREATE TABLE fruit (name text); INSERT INTO fruit VALUES ('pear');
  steps:
  - {run: 'docker run --name none postgres:16', err: superuser password is not specified, exit: 1}
  - {run: why none, out: POSTGRES_PASSWORD}
  - docker network create shop
  - docker run -d --name old -e POSTGRES_PASSWORD=first -v data:/var/lib/postgresql/data -v ./init:/docker-entrypoint-initdb.d postgres:16
  - docker rm -f old
  - docker run -d --name db --network shop -e POSTGRES_PASSWORD=second -v data:/var/lib/postgresql/data postgres:16
  - {run: 'docker run --network shop -e PGPASSWORD=second postgres:16 psql -h db -U postgres -c "select 1"', err: password authentication failed, exit: 2}
  - {run: 'docker run --network shop -e PGPASSWORD=first postgres:16 psql -h db -U postgres -c "select * from fruit"', out: pear}
  - {run: why db, out: new POSTGRES_PASSWORD is ignored}
  - {run: 'docker exec db psql -U postgres -c "select name from fruit group by name"', notes: GROUP, exit: 1}
  - {run: 'docker exec db psql -U postgres -c "selec 1"', err: syntax error, exit: 1}
  - {run: 'docker run -e POSTGRES_PASSWORD=first -v data:/var/lib/postgresql/data postgres:17', err: files are incompatible, exit: 1}
- id: mysql-passwords
  source: https://github.com/docker-library/mysql (docker-entrypoint.sh)
  steps:
  - {run: 'docker run --name none mysql:8', err: password option is not specified, exit: 1}
  - {run: why none, out: MYSQL_ROOT_PASSWORD}
  - docker run -d --name old -e MYSQL_ROOT_PASSWORD=first -v data:/var/lib/mysql mysql:8
  - docker rm -f old
  - {run: 'docker run -d --name db -e MYSQL_ROOT_PASSWORD=second -v data:/var/lib/mysql mysql:8 --max-connections=5', notes: max-connections}
  - {run: 'docker exec db mysql -psecond -e "select 1"', err: Access denied, exit: 1}
  - {run: why db, out: new MYSQL_ROOT_PASSWORD is ignored}
- id: flask-counts-in-redis
  source: https://docs.docker.com/compose/gettingstarted/
  files:
    app.py: |
      from flask import Flask
      from redis import Redis
      app = Flask(__name__)
      store = Redis(host="cache", password="secret")
      @app.route("/")
      def count():
          return "visit {}".format(store.incr("visits"))
      app.run("0.0.0.0", 5000)
    Dockerfile: |
      FROM python:3.12-alpine
      RUN pip install flask redis
      COPY app.py /
      CMD ["python", "app.py"]
  steps:
  - docker build -q -t counter . && docker network create shop
  - docker run -d --name cache --network shop redis:7 --requirepass secret
  - docker run -d --network shop -p 5000:5000 counter
  - {run: curl -sS localhost:5000, out: visit 1}
  - {run: curl -sS localhost:5000, out: visit 2}
- id: language-limits
  source: https://docs.python.org/3/library/functions.html
  steps:
  - {run: 'docker run python:3.12 python -c "print(divmod(7, 2))"', exit: 1, notes: divmod}
  - {run: 'docker run python:3.12 python -c "print(nothing)"', err: NameError, exit: 1}
  - {run: 'docker run python:3.12 python -m zipapp /env', notes: zipapp, exit: 1}
- id: first-process-ignores-sigterm
  source: pid_namespaces(7)
  steps:
  - docker run -d --name bare python:3.12 python -m http.server
  - docker run -d --name tini --init python:3.12 python -m http.server
  - docker stop bare tini
  - {run: "docker inspect -f '{{.State.ExitCode}}' bare tini", out: "137\n143"}
- id: distribution-releases
  source: os-release(5)
  steps:
  - {run: 'docker run --rm ubuntu:22.04 cat /etc/os-release', out: [VERSION_ID="22.04", jammy]}
  - {run: 'docker run --rm debian:bullseye-slim cat /etc/os-release', out: VERSION_ID="11"}
  - {run: 'docker run --rm alpine:3.18 cat /etc/alpine-release', out: ^3\.18\.}
- id: pushed-image-keeps-its-base
  full: true
  source: execve(2)
  world: kubeadm
  files:
    start.sh: "#!/bin/bash\necho started\n"
    Dockerfile: |
      FROM python:3.12-alpine
      COPY start.sh /
      RUN chmod +x /start.sh
      CMD ["/start.sh"]
  steps:
  - docker build -q -t registry.example.com/app:1 . && docker push registry.example.com/app:1
  - kubectl run app --image=registry.example.com/app:1
  - {run: kubectl logs app, out: 'exec /start.sh: no such file or directory'}
  - kubectl run version --image=registry.example.com/app:1 --restart=Never -- python -c 'print(6 * 7)'
  - {run: kubectl logs version, out: ^42$}
  - docker tag registry.example.com/app:1 me/app:1
  - {run: 'kubectl run local --image=me/app:1', notes: was never pushed}
  - {run: why pod/local, out: exists only in a Docker engine}
- id: wrapper-around-the-stock-entrypoint
  source: https://github.com/docker-library/postgres (docker-entrypoint.sh)
  steps:
  - docker run -d --name db -e POSTGRES_PASSWORD=secret --entrypoint sh postgres:16 -c 'echo first; exec docker-entrypoint.sh postgres'
  - {run: docker logs db, out: first, err: ready to accept connections}
