- id: traps-run-once-and-to-their-end
  source: POSIX shell, trap and shell execution environment
  world: single
  files:
    loop.sh: |
      set -e
      clean() { for part in a b c; do sleep 1; echo "clean $part"; done; }
      trap clean EXIT
      sleep 1 &
      wait
      (echo inner)
      for round in 1 2 3; do sleep 1; done
      echo "stage $STAGE"
      false
  steps:
    - run: STAGE=one bash loop.sh; echo "code $? [$STAGE]"
      out: '\Ainner\nstage one\nclean a\nclean b\nclean c\ncode 1 \[\]$'
    - {run: 'env STAGE=two sh loop.sh; echo "[$STAGE]"', out: '^clean c\n\[\]$'}
    - {run: '(trap "echo last; exit 5" EXIT; echo first); echo "code $?"', out: '^first\nlast\ncode 5$'}
    - {run: "echo a/b:c | tr '/:' '--'", out: '^a-b-c$'}
    - >-
      kubectl run slow --image=busybox -- sh -c
      'trap "for n in 1 2 3; do echo drain \$n; sleep 1; done; sleep 9; exit" TERM; while true; do sleep 1; done'
    - {run: kubectl delete pod slow --wait=false; sleep 6; kubectl logs slow, out: '^drain 3$'}

- id: a-namespace-keeps-its-content-for-five-seconds
  source: namespaceDeletionGracePeriod in pkg/controller/namespace/namespace_controller.go
  world: single
  files:
    all.yaml: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: fair}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: tent, namespace: fair}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: till, namespace: fair}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: clown, namespace: fair}
  steps:
    - kubectl apply -f all.yaml
    - {run: kubectl delete -f all.yaml && kubectl apply -f all.yaml, out: '^serviceaccount/clown created$'}
    - run: kubectl delete namespace fair --wait=false; sleep 3; kubectl get namespace fair
      out: '^fair +Terminating'

- id: a-line-remembers-what-it-read-in-a-deleted-container
  source: POSIX shell, sequential lists
  world: single
  steps:
    - kubectl run guest --image=busybox --overrides='{"spec":{"securityContext":{"runAsUser":7}}}' -- sleep 9999
    - run: >-
        kubectl exec guest -- sh -c 'hostname -i; test -w /etc || sleep 1; df | grep -q /etc/hosts && sleep 1';
        kubectl delete pod guest --now; sleep 3; echo done
      out: '^done$'
    - docker run -d --name box debian sleep 9999; docker exec box useradd ann
    - {run: docker exec -u ann box whoami; docker rm -f box; sleep 1; echo done, out: '^ann\nbox\ndone$'}

- id: exec-from-a-pod-ends-with-its-target
  source: pid_namespaces(7)
  world: single
  steps:
    - kubectl create rolebinding editor --clusterrole=edit --serviceaccount=default:default
    - kubectl run target --image=nginx
    - >-
      kubectl run caller --image=bitnami/kubectl --restart=Never --command --
      sh -c 'kubectl exec target -- sleep 9999; echo "code $?"'
    - {run: sleep 5; kubectl delete pod target; sleep 2; kubectl logs caller, out: '^code 137$'}

- id: the-statefulset-tutorial-has-curl
  source: https://kubernetes.io/docs/tutorials/stateful-application/basic-stateful-set/#writing-to-stable-storage
  world: single
  steps:
    - kubectl run web --image=registry.k8s.io/nginx-slim:0.27
    - {run: kubectl exec web -- curl -s http://localhost/, out: nginx}
