- id: services
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  world: minikube
  steps:
    - kubectl create deployment cart --image=nginx:1.27 --port=80
    - kubectl run probe --image=curlimages/curl --command -- sleep 3600
    - kubectl expose deployment cart
    - {run: why service/cart, lacks: ['^Cause', '^Note']}
    - {run: 'kubectl exec probe -- curl -s -m 2 http://cart:8080', exit: 28}
    - {run: why, out: '^Cause: Service cart has no port 8080/TCP, only 80/TCP'}
    - kubectl expose deployment cart --name=cart-a --target-port=3000
    - {run: why service/cart-a, out: '^Cause: .*targetPort 3000, but Pod cart-\S+ listens on 80'}
    - kubectl expose deployment cart --name=cart-b --target-port=web
    - {run: why service/cart-b, out: '^Cause: .*targetPort web, .* no TCP port of that name'}
    - kubectl expose deployment cart --name=cart-c --selector=app=carts
    - {run: why service/cart-c, out: '^Cause: The selector app=carts .* nearest is cart-\S+ \(app=cart\)'}
    - kubectl expose deployment cart --name=cart-d --type=LoadBalancer
    - {run: why service/cart-d, out: ['^Cause: .*pending.*no cloud controller', minikube tunnel]}
    - kubectl create namespace shop; kubectl -n shop create service clusterip cart --tcp=80
    - {run: why service/cart -n shop, out: '^Cause: Service cart is in namespace shop, .* are in default'}
    - kubectl patch service cart-b --type=json -p '[{"op":"remove","path":"/spec/selector"}]'
    - {run: why service/cart-b, out: '^Cause: Service cart-b has no selector'}
    - kubectl expose pod probe --port=80
    - {run: why service/probe, out: '^Cause: .*Pod probe runs no server'}
    - kubectl run cache --image=redis:7 --labels=app=cart
    - {run: why service/cart, out: '^Cause: .*matches both Pod cart-\S+ and Pod cache'}
    - kubectl delete pod cache; kubectl scale deployment cart --replicas=0
    - {run: why service/cart, out: '^Note: Deployment cart has replicas: 0', lacks: Scale it up}
    - {run: kubectl exec probe -- curl -s cart, exit: 7}
    - {run: why, out: '^Cause: Deployment cart has replicas: 0'}
    - kubectl set image deployment/cart nginx=nginx:none; kubectl scale deployment cart --replicas=1
    - {run: why service/cart, out: ['^Cause: .*nginx.*none', No pod behind Service cart is ready]}

- id: ingresses
  full: true
  source: https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/
  world: minikube
  steps:
    - kubectl create deployment blog --image=nginx:1.27 --port=80; kubectl expose deployment blog
    - kubectl create ingress home --class=nginx --rule='blog.test/=blog:80'
    - {run: why ingress/home, out: '^Cause: No Ingress controller runs'}
    - minikube addons enable ingress
    - {run: why ingress/home, lacks: ['^Cause', '^Note']}
    - {run: why, lacks: '^(Cause|Also): .*Service'}
    - curl -s http://192.168.49.2/
    - {run: why, out: '^Cause: The request has Host 192.168.49.2, .* is for blog.test'}
    - {run: why ingress/home, out: '^Cause: The request has Host'}
    - "curl -s -H 'Host: blog.test' http://192.168.49.2/index.html"
    - {run: why, out: ['^Cause: No rule matches the request for /index.html.*Exact', Prefix]}
    - kubectl create ingress posts --class=nginx --rule='blog.test/posts*=blog:80'
    - "curl -s -H 'Host: blog.test' http://192.168.49.2/posts/"
    - {run: why, out: ['^Cause: Ingress posts passes /posts/ on without stripping', rewrite-target]}
    - kubectl annotate ingress posts nginx.ingress.kubernetes.io/proxy-body-size=4
    - "curl -s -H 'Host: blog.test' -d abcdefgh http://192.168.49.2/posts/"
    - {run: why, out: ["^Cause: Ingress posts limits a request's body to 4", proxy-body-size]}
    - {run: "kubectl create ingress other --class=traefik --rule='other.test/*=blog:80'", notes: Traefik}
    - "curl -s -H 'Host: other.test' http://192.168.49.2/"
    - {run: why, out: '^Cause: Ingress other has ingressClassName traefik, .* nginx'}
    - kubectl create ingress port --class=nginx --rule='port.test/*=blog:81'
    - "curl -s -H 'Host: port.test' http://192.168.49.2/"
    - {run: why, out: '^Cause: Service blog has no port 81, only 80/TCP'}
    - kubectl create ingress safe --class=nginx --rule='safe.test/*=blog:80,tls=safe-tls'
    - {run: why ingress/safe, out: '^Cause: Ingress safe refers to Secret safe-tls, which does not exist'}
    - "curl -s -H 'Host: safe.test' http://192.168.49.2/"
    - {run: why, out: ['^Cause: Ingress safe redirects HTTP to HTTPS', ssl-redirect]}
    - openssl req -x509 -newkey rsa:2048 -nodes -keyout k.pem -out c.pem -subj /CN=old.test
    - kubectl create secret tls safe-tls --cert=c.pem --key=k.pem
    - {run: why ingress/safe, out: '^Cause: .*no certificate for safe.test: Secret safe-tls covers old.test'}
    - kubectl patch service blog -p '{"spec":{"ports":[{"port":80,"targetPort":9000}]}}'
    - "curl -s -H 'Host: blog.test' http://192.168.49.2/"
    - {run: why, out: ['^Cause: .*targetPort 9000, .* listens on 80', '502']}

