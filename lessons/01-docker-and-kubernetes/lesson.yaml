# One shop with six services runs on Docker alone and then on Kubernetes, and suffers the same two failures on each.
# Docker 28. Sources are in the comments above the steps.
format: 1
id: docker-and-kubernetes
version: 6
title: {en: Docker and Kubernetes, zh-Hans: Docker 与 Kubernetes}
summary:
  en: Keep a shop running through a crash and a lost server, first with Docker alone and then with Kubernetes.
  zh-Hans: 让一家网店扛过进程崩溃和服务器掉线：先只用 Docker，再换成 Kubernetes。
parts:
  - {title: {en: Run a shop on Docker, zh-Hans: 用 Docker 运行网店}, start: scene, minutes: 14}
  - {title: {en: Deploy it on Kubernetes, zh-Hans: 部署到 Kubernetes}, start: many-machines, minutes: 10}
  - {title: {en: Survive failures, zh-Hans: 扛过故障}, start: same-crash, minutes: 11}
  - {title: {en: Ship a new version, zh-Hans: 发布新版本}, start: who-runs-it, minutes: 10}
scene: docker
world:
  nodes: 3
  cloud: true
  docker: [server-1, server-2]
  age: 120
  files:
    - Dockerfile
    - index.html
    - server.js
    - compose.yaml
    - shop.yaml
    # Keep the learner's own files out of the build context.
    - {path: .dockerignore, text: "*\n!Dockerfile\n!index.html\n!server.js\n"}

