- id: controllers-react-between-clients
  source: each sequence works without a pause on a Kubernetes 1.34 control plane
  files:
    token.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: key, annotations: {kubernetes.io/service-account.name: default}}
      type: kubernetes.io/service-account-token
    start.sh: |
      set -e
      for name in east west; do
        kubectl create namespace $name
        kubectl run first --image=nginx -n $name
      done
  steps:
    - {run: kubectl create namespace lab && kubectl run p --image=nginx -n lab, out: '^pod/p created'}
    - {run: sh start.sh, out: '(?s)pod/first created.*pod/first created'}
    - {run: kubectl create namespace job & wait; kubectl run p --image=nginx -n job, out: '^pod/p created'}
    - {run: "on node-1 'kubectl create namespace far; kubectl run p --image=nginx -n far'", out: '^pod/p created'}
    - {run: kubectl create job once --image=busybox -- true && kubectl get pods -l job-name=once -o name, out: '^pod/once-'}
    - {run: "kubectl apply -f token.yaml && kubectl get secret key -o jsonpath={.data.token} | base64 -d", out: '^eyJ'}
    - {run: kubectl run new --image=nginx && kubectl get pod new, out: 'new\s+0/1\s+ContainerCreating'}

- id: commands-that-end-by-themselves-are-waited-for
  full: true
  source: references of kubectl delete, kubectl run, kubectl logs and docker run
  files:
    held.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, finalizers: [example.com/keep]}"
  steps:
    - kubectl create namespace lab; kubectl create deployment web --image=nginx -n lab
    - {run: kubectl delete namespace lab && kubectl create namespace lab, out: '^namespace/lab created', lacks: Ctrl-C}
    - {run: 'kubectl run p --image=nginx -n lab; sleep 900; kubectl delete namespace lab; echo "code $?"', out: '^code 0$', lacks: Ctrl-C}
    - run: kubectl run count -i --rm --restart=Never --image=busybox -- sh -c 'for n in 1 2 3 4; do sleep 2; echo n$n; done' && echo next
      out: ['^n4$', '^next$']
      lacks: Ctrl-C
    - kubectl run slow --restart=Never --image=busybox -- sh -c 'for n in $(seq 40); do sleep 3; done; echo last'
    - {run: kubectl logs -f slow && echo next, out: '^last\nnext$', lacks: Ctrl-C}
    - {run: docker run busybox sh -c 'sleep 200; echo last' && echo next, out: '^last\nnext$', lacks: Ctrl-C}
    - {run: docker run busybox sh -c 'sleep 30; exit 3', exit: 3, lacks: Ctrl-C}
    - {run: docker run busybox sleep 3600, err: 'kill %1'}
    - kubectl apply -f held.yaml
    - {run: kubectl delete -f held.yaml && echo next, exit: 130, err: keeps waiting, lacks: '^next$'}

- id: a-stopped-watch-ends-only-its-command
  source: POSIX shell, sequential and AND lists
  steps:
    - {run: 'kubectl get pods -w; echo "code $?"', out: '^code 130$', err: The watch ended}
    - {run: kubectl get pods -w && echo next, lacks: '^next$'}
    - {run: 'kubectl get nodes -w | tee nodes > /dev/null; cat nodes', out: '^node-1'}
    - {run: 'while true; do kubectl get configmaps -w; done', err: The watch ended}

- id: a-timeout-of-one-command-does-not-wake-the-next
  source: POSIX sleep
  steps:
    - run: >-
        kubectl run p --image=nginx; kubectl wait pod/p --for=condition=Ready --timeout=20s;
        start=$(date +%s); sleep 100; echo "slept $(($(date +%s) - start))"
      out: '^slept 100$'

- id: a-container-that-ends-kills-only-what-runs-in-it
  source: pid_namespaces(7); POSIX shell, sequential lists
  files:
    small.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: small}
      spec:
        containers: [{name: main, image: busybox, command: [sleep, "3600"], resources: {limits: {memory: 32Mi}}}]
    stop.sh: |
      code=$(kubectl exec web -- sh -c 'echo before; kill 1; sleep 5 > /tmp/x; echo inside' 2> err)
      echo "$? $code"
      cat err
  steps:
    - kubectl run web --image=nginx; kubectl apply -f small.yaml
    - {run: sh stop.sh, out: '^137 before\ncommand terminated with exit code 137$', lacks: inside}
    - {run: kubectl exec web -- kill 1 && echo sent, out: '^sent$'}
    - {run: 'kubectl exec small -- tail /dev/zero; echo "code $?"', out: '^code 137$'}
    - docker run -d --name box nginx; docker run -d --name brief busybox sleep 20
    - {run: 'docker exec brief sh -c "while true; do sleep 1; done" | cat; echo next', out: '^next$'}
    - docker exec -it box sh; echo "shell ended with $?"
    - {run: kill 1, out: '^shell ended with 137$'}
    - {run: "docker inspect -f '{{.State.Status}}' box", out: '^exited$'}
- id: a-client-follows-helm-template
  source: https://helm.sh/docs/helm/helm_template/
  world: single
  files:
    desk/Chart.yaml: "{apiVersion: v2, name: desk, version: 1.0.0}"
    desk/templates/map.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .Release.Name }} }}"
  steps:
  - {run: helm template one desk | kubectl apply -f -, out: ^configmap/one created$}
  - {run: helm template two desk > two.yaml && kubectl create -f two.yaml, out: ^configmap/two created$}
  - {run: helm install three desk --dry-run=client >/dev/null; helm install three desk, out: 'STATUS: deployed'}
  - {run: helm get manifest three | kubectl get -f - -o name, out: ^configmap/three$}
  - {run: helm list -q | xargs helm uninstall, out: uninstalled}
