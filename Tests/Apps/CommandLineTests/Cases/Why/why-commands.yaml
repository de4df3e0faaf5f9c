- id: yaml-syntax
  source: YAML 1.1, sections 4.2 (indentation) and 9.1.3 (plain scalars)
  files:
    tab.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n\tname: a\ndata:\n\tk: v\n"
    space.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name:a\n  namespace: default\n"
    colon.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  motd: note: closed\n"
    indent.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: a
      spec:
        containers:
        - name: a
           image: nginx
  steps:
  - {run: kubectl apply -f tab.yaml, exit: 1}
  - {run: why, out: ['Line 4 of tab.yaml', 'not tabs']}
  - {run: kubectl apply -f space.yaml, exit: 1}
  - {run: why, out: ['Line 4 of space.yaml', 'a space after the key']}
  - {run: kubectl apply -f colon.yaml, exit: 1}
  - {run: why, out: ['Line 6 of colon.yaml', 'quotes']}
  - {run: kubectl apply -f indent.yaml, exit: 1}
  - {run: why, out: ['Line 8 of indent.yaml', '4 spaces, not 5']}

- id: rejected-manifests
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation
  files:
    level.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: nginx, volumes: []}], ports: [{containerPort: 80}]}
    typo.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: nginx, ports: [{port: 80}], env: [{name: PORT, value: 5}]}]}
    secret.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {word: sesame!}\n"
    old.yaml: "apiVersion: batch/v1beta1\nkind: CronJob\nmetadata: {name: a}\n"
    custom.yaml: "apiVersion: serving.example.dev/v1\nkind: Service\nmetadata: {name: a}\n"
    labels.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        replicas: 0
        selector: {matchLabels: {app: a}}
        template: {metadata: {labels: {app: b}}, spec: {containers: [{name: a, image: nginx}]}}
  steps:
  - {run: kubectl apply -f level.yaml, exit: 1}
  - {run: why, out: ['volumes; that field belongs in Pod.spec\.$', 'belongs in Pod.spec.containers\.$']}
  - {run: sed s/apiVersion/apiversion/ level.yaml | kubectl apply -f -, exit: 1}
  - {run: why, out: 'has apiversion, kind'}
  - {run: kubectl apply -f typo.yaml, exit: 1}
  - {run: why, out: ['env.value must be string', 'Quote it', 'containerPort']}
  - {run: kubectl apply -f secret.yaml, exit: 1}
  - {run: why, out: 'data.word must be base64', lacks: sesame}
  - {run: kubectl apply -f old.yaml, exit: 1}
  - {run: why, out: 'apiVersion: batch/v1,'}
  - {run: kubectl apply -f custom.yaml, exit: 1}
  - {run: why, out: CustomResourceDefinition}
  - {run: kubectl apply -f labels.yaml, exit: 1}
  - {run: why, out: 'labels of spec.selector.*"app":"a"'}
  - "sed 's/app: b/app: a/' labels.yaml | kubectl apply -f -"
  - {run: "sed 's/app: a/app: b/' labels.yaml | kubectl apply -f -", exit: 1}
  - {run: why, out: ['immutable part of spec.selector', 'delete Deployment a']}
  - {run: kubectl get deployment a -n kube-system, exit: 1}
  - {run: why, out: 'Add -n default'}
  - {run: kubectl create deployment a --image=nginx, exit: 1}
  - {run: why, out: 'already exists'}
  - {run: kubectl create configmap My_Map, exit: 1}
  - {run: why, out: only lowercase letters}
  - {run: kubectl create configmap a -n defualt, exit: 1}
  - {run: why, out: 'Namespace defualt.*nearest name is default'}

- id: admission
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  steps:
  - kubectl create quota few --hard=configmaps=1,limits.cpu=1
  - {run: kubectl create configmap a, exit: 1}
  - {run: why, out: 'limits configmaps to 1; 1 is in use'}
  - {run: kubectl run a --image=nginx, exit: 1}
  - {run: why, out: 'does not set: limits.cpu'}
  - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
  - {run: kubectl run a --image=nginx, exit: 1}
  - {run: why, out: ['level restricted', 'runAsNonRoot=true', RuntimeDefault]}
  - {run: "kubectl run a --image=nginx --overrides='{\"spec\":{\"serviceAccountName\":\"bot\"}}'", exit: 1}
  - {run: why, out: 'Pod a refers to ServiceAccount bot'}

