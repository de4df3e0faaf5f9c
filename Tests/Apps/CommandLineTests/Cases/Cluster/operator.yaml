- id: website-operator
  world: single
  source: The course's own operator
  steps:
    - kubectl apply -f https://charts.kubestep.example/website-operator.yaml
    - |
      echo '{"apiVersion":"kubestep.example/v1","kind":"Website","metadata":{"name":"blog"},"spec":{"replicas":2,"message":"hi"}}' | kubectl apply -f -
    - {run: kubectl get website blog, out: 'blog +2 +2'}
    - {run: kubectl exec deploy/blog -- curl -s localhost, out: ^hi$}
    - kubectl delete service blog
    - kubectl scale deployment blog --replicas=5
    - {run: "kubectl get deploy/blog svc/blog", out: '(?s)2/2.*service/blog'}
    - {run: kubectl -n website-system logs deploy/website-operator, out: Updating Deployment default/blog}
    - kubectl -n website-system scale deployment website-operator --replicas=0
    - kubectl patch website blog --type=merge -p '{"spec":{"replicas":1}}'
    - {run: kubectl get website blog, out: 'blog +1 +2'}
    - kubectl delete website blog
    - {run: "kubectl get deploy,cm blog --ignore-not-found", out: ^$}

- id: images-of-public-exercises
  world: single
  source: The exercises of bmuschko/ckad-crash-course
  steps:
    - docker run -d -p 8080:3000 bmuschko/nodejs-hello-world:1.0.0
    - {run: "curl -s localhost:8080", out: ^Hello World$}
    - {run: "docker run --rm alpine/curl:8.5.0 --version", out: ^curl}

- id: a-running-operator-sees-a-definition-that-is-created-again
  world: single
  source: client-go, tools/cache/reflector.go
  steps:
    - &install kubectl apply -f https://charts.kubestep.example/website-operator.yaml
    - kubectl delete crd websites.kubestep.example
    - *install
    - |
      echo '{"apiVersion":"kubestep.example/v1","kind":"Website","metadata":{"name":"blog"},"spec":{"replicas":2,"message":"hi"}}' | kubectl apply -f -
    - {run: kubectl get website blog, out: 'blog +2 +2'}
