# Three ways through the lesson ship-your-app: the lines for each task. Each way has its own names.
commands:
  image:
    - printf 'FROM node:22-alpine\nCOPY server.js .\nCMD ["node", "server.js"]\n' > shop/Dockerfile
    - docker build -q -t registry.example.com/hats:a shop && docker push -q registry.example.com/hats:a
  serve:
    - kubectl create deployment hats --image=registry.example.com/hats:a
    - kubectl expose deployment hats --name=counter --port=8080
    - kubectl create ingress door --class=nginx --rule='shop.example/*=counter:8080'
  greeting: [kubectl set env deployment/hats GREETING=Welcome]
  release:
    - &edit sed -i 's/VERSION = 1/VERSION = 2/' shop/server.js
    - docker build -q -t registry.example.com/hats:b shop && docker push -q registry.example.com/hats:b
    - kubectl set image deployment/hats hats=registry.example.com/hats:b
    - kubectl patch deployment hats --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":8080}}}]'
    - kubectl rollout status deployment/hats
  node: [kubectl scale deployment hats --replicas=3, kubectl rollout status deployment/hats]
  export:
    - mkdir shop/deploy
    - >-
      kubectl get deployment/hats service/counter ingress/door -o json |
      jq '.items[] |= (.metadata |= {name} | del(.status, .spec.clusterIP, .spec.clusterIPs))' > shop/deploy/all.json

manifests:
  image:
    - printf 'FROM node:22\nWORKDIR /srv\nCOPY server.js .\nUSER 1000\nCMD node server.js\n' > shop/Dockerfile
    - docker build -q -t registry.example.com/retail/web:1.0 shop && docker push -q registry.example.com/retail/web:1.0
  serve:
    - |-
      cat > web.yaml <<'EOF'
      apiVersion: v1
      kind: Namespace
      metadata: {name: retail}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: retail}
      data: {GREETING: Hello}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: retail}
      spec:
        replicas: 1
        selector: {matchLabels: {tier: web}}
        template:
          metadata: {labels: {tier: web}}
          spec:
            containers:
              - name: node
                image: registry.example.com/retail/web:1.0
                ports: [{name: http, containerPort: 8080}]
                envFrom: [{configMapRef: {name: settings}}]
                readinessProbe: {httpGet: {port: http}, periodSeconds: 5}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: retail}
      spec: {selector: {tier: web}, ports: [{port: 80, targetPort: http}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: retail}
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
      EOF
    - &apply kubectl apply -f web.yaml
    - &status kubectl -n retail rollout status deployment/web
  greeting: [sed -i s/Hello/Welcome/ web.yaml, *apply, kubectl -n retail rollout restart deployment/web, *status]
  release:
    - *edit
    - docker build -q -t registry.example.com/retail/web:2.0 shop && docker push -q registry.example.com/retail/web:2.0
    - sed -i s/web:1.0/web:2.0/ web.yaml
    - *apply
    - *status
  node: ["sed -i 's/replicas: 1/replicas: 2/' web.yaml", *apply, *status]
  export: [mkdir shop/deploy, cp web.yaml shop/deploy]

chart:
  image:
    - printf 'FROM node:22-alpine\nCOPY server.js .\nENTRYPOINT ["node", "server.js"]\n' > shop/Dockerfile
    - docker build -q -t registry.example.com/store:1 shop && docker push -q registry.example.com/store:1
  serve:
    - mkdir -p chart/templates
    - "printf 'apiVersion: v2\\nname: store\\nversion: 0.1.0\\n' > chart/Chart.yaml"
    - "printf 'tag: 1\\ngreeting: Hello\\nreplicas: 1\\n' > chart/values.yaml"
    - |-
      cat > chart/templates/store.yaml <<'EOF'
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
      spec:
        replicas: {{ .Values.replicas }}
        selector: {matchLabels: {app: store}}
        template:
          metadata: {labels: {app: store}}
          spec:
            containers:
              - name: store
                image: registry.example.com/store:{{ .Values.tag }}
                env: [{name: GREETING, value: {{ quote .Values.greeting }}}]
                startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, failureThreshold: 30}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: store}
      spec: {selector: {app: store}, ports: [{port: 8080}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: store}
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: store, port: {number: 8080}}}}]}
      EOF
    - &upgrade helm upgrade --install live ./chart --wait
  greeting: [sed -i s/Hello/Welcome/ chart/values.yaml, *upgrade]
  release:
    - *edit
    - docker build -q -t registry.example.com/store:2 shop && docker push -q registry.example.com/store:2
    - "sed -i 's/tag: 1/tag: 2/' chart/values.yaml"
    - *upgrade
  node: ["sed -i 's/replicas: 1/replicas: 2/' chart/values.yaml", *upgrade]
  export: [cp -r chart shop/deploy]