- id: rbac
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  steps:
  - kubectl create serviceaccount bot
  - kubectl create role reader --verb=get,list --resource=pods,nodes
  - kubectl create rolebinding reads --role=reader --serviceaccount=default:bot
  - {run: why rolebinding/reads, out: No problem found}
  - {run: 'kubectl auth can-i delete pods --as=system:serviceaccount:default:bot', exit: 1}
  - {run: why, out: 'nearest rule has verbs'}
  - {run: 'kubectl auth can-i get pods --subresource=log --as=system:serviceaccount:default:bot', exit: 1}
  - {run: why, out: 'resources \[pods/log\]'}
  - {run: 'kubectl get nodes --as=system:serviceaccount:default:bot', exit: 1}
  - {run: why, out: ['cluster-wide', ClusterRoleBinding]}
  - {run: kubectl get pods --as=bot, exit: 1}
  - {run: why, out: 'for ServiceAccount default:bot, but the request came from bot'}
  - {run: kubectl get pods --as=stranger, exit: 1}
  - {run: why, out: No RoleBinding gives stranger}
  - |-
    kubectl run asker --image=curlimages/curl --command -- sh -c 'curl -sk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes.default/api/v1/namespaces/default/pods; sleep 999'
  - sleep 5
  - {run: why pod/asker, out: serviceAccountName}
  - kubectl create rolebinding all --role=reader --serviceaccount=default:default
  - {run: why pod/asker, out: Repaired}
  - kubectl create rolebinding lost --role=raeder --user=ann
  - {run: why rolebinding/lost, out: nearest name is reader}

- id: clients
  source: https://kubernetes.io/docs/tasks/debug/debug-cluster/troubleshoot-kubectl/
  files:
    go.sh: "echo hi\n"
  steps:
  - {run: grep absent go.sh, exit: 1}
  - {run: why, lacks: [Cause, failed]}
  - {run: ./go.sh, exit: 126}
  - {run: why, out: chmod \+x}
  - {run: kubectl get pods --context=prod, exit: 1}
  - {run: why, out: 'context "prod"'}
  - {run: 'kubectl get pods --server=https://127.0.0.1:6444', exit: 1}
  - {run: why, out: 'API server is at'}
  - {run: kubectl get pods --token=abc, exit: 1}
  - {run: why, out: not issued by this cluster}
  - {run: kubectl get pods --colour, exit: 1}
  - {run: why, out: ['cause is unknown', 'unknown flag']}
  - kubectl run a --image=nginx:0.0.404
  - {run: kubectl logs a, exit: 1}
  - {run: why, out: ['^Cause: .*0\.0\.404', 'The command failed']}
  - {run: kubectl wait --for=condition=Ready pod/a --timeout=2s, exit: 1}
  - {run: why, out: ['^Cause: .*0\.0\.404', 'timed out']}

- id: eviction
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/
  steps:
  - kubectl create deployment a --image=nginx
  - kubectl create pdb all --selector=app=a --min-available=1
  - run: >-
      kubectl drain $(kubectl get pod -o jsonpath='{.items[0].spec.nodeName}')
      --pod-selector=app=a --timeout=1s
    exit: 1
  - {run: why, out: '^Cause: PodDisruptionBudget all .*needs 1'}

- id: helm
  source: https://helm.sh/docs/chart_template_guide/control_structures/
  files:
    c/Chart.yaml: "apiVersion: v2\nname: c\nversion: 0.1.0\n"
    c/templates/pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers:
        - {name: a, image: "nginx:{{ .Values.image.tag }}"}
  steps:
  - {run: helm install one ./c, exit: 1}
  - {run: why, out: '\.Values\.image is not set'}
  - {run: helm install one ./c --set image.tag=0.0.404 --wait --timeout=5s, exit: 1}
  - {run: why, out: '^Cause: .*0\.0\.404'}
  - {run: why one, out: ['^Cause: .*0\.0\.404', 'Release one \(failed\)']}
  - {run: helm install one ./c --set image.tag=1.27, exit: 1}
  - {run: why, out: helm upgrade}
  - {run: helm install two ./c --set image.tag=1.27, exit: 1}
  - {run: why, out: release two did not create it}

- id: wrong-port-that-ends-in-443
  source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
  steps:
    - kubectl config set-cluster kubernetes --server=https://127.0.0.1:9443
    - {run: kubectl get pods, exit: 1, err: was refused}
    - {run: why, out: '^Cause: kubectl is configured for \S+:9443'}