steps:
  - id: scene
    kind: text
    stage: compose customer
    picture: compose
    claims:
      - {lines: "docker ps -aq", equals: 0}
      - {count: deployments, equals: 0}

  # "An image is a read-only template with instructions for creating a Docker container":
  # https://docs.docker.com/get-started/docker-overview/#images. The default tag: https://docs.docker.com/reference/cli/docker/image/tag/
  - id: image-and-container
    kind: predict
    picture: image/shop/web:1 host/workstation
    form: number
    needs:
      - {lines: "docker ps -aq", equals: 0}
    experiment: [docker build -q -t shop/web:1 ., docker images, docker ps -a]
    mark: ["shop/web "]
    answer: {count: "docker ps -aq"}
    wrong: [1]

  # https://docs.docker.com/engine/network/port-publishing/
  - id: run
    kind: task
    stage: customer workstation:request/localhost:8080 image/shop/web:1 host/workstation
    picture: image/shop/web:1 host/workstation
    needs:
      - {lines: "docker images -q shop/web:1", equals: 1}
      - {lines: "docker ps -aq", equals: 0}
    checks:
      - goal: {en: "The shop responds on host port 8080.", zh-Hans: "通过宿主机的 8080 端口能访问网店。"}
        when:
          - {output: "curl -s http://localhost:8080", contains: Hat shop}
    hints:
      - id: no-tag
        prompt: true
        when: [{typed: "docker run * shop/web"}, {failed: true}]
      - id: in-use
        prompt: true
        when: [{typed: "docker run * shop/web:1"}, {failed: true}, {lines: "docker ps -q", atLeast: 1}]
      - id: flag-order
        prompt: true
        when: [{typed: "docker run*shop/web:1 *-p*"}]
      - id: container-port
        prompt: true
        when:
          - {output: "docker ps --format {{.Ports}}", contains: ":8080->"}
          - not: [{output: "docker ps --format {{.Ports}}", contains: ":8080->80/tcp"}]
      - id: foreground
        prompt: true
        when:
          - {typed: "docker run *"}
          - not:
              - any: [{typed: "* -d*"}, {typed: "* --detach*"}]
          - not: [{typed: "* -p*"}]
          - {lines: "docker ps -q -f ancestor=shop/web:1", atLeast: 1}
      - id: not-published
        prompt: true
        when:
          - {lines: "docker ps -q -f ancestor=shop/web:1", atLeast: 1}
          - not: [{output: "docker ps --format {{.Ports}}", contains: "->"}]
      - id: reversed
        prompt: true
        when:
          - {output: "docker ps --format {{.Ports}}", contains: "->8080/tcp"}
      - id: other-port
        prompt: true
        when:
          - {output: "docker ps --format {{.Ports}}", contains: "->80/tcp"}
          - not: [{output: "docker ps --format {{.Ports}}", contains: ":8080->80/tcp"}]
      - id: flag-p
    solution: docker run -d -p 8080:80 shop/web:1
    others:
      - [docker run -d --name shop --publish 8080:80 shop/web:1]
      - [docker create --name web -p 8080:80 shop/web:1, docker start web]
      - [docker run -d shop/web:1, docker run -d -p 8080:80 shop/web:1]
    attempts:
      - lines: docker run shop/web:1
        draws: foreground
      - lines: docker run -d --name web shop/web:1
        draws: not-published
      - lines: docker run -d --name web -p 80:8080 shop/web:1
        draws: reversed
      - lines: docker run -d --name web -p 8000:80 shop/web:1
        draws: other-port
      - lines: docker run -d -p 8080:80 shop/web
        draws: no-tag
      - lines: [docker run -d --name web shop/web:1, docker run -d --name web -p 8080:80 shop/web:1]
        draws: in-use
      - lines: docker run -d shop/web:1 -p 8080:80
        draws: flag-order
      - lines: docker run -d -p 8080:8080 shop/web:1
        draws: container-port

  # "When the container is deleted, the writable layer is also deleted": https://docs.docker.com/engine/storage/drivers/
  # The setup replaces the learner's containers with one named web.
  - id: own-layer
    kind: predict
    picture: container/web layers
    form: choice
    before: [docker rm -f $(docker ps -aq), docker run -d --name web -p 8080:80 shop/web:1]
    claims:
      - {output: "docker ps -a --format {{.Names}}", equals: web}
      - {output: "curl -s http://localhost:8080", contains: Hat shop}
    experiment:
      - docker exec web sh -c 'echo SALE > index.html'
      - curl http://localhost:8080
      - docker rm -f web
      - docker run -d --name web -p 8080:80 shop/web:1
      - curl http://localhost:8080
    mark: [Hat shop]
    answer:
      choices:
        - id: a
          when: [{output: "curl -s http://localhost:8080", contains: SALE}]
        - id: b
          when: [{output: "curl -s http://localhost:8080", contains: Hat shop}]
        - id: c
          when: [{not: [{output: "curl -sf http://localhost:8080 >/dev/null && echo up", equals: up}]}]
    wrong: [a, c]

  # "Containers on a user-defined network can resolve each other by name", and they expose all ports to each other:
  # https://docs.docker.com/engine/network/drivers/bridge/#differences-between-user-defined-bridges-and-the-default-bridge
  - id: talking-without
    kind: predict
    fails:
      - docker exec web wget -qO- http://localhost:5678
    scene: docker
    picture: network/shop
    form: choice
    before:
      - docker network create shop
      - docker run -d --name catalog --network shop hashicorp/http-echo:1.0 -text='hats, scarves, gloves'
      - docker network connect shop web
      - docker pull -q redis:7
    needs:
      - {output: "docker ps -f network=shop --format {{.Names}}", contains: web}
      - {output: "docker ps -f network=shop --format {{.Names}}", contains: catalog}
    experiment:
      - &local docker exec web wget -qO- http://localhost:5678
      - &named docker exec web wget -qO- http://catalog:5678
    mark: [scarves]
    answer:
      choices:
        - {id: a, when: [{output: *local, contains: scarves}]}
        - {id: b, when: [{output: *named, contains: scarves}]}
        - {id: c, when: [{not: [{output: *local, contains: scarves}]}, {not: [{output: *named, contains: scarves}]}]}
    wrong: [a, c]

  # "Do not automatically restart the container. (Default)", and `docker update --restart`:
  # https://docs.docker.com/engine/containers/start-containers-automatically/
  # server.js exits with code 1 on a request for /checkout.
  - id: crash
    kind: walk
    fails:
      - curl -s http://localhost:8080/checkout
    autostart: true
    picture: container/web
    before: docker rm -f catalog
    needs:
      - {output: "curl -s http://localhost:8080", contains: Hat shop}
      - {output: "docker inspect -f '{{.HostConfig.RestartPolicy.Name}} {{.RestartCount}}' web", equals: no 0}
    run: curl -s http://localhost:8080/checkout
    then:
      - sleep 3600
      - docker update --restart always web
      - docker start web
      - sleep 60
      - curl -s http://localhost:8080/checkout
      - sleep 1
    pauses:
      - id: web
        event: {change: exited, name: web}
        claims: [{output: "docker inspect -f {{.State.ExitCode}} web", equals: 1}]
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: &restarts "docker inspect -f {{.RestartCount}} web", atLeast: 1}]}
              - {id: b, when: [{lines: "docker ps -aq -f ancestor=shop/web:1", atLeast: 2}]}
              - {id: c, when: [{output: *restarts, equals: 0}, {lines: "docker ps -aq -f ancestor=shop/web:1", equals: 1}]}
      - id: started
        event: {change: started, name: web}
        inspect: {command: docker logs web, shows: Fatal error}
      - id: back
        event: {change: restarted, name: web}
        inspect: {command: why}
    proves:
      - {output: *restarts, equals: 1}

  # https://docs.docker.com/compose/intro/features-uses/
  - id: compose
    kind: task
    picture: container/shop-*
    before: docker rm -f web
    needs:
      - {lines: "docker images -q shop/web:1", equals: 1}
      - {lines: "docker compose ps -aq", equals: 0}
    mark: ["restart:", Hat shop]
    checks:
      - goal: {en: "All six services are running.", zh-Hans: "6 个服务都在运行。"}
        when:
          - {lines: "docker compose ps -q", equals: 6}
      - goal: {en: "You started them in the background.", zh-Hans: "服务是在后台启动的。"}
        when:
          - &detached {any: [{ran: "*compose*up* -d*"}, {ran: "*compose*up* --detach*"}, {ran: "*compose*up* --wait*"}, {ran: "*compose* start*"}, {ran: "*compose*up*&"}]}
    hints:
      - id: no-compose
        prompt: true
        when: [{typed: "docker up*"}]
      - id: some
        prompt: true
        when:
          - {lines: "docker compose ps -q", atLeast: 1}
          - {lines: "docker compose ps -q", atMost: 5}
      - id: foreground
        prompt: true
        when: [{typed: "docker*compose up*"}, {not: [*detached]}]
      - id: up
    solution: docker compose up -d
    others:
      - [docker compose up --detach]
    attempts:
      - lines: docker compose up
        draws: foreground
      - lines: docker compose up -d web
        draws: some
      - lines: docker up -d
        draws: no-compose
      - lines: docker compose up -d web catalog cart
        draws: some

  # A restart policy applies to one Docker host; managing several takes an orchestrator:
  # https://docs.docker.com/engine/swarm/key-concepts/
  - id: many-machines
    kind: predict
    stage: customer workstation:request/192.168.56.105:5678
    picture: host/server-*
    form: choice
    before: docker -H ssh://server-1 run -d --name catalog --restart always -p 5678:5678 hashicorp/http-echo:1.0 -text=hats
    claims:
      - {lines: "docker -H ssh://server-1 ps -q", equals: 1}
      - {lines: "docker -H ssh://server-2 ps -q", equals: 0}
    experiment: [unplug server-1, sleep 600, "docker -H ssh://server-2 ps"]
    answer:
      choices:
        - id: a
          when: [{lines: "docker -H ssh://server-2 ps -q", atLeast: 1}]
        - id: b
          when: [{lines: "docker -H ssh://server-2 ps -q", equals: 0}]
    wrong: [a]

  # https://kubernetes.io/docs/concepts/architecture/ and https://kubernetes.io/docs/concepts/workloads/pods/
  - id: cluster
    kind: task
    stage: compose customer nodes
    picture: nodes
    points: 2
    claims:
      - {count: nodes, equals: 3}
    checks:
      - goal: {en: "A pod named hello is running.", zh-Hans: "名为 hello 的 Pod 正在运行。"}
        when:
          - {object: pod/hello, path: .status.phase, equals: Running}
          - {rolledOut: pod/hello}
      - goal: {en: "It uses the nginx image.", zh-Hans: "这个 Pod 使用 nginx 镜像。"}
        when:
          - {object: pod/hello, path: ".spec.containers[0].image", contains: nginx}
    hints:
      - id: docker
        prompt: true
        when: [{typed: "docker run*"}]
      - id: no-image
        prompt: true
        when: [{typed: "kubectl run*"}, {failed: true}, {object: pod/hello, exists: false}]
      - {id: exits, prompt: true, when: [{object: pod/hello, path: ".spec.containers[0].args"}]}
      - id: other-pod
        prompt: true
        when: [{typed: "kubectl run*"}, {count: pods, atLeast: 1}]
      - id: run
    solution: kubectl run hello --image=nginx:1.27
    others:
      - [kubectl run hello --image nginx]
    attempts:
      - {lines: "kubectl run hello --image=nginx:1.27 -- echo hello", draws: exits}
      - {lines: "docker run -d --name hello nginx:1.27", draws: docker}
      - {lines: "kubectl run hello nginx:1.27", draws: no-image}
      - {lines: "kubectl run hello --image=ngnix:1.27", draws: other-pod}

  # https://kubernetes.io/docs/concepts/overview/#going-back-in-time and https://kubernetes.io/docs/concepts/architecture/controller/
  - id: wished-state
    kind: task
    stage: customer nodes
    picture: nodes
    before:
      # Otherwise the Compose shop would still respond on localhost, and look like the cluster's.
      - docker compose down
      - kubectl delete pods --all
      - docker build -q -t registry.example.com/shop/web:1 .
      - docker push registry.example.com/shop/web:1
    needs:
      - {count: deployments, equals: 0}
      - {count: pods, equals: 0}
      - {not: [{output: map cluster, contains: ✗}]}
      - {output: ping -c 1 -W 1 192.168.56.11, contains: 1 received}
    claims:
      - {output: head -12 shop.yaml, contains: "replicas: 2"}
      - {output: head -12 shop.yaml, contains: "image: registry.example.com/shop/web:1"}
    mark: ["web "]
    checks:
      - goal: {en: "All six Deployments exist.", zh-Hans: "6 个 Deployment 都已创建。"}
        when:
          - {count: deployments, equals: 6}
      - goal: {en: "The shop is running, with two web pods.", zh-Hans: "网店已运行，web 有 2 个 Pod。"}
        when:
          - {object: deployment/web, path: .status.readyReplicas, equals: 2}
          - {object: deployment/db, path: .status.readyReplicas, equals: 1}
    hints:
      - id: elsewhere
        prompt: true
        when:
          - {count: deployments, equals: 0}
          - {output: kubectl get deployments -A -o name, contains: web}
      - id: half
        prompt: true
        when:
          - {count: pods, atLeast: 1}
          - {count: deployments, atMost: 5}
      - id: no-file
        prompt: true
        when:
          - any: [{typed: "kubectl apply*"}, {typed: "kubectl create*"}]
          - {failed: true}
      - id: apply
    solution: kubectl apply -f shop.yaml
    others:
      - [kubectl create -f shop.yaml]
    attempts:
      - lines: kubectl create deployment web --image=registry.example.com/shop/web:1 --replicas=2
        draws: half
      - lines: kubectl run web --image=registry.example.com/shop/web:1
        draws: half
      - lines: kubectl apply -f shop.yaml -n kube-public
        draws: elsewhere
      - lines: kubectl apply shop.yaml
        draws: no-file

  # https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer and
  # https://kubernetes.io/docs/tutorials/stateless-application/expose-external-ip-address/
  - id: expose
    kind: task
    picture: balancer nodes plain
    points: 2
    needs:
      - {object: deployment/web, path: .status.readyReplicas, equals: 2}
      - {object: service/web, exists: false}
    mark: [Hat shop]
    checks:
      - goal: {en: "The Service web has a public address.", zh-Hans: "Service web 有了公网地址。"}
        when:
          - {object: service/web, path: ".status.loadBalancer.ingress[0].ip"}
      - goal: {en: "The shop responds there on port 80.", zh-Hans: "通过这个地址的 80 端口能访问网店。"}
        when:
          - {output: "curl -s -m 2 http://203.0.113.10", contains: Hat shop}
    hints:
      - id: other-name
        prompt: true
        when: [{typed: "kubectl expose*"}, {failed: false}, {object: service/web, exists: false}]
      - id: no-port
        prompt: true
        when: [{typed: "kubectl expose*"}, {object: service/web, exists: false}]
      - id: internal
        prompt: true
        when: [{object: service/web}, {not: [{object: service/web, path: .spec.type, equals: LoadBalancer}]}]
      - id: other-port
        prompt: true
        when: [{object: service/web}, {not: [{object: service/web, matches: {spec: {ports: [{port: 80, targetPort: 80}]}}}]}]
      - id: wait
        prompt: true
        when:
          - {object: service/web, matches: {spec: {type: LoadBalancer, ports: [{port: 80, targetPort: 80}]}}}
          - {object: service/web, path: ".status.loadBalancer.ingress[0].ip", exists: false}
      - id: taken
        prompt: true
        when:
          - {object: service/web, path: ".status.loadBalancer.ingress[0].ip"}
          - not: [{object: service/web, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.10}]
      - id: expose
    solution: kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 30
    others:
      - [kubectl create service loadbalancer web --tcp=80:80; sleep 30]
    attempts:
      - {lines: kubectl expose deployment web --type=LoadBalancer, draws: no-port}
      - {lines: kubectl expose deployment web --port=80, draws: internal}
      - {lines: kubectl expose deployment web --port=80 --type=LoadBalancer, draws: wait}
      - {lines: kubectl expose deployment web --port=8080 --type=LoadBalancer, draws: other-port}
      - {lines: kubectl expose deployment cart --port=80 --type=LoadBalancer, draws: other-name}
      - lines:
          - kubectl expose deployment cart --port=80 --type=LoadBalancer; sleep 30
          - kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 30
        draws: taken

  # The kubelet restarts containers according to the pod's restartPolicy, which defaults to Always:
  # https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
  - id: same-crash
    kind: walk
    stage: customer workstation:request/203.0.113.10 nodes
    fails:
      - curl -s http://203.0.113.10/checkout
    autostart: true
    picture: pod/web-* containers
    needs:
      - {object: deployment/web, path: .status.readyReplicas, equals: 2}
      - {output: "kubectl get pods -l app=web -o jsonpath={.items[*].status.containerStatuses[0].restartCount}", equals: 0 0}
      - {output: "curl -s -m 2 http://203.0.113.10", contains: Hat shop}
    run: curl -s http://203.0.113.10/checkout
    then: sleep 60
    pauses:
      - id: down
        event: {change: exited, kind: pod, name: web-*}
        claims: [{output: "kubectl get pods -o jsonpath={..state.terminated.exitCode}", equals: 1}]
        predict: {next: [{change: restarted, kind: pod}, {change: created, kind: pod}]}
      - id: back
        event: {change: ready, kind: pod, name: web-*}
        inspect: {command: rewind, to: {change: exited, kind: pod, name: web-*}}
    proves:
      - {output: "kubectl get pods -l app=web -o jsonpath={.items[*].status.containerStatuses[0].ready}", equals: true true}

  # https://kubernetes.io/docs/concepts/architecture/self-healing/
  # The label tells the original pod from its replacement.
  - id: delete-pod
    kind: task
    picture: pod/cart-*
    points: 2
    before: kubectl label pods -l app=cart original=true --overwrite
    needs:
      - {object: deployment/cart, path: .status.readyReplicas, equals: 1}
    mark: [cart-, " ago)"]
    checks:
      - goal: {en: "The original cart pod is deleted.", zh-Hans: "原来的 cart Pod 已删除。"}
        when:
          - {count: pods, selector: "app=cart,original", equals: 0}
      - goal: {en: "The cart Deployment is still healthy.", zh-Hans: "cart 的 Deployment 仍然正常。"}
        when:
          - {object: deployment/cart, path: .status.readyReplicas, atLeast: 1}
    hints:
      - id: gone
        prompt: true
        when: [{object: deployment/cart, exists: false}]
      - id: zero
        prompt: true
        when: [{object: deployment/cart, path: .spec.replicas, equals: 0}]
      - id: full-name
        prompt: true
        when: [{typed: "kubectl delete *"}, {failed: true}]
      - id: name
    solution: kubectl delete $(kubectl get pods -o name | grep cart)
    others:
      - [kubectl delete pod -l app=cart]
    attempts:
      - {lines: kubectl delete deployment cart, draws: gone}
      - {lines: kubectl scale deployment cart --replicas=0, draws: zero}
      - {lines: kubectl delete pod cart, draws: full-name}

  # https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats. --node-monitor-grace-period defaults to 50s since 1.32,
  # and pods tolerate an unreachable node for 300 seconds:
  # https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
  - id: same-plug
    kind: walk
    autostart: true
    stage: customer request/svc/catalog nodes
    picture: nodes svc/catalog plain
    before: kubectl expose deployment catalog --port=5678
    needs:
      - {count: deployments, equals: 6}
      - {object: deployment/web, path: .status.readyReplicas, equals: 2}
      - {lines: "kubectl get pods --field-selector spec.nodeName=node-2 -o name", atLeast: 1}
    run: unplug node-2
    then: sleep 600
    pauses:
      - id: not-ready
        picture: node/node-2 plain
        event: {change: not-ready, kind: node}
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when: [&evicted {output: kubectl get pods, contains: Terminating}, {not: [&waits {output: kubectl describe pods, contains: for 300s}]}]
              - {id: b, when: [*evicted, *waits]}
              - {id: c, when: [{not: [*evicted]}]}
      - id: ready
        event: {change: endpoint-added, name: catalog}
    proves:
      - {output: "sleep 30; curl -s http://203.0.113.10", contains: Hat shop}
      - {output: kubectl get pods, contains: Terminating}
      - {lines: "sleep 30; kubectl get pods | grep Running", equals: 7}

  # Compose: https://docs.docker.com/compose/intro/features-uses/. Governance: https://www.cncf.io/projects/kubernetes/
  # (donated in July 2015, formally accepted on 2016-03-10).
  - id: when-not
    kind: question
    picture: nodes
    form: choice
    answer: {known: a}
    wrong: [b, c]

  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#scaling-a-deployment and, for monitoring add-ons,
  # https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/
  - id: what-it-does
    kind: task
    picture: svc/catalog addresses
    before: [plug node-2, sleep 60]
    needs:
      - {object: deployment/catalog, path: .spec.replicas, equals: 1}
    claims:
      - {lines: kubectl get pods -o name, equals: 7}
    checks:
      - goal: {en: "The catalog Deployment has three ready pods.", zh-Hans: "catalog 的 Deployment 有 3 个就绪的 Pod。"}
        when:
          - {object: deployment/catalog, path: .status.readyReplicas, equals: 3}
    hints:
      - id: by-hand
        prompt: true
        when:
          - {typed: "kubectl run*"}
      - id: not-three
        prompt: true
        when:
          - any: [{typed: "kubectl scale*"}, {typed: "kubectl edit*"}, {typed: "kubectl patch*"}]
          - not: [{object: deployment/catalog, path: .spec.replicas, equals: 3}]
      - id: scale
    solution: kubectl scale deployment catalog --replicas=3
    others:
      - ["kubectl patch deployment catalog -p '{\"spec\":{\"replicas\":3}}'"]
    attempts:
      - lines: kubectl run catalog-2 --image=hashicorp/http-echo:1.0
        draws: by-hand
      - lines: kubectl scale deployment catalog --replicas=2
        draws: not-three
      - lines: kubectl scale deployment cart --replicas=3
        draws: not-three

  # "Dockershim: The Historical Context", https://kubernetes.io/blog/2022/05/03/dockershim-historical-context/; "the images
  # produced from docker build will work with all CRI implementations": https://kubernetes.io/blog/2022/02/17/dockershim-faq/
  - id: who-runs-it
    kind: predict
    stage: customer workstation:request/203.0.113.10 nodes
    picture: image/registry.example.com/shop/web:1 pod/web-* images
    result: nodes plain .status.nodeInfo.containerRuntimeVersion
    form: choice
    experiment: kubectl describe nodes | grep 'Runtime Version'
    answer:
      choices:
        - id: a
          when: [{output: "kubectl get nodes -o wide", contains: "docker://"}]
        - id: b
          when: [{output: "kubectl get nodes -o wide", contains: "kubelet://"}]
        - id: c
          when: [{output: "kubectl get nodes -o wide", contains: "containerd://"}]
    wrong: [a, b]

  # "Will my existing container images still work?": https://kubernetes.io/blog/2022/02/17/dockershim-faq/
  - id: interview
    kind: question
    picture: nodes
    form: choice
    answer: {known: b}
    wrong: [a, c]

  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment
  - id: rolling-update
    kind: walk
    stage: customer workstation:request/203.0.113.10
    autostart: true
    picture: deploy/web images
    before:
      - "echo '<h1>Hat shop: SALE</h1>' > index.html"
      - docker build -q -t registry.example.com/shop/web:2 .
      - docker push registry.example.com/shop/web:2
    needs:
      - {object: deployment/web, path: .status.readyReplicas, equals: 2}
      - {object: deployment/web, path: ".spec.template.spec.containers[0].image", equals: "registry.example.com/shop/web:1"}
    run: kubectl set image deployment/web web=registry.example.com/shop/web:2
    then: sleep 10
    pauses:
      - id: extra
        event: {change: created, kind: pod, name: web-*}
        claims: [{count: pods, selector: app=web, equals: 3}]
        predict: {next: [{change: terminating, kind: pod}, {change: ready, kind: pod}]}
      - id: halfway
        event: {change: terminating, kind: pod, name: web-*}
        inspect: {command: kubectl get deployment web, shows: UP-TO-DATE}
      - id: finished
        event: {change: available, kind: deployment, name: web}
        inspect: {command: "curl http://203.0.113.10", shows: SALE}
    proves:
      - {rolledOut: deployment/web, replicas: 2}

  # No old pod goes first, because maxUnavailable defaults to 25%, rounded down, which is 0 for two replicas:
  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#max-unavailable
  # Kubernetes does not roll back by itself: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment
  - id: repair
    kind: task
    picture: deploy/web plain
    diagnosis: true
    before: [sleep 10, kubectl set image deployment/web web=registry.example.com/shop/web:3, sleep 60]
    needs:
      - {count: deployments, equals: 6}
    claims:
      - {count: pods, selector: app=web, equals: 3}
      - {output: "curl -s http://203.0.113.10", contains: Hat shop}
    mark: [Image]
    checks:
      - goal: {en: "web has two healthy pods.", zh-Hans: "web 有 2 个正常的 Pod。"}
        when:
          - {object: deployment/web, path: .status.readyReplicas, equals: 2}
      - goal: {en: "The update is finished, with no broken pod left.", zh-Hans: "滚动更新已结束，没有留下异常的 Pod。"}
        when:
          - {object: deployment/web, path: .status.updatedReplicas, equals: 2}
          - {count: pods, selector: app=web, equals: 2}
      - goal: {en: "The pods serve the shop.", zh-Hans: "Pod 返回的是网店页面。"}
        when:
          - {output: "curl -s http://203.0.113.10", contains: Hat shop}
    hints:
      - {id: template, free: true}
      - id: gone
        prompt: true
        when: [{object: deployment/web, exists: false}]
      - id: deleted
        prompt: true
        when:
          - {typed: "kubectl delete po*"}
          - {output: "kubectl get pods -l app=web", contains: Image}
      - id: same-image
        prompt: true
        when:
          - any: [{typed: "kubectl scale*"}, {typed: "kubectl rollout restart*"}, {typed: "kubectl rollout undo*"}, {typed: "kubectl set*"}, {typed: "kubectl edit*"}]
          - {object: deployment/web, path: ".spec.template.spec.containers[0].image", equals: "registry.example.com/shop/web:3"}
      - id: other-page
        prompt: true
        when:
          - {object: deployment/web, path: .status.updatedReplicas, equals: 2}
          - {count: pods, selector: app=web, equals: 2}
      - id: look
      - id: undo
    solution: kubectl set image deployment/web web=registry.example.com/shop/web:2
    others:
      - [kubectl apply -f shop.yaml]
      - [kubectl rollout undo deployment/web]
      - [docker tag registry.example.com/shop/web:2 registry.example.com/shop/web:3, docker push registry.example.com/shop/web:3, sleep 300]
    attempts:
      - lines: kubectl delete pod -l app=web
        draws: deleted
      - lines: kubectl rollout restart deployment/web
        draws: same-image
      - lines: kubectl scale deployment web --replicas=3
        draws: same-image
      - lines: kubectl delete deployment web
        draws: gone
      - lines: kubectl set image deployment/web web=nginx:1.27
        draws: other-page

  - id: summary
    kind: text
    picture: nodes
