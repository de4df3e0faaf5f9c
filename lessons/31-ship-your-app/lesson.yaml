# The final project. Its tasks are judged by requests, so the learner chooses every name and method.
# Sources, under https://kubernetes.io/docs/:
#   probes       concepts/configuration/liveness-readiness-startup-probes/
#   deployment   concepts/workloads/controllers/deployment/
#   nodes        concepts/architecture/nodes/
#   tolerations  concepts/scheduling-eviction/taint-and-toleration/
#   configmap    concepts/configuration/configmap/
format: 1
id: ship-your-app
version: 1
title: {en: Ship your own application, zh-Hans: 交付你自己的应用}
summary:
  en: Take an application from its source to an Ingress, release it without downtime, and repair two incidents.
  zh-Hans: 把应用从源码一路发布到 Ingress，做到更新不中断，再处理两次故障。
parts:
  - {title: {en: From source to a URL, zh-Hans: 从源码到 URL}, start: scene, minutes: 10}
  - {title: {en: Keep it up, zh-Hans: 保持可用}, start: no-probe, minutes: 9}
  - {title: {en: On call, zh-Hans: 值班}, start: first-incident, minutes: 8}
scene: objects
needs: [workloads, manifests, services, ingress]
world:
  nodes: 3
  cloud: true
  age: 120
  files: [{path: shop/server.js, from: server.js}]
  commands:
    - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml
    - kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=3
    - kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller
    - echo '203.0.113.10 shop.example' | sudo tee -a /etc/hosts

