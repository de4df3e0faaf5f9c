# What the recorded workflows in Tests/Development/Differential cannot show: notes, and pods that run.
- id: ignored-flag
  source: kubectl options
  steps:
  - {run: kubectl get namespaces -v=8, out: kube-system, exit: 0, notes: kubectl --v\.}
  - {run: kubectl get namespaces --v=0 --chunk-size=1 --server-print=true, out: kube-system, exit: 0}
  - {run: kubectl get namespaces --verbose, err: 'unknown flag: --verbose', exit: 1}

- id: refused-flag
  source: kubectl config set-credentials --help
  steps:
  - {run: kubectl config set-credentials cloud --exec-command=aws, exit: 1, notes: --exec-command}
  - {run: kubectl config get-users, lacks: cloud}
  - {run: kubectl config set-cluster lab --tls-server-name=lab.test, out: Cluster "lab" set, exit: 0}

- id: own-flag-with-the-name-of-a-global-one
  source: kubectl debug --help
  steps:
  - kubectl run web --image=nginx:1.27
  - {run: kubectl debug web --image=busybox:1.36 --profile=general, exit: 0}

- id: commands
  source: kubectl --help
  steps:
  - {run: kubectl completion bash, exit: 1, notes: kubectl completion}
  - {run: kubectl krew install ctx, err: unknown command, exit: 1, notes: kubectl krew}
  - {run: kubectl lst pods, err: unknown command, exit: 1}

- id: other-server
  source: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
  steps:
  - {run: 'kubectl get namespaces --server=https://127.0.0.1:6443', exit: 0}
  - kubectl config set-cluster kubernetes --server=https://127.0.0.1:6553
  - {run: kubectl get namespaces, err: '127.0.0.1:6553 was refused', exit: 1}

- id: kubeconfig-of-a-control-plane
  full: true
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  world: kubeadm
  steps:
  - {run: ssh control-plane KUBECONFIG=/etc/kubernetes/admin.conf kubectl get nodes, out: node-1, exit: 0}

- id: kustomization-keys
  source: kustomize v5.5, api/types/kustomization.go
  files:
    copy/kustomization.yaml: 'replacements: [{source: {kind: Service}}]'
    empty/kustomization.yaml: '{replacements: [], configMapGenerator: [{name: a}]}'
    typo/kustomization.yaml: 'replacement: []'
    remote/kustomization.yaml: 'resources: [github.com/shop/deploy/base]'
  steps:
  - {run: kubectl apply -k copy, exit: 1, notes: key replacements}
  - {run: kubectl kustomize empty, out: 'name: a-6ct58987ht', exit: 0}
  - {run: kubectl kustomize typo, err: unknown field "replacement", exit: 1}
  - {run: kubectl kustomize remote, exit: 1, notes: github.com/shop/deploy/base}

- id: replace-a-running-pod-with-its-export
  source: cli-runtime, resource/helper.go, CreateWithOptions
  steps:
  - kubectl run cache --image=redis:7
  - kubectl get pod cache -o yaml | sed 's/run:/role:/' > cache.yaml
  - {run: kubectl replace --force -f cache.yaml, out: pod/cache replaced, exit: 0}
  - {run: kubectl get pods -l role=cache, out: 'cache +1/1 +Running'}

- id: system-objects-come-back
  source: kubernetes, pkg/controlplane/controller/kubernetesservice and systemnamespaces
  steps:
  - kubectl delete service kubernetes
  - kubectl delete namespace kube-node-lease
  - sleep 70
  - {run: kubectl get service/kubernetes endpoints/kubernetes, out: ['10\.96\.0\.1 ', ':6443'], exit: 0}
  - {run: kubectl get namespace kube-node-lease, out: Active}