- id: gateways
  full: true
  source: https://gateway-api.sigs.k8s.io/concepts/api-overview/#attaching-routes-to-gateways
  world: cloud
  files:
    gateway.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec:
        gatewayClassName: nginx
        listeners: [{name: web, port: 80, protocol: HTTP, hostname: wiki.test}]
    route.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: wiki}
      spec:
        parentRefs: [{name: edge, namespace: default}]
        rules: [{backendRefs: [{name: wiki, port: 80}]}]
  steps:
    - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml
    - kubectl apply -f gateway.yaml -f route.yaml
    - {run: why httproute/wiki, out: '^Cause: Gateway edge refers to GatewayClass nginx, which does not exist'}
    - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/crds.yaml
    - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/default/deploy.yaml
    - sleep 40
    - "curl -s -H 'Host: wiki.test' http://203.0.113.10/"
    - {run: why, out: '^Cause: HTTPRoute wiki refers to Service wiki, which does not exist'}
    - kubectl create deployment wiki --image=nginx:1.27 --port=80; kubectl expose deployment wiki
    - {run: why, lacks: '^(Cause|Also): .*(Service|Gateway|HTTPRoute)'}
    - curl -s http://203.0.113.10/
    - {run: why, out: '^Cause: The request has Host 203.0.113.10, .* is for wiki.test'}
    - kubectl create namespace team; kubectl -n team apply -f route.yaml
    - {run: why httproute/wiki -n team, out: '^Cause: HTTPRoute wiki.*not allowed.*allowedRoutes.*Same'}
    - "sed 's/default}/default}, {name: spare}/' route.yaml | kubectl apply -f -"
    - {run: why httproute/wiki, out: '^Cause: HTTPRoute wiki refers to Gateway spare, which does not exist'}

- id: network-policies
  full: true
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  world: canal
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: guard}
      spec:
        podSelector: {matchLabels: {run: api}}
        ingress: [{from: [{podSelector: {matchLabels: {role: client}}}], ports: [{port: 8080}]}]
    egress.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed}
      spec:
        podSelector: {matchLabels: {role: client}}
        policyTypes: [Egress]
        egress: [{to: [{podSelector: {matchLabels: {run: api}}}]}]
  steps:
    - kubectl run api --image=nginx:1.27; kubectl expose pod api --port=8080 --target-port=80
    - kubectl run near --image=curlimages/curl --labels=role=client --command -- sleep 3600
    - kubectl create namespace far
    - kubectl -n far run far --image=curlimages/curl --labels=role=client --command -- sleep 3600
    - kubectl apply -f policy.yaml
    - {run: why networkpolicy/guard, out: '^Note: NetworkPolicy guard selects the pods api'}
    - {run: 'kubectl exec near -- curl -s -m 2 http://api:8080', exit: 28}
    - {run: why, out: ['^Cause: NetworkPolicy guard allows port 8080/TCP, but .* 80/TCP of Pod api', 'targetPort: 80']}
    - {run: why service/api, out: '^Cause: NetworkPolicy guard'}
    - sed s/8080/80/ policy.yaml | kubectl apply -f -
    - {run: 'kubectl -n far exec far -- curl -s -m 2 http://api.default:8080', exit: 28}
    - {run: why, out: ['^Cause: .*only namespace default, but Pod far is in far', namespaceSelector]}
    - kubectl exec near -- curl -s http://api:8080
    - {run: why, out: 'guard allows the connection from Pod near to Pod api, because spec.ingress\[0\] admits pods with role=client'}
    - kubectl apply -f egress.yaml
    - {run: 'kubectl exec near -- curl -s -m 2 http://api:8080', exit: 28}
    - {run: why, out: '^Cause: NetworkPolicy closed isolates Pod near for egress, and no rule allows DNS'}
    - "sed 's/run: api/app: api/' policy.yaml | kubectl apply -f -"
    - {run: why networkpolicy/guard, out: '^Cause: The spec.podSelector app=api .* api \(run=api\)', lacks: ^Also}

- id: policy-without-enforcement
  full: true
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#prerequisites
  world: minikube
  files:
    deny.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: deny}
      spec: {podSelector: {}}
  steps:
    - {run: kubectl run api --image=nginx:1.27; kubectl apply -f deny.yaml, notes: NetworkPolicy enforcement}
    - {run: why networkpolicy/deny, out: '^Cause: NetworkPolicy deny has no effect on Pod api'}

- id: proxy-pass-in-a-container
  source: https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_pass
  world: docker
  files:
    site.conf: |
      server {
        listen 80;
        location /v1/ { proxy_pass http://back; }
        location /v2/ { proxy_pass http://back/; }
      }
  steps:
    - docker network create site; docker run -d --name back --network site nginx:1.27
    - docker run -d --name front --network site -p 8080:80 -v ./site.conf:/etc/nginx/conf.d/default.conf nginx:1.27
    - curl -s http://localhost:8080/v2/
    - {run: why, lacks: '^Cause: front'}
    - curl -s http://localhost:8080/v1/
    - {run: why, out: ['^Cause: front passes /v1/ on without stripping its prefix', proxy_pass]}