steps:
  - id: scene
    kind: text
    stage: customer workstation:request/shop.example@203.0.113.10 nodes
    claims: [{output: curl -s shop.example, contains: 404 Not Found}]

  - id: slow-start
    kind: predict
    result: text
    form: choice
    experiment:
      - docker pull -q node:22-alpine
      - docker run -d --name trial -p 8080:8080 -v ~/shop:/shop node:22-alpine node /shop/server.js; curl -sS localhost:8080
      - sleep 15; curl -sS localhost:8080; docker rm -f trial
    fails: ["*curl*"]
    answer: c
    wrong: [a, b]

  - id: image
    kind: task
    points: 3
    checks:
      - goal: {en: "A pod can run the application from an image in `registry.example.com`.", zh-Hans: "Pod 能用 `registry.example.com` 中的镜像运行这个应用。"}
        when:
          - output: >-
              count=0; for image in $(docker images --format '{{.Repository}}:{{.Tag}}' | grep ^registry.example.com/); do
              count=$((count + 1)); kubectl run image-$count --image=$image && sleep 30 && on image-$count curl -s -m 1 localhost:8080; done
            contains: from version
    hints:
      - id: not-built
        when: [{not: [{output: docker images, contains: registry.example.com/}]}]
      - id: not-pushed
        when: [{not: [{ran: ["*docker*push*"]}]}]
      - id: not-serving
        when: [{ran: ["*docker*push*"]}]
      - id: general
    solution:
      - &dockerfile |-
        cat > ~/shop/Dockerfile <<'EOF'
        FROM node:22-alpine
        COPY server.js .
        CMD ["node", "server.js"]
        EOF
      - &build docker build -q -t registry.example.com/shop:1 ~/shop
      - &push docker push -q registry.example.com/shop:1
    others:
      - - printf 'FROM node:22\nWORKDIR /app\nCOPY . .\nUSER node\nENTRYPOINT node server.js\n' > shop/Dockerfile
        - docker build -q -t store shop
        - docker tag store registry.example.com/team/store:v1
        - docker push -q registry.example.com/team/store:v1
    attempts:
      - {lines: [*dockerfile, docker build -q -t shop ~/shop], draws: not-built}
      - {lines: [*dockerfile, *build], draws: not-pushed}
      - {lines: ["printf 'FROM node:22-alpine\\nCOPY server.js .\\n' > shop/Dockerfile", *build, *push], draws: not-serving}

  - id: serve
    kind: task
    points: 5
    checks:
      - goal: {en: "http://shop.example answers with your application's page.", zh-Hans: "http://shop.example 返回你的应用的页面。"}
        when: [&serves {serves: "http://shop.example", contains: from version}]
    hints:
      - {id: no-rule, when: [{output: curl -s shop.example, contains: 404 Not Found}]}
      - {id: no-endpoints, when: [{output: curl -s shop.example, contains: "503"}]}
      - {id: wrong-port, when: [{output: curl -s shop.example, contains: "502"}]}
      - id: general
    solution:
      - &deployment kubectl create deployment shop --image=registry.example.com/shop:1
      - &service kubectl expose deployment shop --port=80 --target-port=8080
      - &ingress kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80'
      - sleep 20
    others:
      - - &manifests |-
          cat > app.yaml <<'EOF'
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: store}
          spec:
            selector: {matchLabels: {app: store}}
            template:
              metadata: {labels: {app: store}}
              spec:
                containers: [{name: node, image: "registry.example.com/shop:1", ports: [{name: http, containerPort: 8080}]}]
          ---
          apiVersion: v1
          kind: Service
          metadata: {name: store}
          spec: {selector: {app: store}, ports: [{name: http, port: 3000, targetPort: http}]}
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: {name: store}
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.example
                http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: store, port: {name: http}}}}]}
          EOF
        - kubectl apply -f app.yaml
        - sleep 20
      - - *manifests
        - helm create store && rm -r store/templates/* && mv app.yaml store/templates
        - helm install store ./store -n retail --create-namespace
        - sleep 20
    attempts:
      - {lines: [*deployment, *service], draws: no-rule}
      - {lines: [*deployment, *ingress], draws: no-endpoints}
      - {lines: [*deployment, kubectl expose deployment shop --port=80, *ingress], draws: wrong-port}

  # configmap, "Motivation": one image, with configuration that differs by environment.
  - id: greeting
    kind: task
    points: 3
    needs: [*serves]
    checks:
      - goal: {en: "The page says `Welcome`.", zh-Hans: "页面显示 `Welcome`。"}
        when: [{serves: "http://shop.example", contains: Welcome from version}]
      - goal: {en: "The greeting comes from the cluster, not from the image.", zh-Hans: "问候语来自集群中的配置，而不是镜像。"}
        when:
          - not:
              - objects: pods
                namespace: "*"
                matches: {$every: {$not: {spec: {containers: [{env: {GREETING: Welcome}}]}}}}
    hints:
      - {id: shell, when: [{typed: "export *"}]}
      - {id: unused, when: [{output: kubectl get configmaps -A -o yaml, contains: Welcome}]}
      - {id: name, when: [{output: kubectl get pods -A -o yaml, contains: "value: Welcome"}]}
      - id: general
    solution: [kubectl set env deployment/shop GREETING=Welcome, sleep 20]
    others:
      - [&configmap kubectl create configmap shop --from-literal=GREETING=Welcome, kubectl set env deployment/shop --from=configmap/shop, sleep 20]
    attempts:
      - {lines: export GREETING=Welcome, draws: shell}
      - {lines: *configmap, draws: unused}
      - {lines: kubectl set env deployment/shop greeting=Welcome, draws: name}

  # probes, "Readiness probe", and "Probe outcome" in pod-lifecycle: without a probe, the result is Success.
  - id: no-probe
    kind: predict
    stage: customer workstation:request/shop.example@203.0.113.10 nodes
    result: text
    form: choice
    experiment:
      - kubectl run trial -n default --image=node:22-alpine -- node -e "$(cat ~/shop/server.js)"; kubectl wait -n default pod/trial --for=condition=Ready; kubectl logs -n default trial
      - kubectl delete pod -n default trial --now
    answer: a
    wrong: [b, c]

  # deployment, "Rolling Update Deployment".
  - id: release
    kind: task
    points: 6
    needs: [*serves]
    checks:
      - goal: {en: "Version 2 answers every request.", zh-Hans: "所有请求都由版本 2 响应。"}
        when: [&second {serves: "http://shop.example", contains: from version 2}]
      - goal: {en: "No request fails when the rollout is repeated.", zh-Hans: "再做一次滚动更新时，没有请求失败。"}
        when: [{<<: *second, despite: rollout}]
    hints:
      - {id: recreate, when: [{output: kubectl get deployments -A -o yaml, contains: "type: Recreate"}]}
      - {id: too-early, prompt: true, when: [*second, {not: [{output: "kubectl get pods -A --field-selector metadata.namespace!=ingress-nginx -o yaml", contains: readinessProbe}]}]}
      - {id: old-image, when: [{not: [*second]}]}
      - id: general
    solution:
      - &probe >-
        kubectl patch deployment shop -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"httpGet":{"port":8080}}}]}}}}'
      - &edit sed -i 's/VERSION = 1/VERSION = 2/' ~/shop/server.js
      - &publish docker build -q -t registry.example.com/shop:2 ~/shop && docker push -q registry.example.com/shop:2
      - &update kubectl set image deployment/shop shop=registry.example.com/shop:2
      - kubectl rollout status deployment/shop
    others:
      - - *edit
        - *publish
        - >-
          kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","image":"registry.example.com/shop:2",
          "startupProbe":{"tcpSocket":{"port":8080},"periodSeconds":2,"failureThreshold":30}}]}}}}'
        - kubectl rollout status deployment/shop
    attempts:
      - {lines: [*edit, *publish, *update, sleep 20], draws: too-early}
      - {lines: [*edit, kubectl rollout restart deployment/shop], draws: old-image}
      - lines: ["kubectl patch deployment shop -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'", *probe, *edit, *publish, *update, sleep 90]
        draws: recreate

  # nodes, "Node controller"; tolerations, "Taint based Evictions": 300 seconds by default.
  - id: lost-node
    kind: question
    form: choice
    answer: c
    wrong: [a, b]

  - id: node
    kind: task
    points: 3
    needs: [*second]
    checks:
      - goal: {en: "A minute after any one node is lost, no request fails.", zh-Hans: "任一节点宕机一分钟后，没有请求失败。"}
        when: [{<<: *second, despite: node-loss}]
    hints:
      - {id: pinned, when: [{output: kubectl get deployments -A -o yaml, contains: kubernetes.io/hostname}]}
      - {id: cordoned, when: [{output: kubectl get nodes, contains: SchedulingDisabled}]}
      - id: general
    solution: [&scale kubectl scale deployment shop --replicas=2, kubectl rollout status deployment/shop]
    others:
      - [kubectl autoscale deployment shop --min=3 --max=5, sleep 60]
    attempts:
      - lines:
          - "kubectl patch deployment shop -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"kubernetes.io/hostname\":\"node-1\"}}}}}'"
          - sleep 60
          - *scale
        draws: pinned
      - {lines: [kubectl cordon node-1 node-2 node-3, *scale], draws: cordoned}
      - {lines: [kubectl cordon node-1 node-2 node-3, kubectl rollout restart deployment/shop], draws: cordoned}

  - id: first-incident
    kind: task
    stage: customer workstation:request/shop.example@203.0.113.10 nodes
    needs: [*second]
    incident: http://shop.example

  - id: second-incident
    kind: task
    needs: [*second]
    incident: http://shop.example

  - id: export
    kind: task
    points: 3
    needs: [*second]
    checks:
      - goal: {en: "The files in `shop/deploy` bring version 2 back after it is deleted.", zh-Hans: "应用被删除后，用 `shop/deploy` 中的文件能恢复版本 2。"}
        when:
          - output: >-
              cd ~/shop/deploy && ls * && {
              for namespace in $(kubectl get namespaces -o name | cut -d/ -f2 | grep -v -e ^kube- -e ^ingress-nginx); do
              kubectl -n $namespace delete ingresses,services,deployments,statefulsets,daemonsets,configmaps,secrets --all --wait=false; done; sleep 5;
              if [ -f Chart.yaml ]; then helm install copy .; elif [ -f kustomization.yaml ]; then kubectl apply -k .; else kubectl apply -R -f .; fi;
              sleep 90; curl -s -m 2 shop.example; }
            contains: from version 2
      - goal: {en: "They leave the Service's address to the cluster.", zh-Hans: "文件没有写死 Service 的地址。"}
        when: [{not: [&address {output: grep -rh clusterIP ~/shop/deploy, contains: "10."}]}]
    hints:
      - {id: address, when: [*address]}
      - {id: empty, when: [{not: [{output: grep -rh kind ~/shop/deploy, contains: "kind"}]}]}
      - {id: incomplete, when: [{output: grep -rh kind ~/shop/deploy, contains: "kind"}]}
      - id: general
    solution:
      - &folder mkdir -p ~/shop/deploy
      - >-
        kubectl get deployment/shop service/shop ingress/shop -o json |
        jq '.items[] |= (.metadata |= {name} | del(.status, .spec.clusterIP, .spec.clusterIPs))' > ~/shop/deploy/shop.json
    others:
      - [*folder, "kubectl get deployment,service,ingress shop -o yaml | grep -v -e clusterIP -e '- 10[.]' > ~/shop/deploy/shop.yaml"]
      - - helm create ~/shop/deploy && rm -r ~/shop/deploy/templates/*
        - kubectl get deployment,service,ingress shop -o json | jq '.items[] |= (.metadata |= {name} | del(.status, .spec.clusterIP, .spec.clusterIPs))' > ~/shop/deploy/templates/shop.yaml
    attempts:
      - {lines: *folder, draws: empty}
      - {lines: [*folder, kubectl get deployment shop -o yaml > ~/shop/deploy/shop.yaml], draws: incomplete}
      - {lines: [*folder, "kubectl get deployment,service,ingress shop -o yaml > ~/shop/deploy/shop.yaml"], draws: address}

  - id: summary
    kind: text
