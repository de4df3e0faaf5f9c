- id: several-objects
  source: kubectl 1.34.3
  files:
    two.yaml: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: left}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: right}}
  steps:
  - {run: kubectl create -f two.yaml --dry-run=server -o yaml, out: &separated '\AapiVersion[\s\S]*^---\napiVersion(?![\s\S]*---)'}
  - {run: kubectl create -f two.yaml --dry-run=client -o json, out: '^\}\n\{$', lacks: [^---, List]}
  - {run: kubectl create -f two.yaml --dry-run=client -o yaml | kubectl apply -f -, out: [left created, right created]}
  - {run: kubectl replace -f two.yaml -o yaml, out: *separated}
  - {run: kubectl annotate -f two.yaml a=b -o yaml, out: *separated}
  - {run: kubectl wait --for=create cm/left cm/right -o yaml, out: *separated}
  - {run: kubectl label -f two.yaml a=b -o yaml, out: ['name: left', 'name: right'], lacks: ^---}
  - {run: kubectl apply -f two.yaml -o yaml, out: '^kind: List$', lacks: ^---}
  - for name in a b; do kubectl create deployment $name --image=nginx --replicas=0; done
  - {run: kubectl set env deployment a b A=b --dry-run=client -o yaml, out: *separated}
  - {run: kubectl scale deployment a b --replicas=0 -o yaml, out: *separated}
  - {run: kubectl expose deployment a b --port=80 --dry-run=client -o yaml, out: *separated}
  - {run: kubectl rollout restart deployment a b -o yaml, out: 'name: b', lacks: ^---}
  - {run: kubectl run p --image=nginx --expose --port=80 --dry-run=client -o yaml | grep -c '^---', out: ^2$}

- id: describe-token
  source: kubectl pkg/describe/describe.go, describeSecret
  files:
    token.yaml: |
      apiVersion: v1
      kind: Secret
      type: kubernetes.io/service-account-token
      metadata: {name: login, annotations: {kubernetes.io/service-account.name: default}}
  steps:
  - kubectl apply -f token.yaml
  - run: kubectl auth whoami --kubeconfig=/dev/null -s https://127.0.0.1:6443 --insecure-skip-tls-verify --token=$(kubectl describe secret login | awk '/^token/ {print $2}')
    out: system:serviceaccount:default:default
  - {run: kubectl create secret generic plain --from-literal=token=abc; kubectl describe secret plain, out: '^token: +3 bytes$'}

- id: mounts-in-container-status
  source: kubelet 1.32.13
  steps:
  - kubectl run web --image=nginx:1.27
  - run: kubectl get pod web -o jsonpath={.status.containerStatuses[0].volumeMounts}
    out: '^\[\{"mountPath":"/var/run/secrets/kubernetes.io/serviceaccount","name":"kube-api-access-\w+","readOnly":true,"recursiveReadOnly":"Disabled"\}\]$'