- id: grant-only-what-you-hold
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
  steps:
  - kubectl create rolebinding lead --clusterrole=admin --user=ann
  - {run: kubectl create rolebinding a --clusterrole=view --user=bob --as=ann, exit: 0}
  - {run: kubectl create rolebinding b --clusterrole=cluster-admin --user=bob --as=ann, err: not currently held, exit: 1}
  - kubectl create role binder --verb=bind --resource=clusterroles --resource-name=cluster-admin
  - kubectl create rolebinding binder --role=binder --user=ann
  - {run: kubectl create rolebinding b --clusterrole=cluster-admin --user=bob --as=ann, exit: 0}

- id: subject-without-a-namespace
  source: kubernetes, pkg/registry/rbac/validation/rule.go, appliesToUser
  steps:
  - kubectl create rolebinding robot --clusterrole=view --serviceaccount=x:robot --dry-run=client -o yaml | grep -v namespace | kubectl create -f -
  - {run: 'kubectl auth can-i list pods --as=system:serviceaccount:default:robot', out: ^yes}
  - {run: 'kubectl auth can-i list pods --as=system:serviceaccount:x:robot', out: ^no, exit: 1}
- id: a-client-side-patch-is-piped-to-apply
  source: kubectl patch --help
  steps:
  - kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml
  - kubectl patch --local -f web.yaml -p '{"spec":{"replicas":2}}' -o yaml | kubectl apply -f -
  - {run: kubectl get deployment web, out: ' 2/2 '}
  - kubectl patch deployment web --dry-run=client -p '{"spec":{"replicas":3}}' -o yaml | kubectl apply -f -
  - {run: kubectl get deployment web, out: ' 3/3 '}

- id: config-set-of-a-whole-entry
  source: kubectl, modifyConfig in pkg/cmd/config/set.go
  steps:
  - kubectl config set-cluster extra --server=https://127.0.0.1:6443
  - {run: kubectl config set clusters.extra x, exit: 1, err: '^error: can''t set a map to a value: map\[extra:0x'}
  - {run: kubectl config get-clusters, out: ^extra$}
  - kubectl config unset clusters.extra
  - {run: kubectl config get-clusters, lacks: extra}

- id: history-of-a-missing-revision
  source: kubectl, Run in pkg/cmd/rollout/rollout_history.go
  steps:
  - kubectl create deployment web --image=nginx
  - kubectl rollout status deployment/web
  - {run: kubectl rollout history deployment/web --revision=1 -o yaml, out: '^kind: ReplicaSet'}
  - {run: kubectl rollout history deployment/web --revision=9 -o yaml, exit: 1, err: unable to find the specified revision}

- id: history-as-objects
  source: kubectl, Run in pkg/cmd/rollout/rollout_history.go
  steps:
  - kubectl create deployment web --image=nginx
  - kubectl set image deployment/web nginx=nginx:1.27
  - {run: kubectl rollout history deployment/web --revision=1 -o yaml, out: 'revision: "1"', lacks: 'revision: "2"'}
  - {run: kubectl rollout history deployment/web -o yaml, out: '(?s)revision: "1".*^---$.*revision: "2"'}

- id: a-debug-copy-shares-processes
  source: kubectl, pkg/cmd/debug/profiles.go
  kubernetes: "1.36"
  steps:
  - kubectl run app --image=nginx
  - kubectl debug app --image=busybox --copy-to=a -- sleep 999
  - kubectl debug app --image=busybox --copy-to=b --profile=legacy -- sleep 999
  - kubectl debug app --image=busybox --copy-to=c --share-processes=false -- sleep 999
  - {run: kubectl exec a -c app -- cat /proc/1/cmdline, out: pause}
  - run: kubectl get pods a b c -o jsonpath='{range .items[*]}{.spec.shareProcessNamespace},{end}'
    out: ^true,,false,

- id: logs-add-no-newline
  source: kubernetes, staging/src/k8s.io/cri-client/pkg/logs/logs.go (parseCRILog)
  steps:
  - kubectl run once --image=busybox --restart=Never -- printf 'one\ntwo'
  - {run: kubectl logs once | wc -c, out: ^7$}
  - {run: kubectl logs once --tail=1 | wc -c, out: ^3$}
