- id: before-1.33
  kubernetes: "1.32"
  source: kubectl and kube-apiserver 1.32
  files: &files
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 0
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: c, image: nginx}]}
  steps:
  - {run: &quota kubectl create quota q --hard=pods=9; kubectl get quota, out: '^NAME +AGE +REQUEST +LIMIT$'}
  - run: &immutable |-
      kubectl apply -f db.yaml; kubectl patch sts db -p '{"spec":{"serviceName":"x"}}'
    err: "'updateStrategy', 'persistent"
    exit: 1
  - run: &history |-
      kubectl patch sts db -p '{"spec":{"revisionHistoryLimit":3}}'
    err: Forbidden
    exit: 1
  - {run: &address kubectl create service clusterip s --tcp=80 --clusterip=192.0.2.9, err: is not in the valid range, exit: 1}
  - {run: kubectl api-resources, out: StatefulSet}

- id: in-1.33
  source: kubectl and kube-apiserver 1.33.4
  kubernetes: "1.33"
  files: *files
  steps:
  - {run: *quota, out: '^NAME +REQUEST +LIMIT +AGE$'}
  - {run: *immutable, err: "'updateStrategy', 'revisionHistoryLimit', 'persistent", exit: 1}
  - {run: *history, out: patched$}
  - {run: *address, err: the provided network does not match the current range$, exit: 1}
  - {run: &name kubectl create quota bad --hard=cpus=1, err: 'Invalid value: cpus: must', exit: 1}
  - {run: kubectl config view, out: '^preferences: \{\}$'}
  - {run: kubectl get clusterrole view -o yaml, lacks: resourceclaims}
  - {run: &twice kubectl autoscale sts db --max=3; kubectl autoscale sts db --max=3, err: AlreadyExists, exit: 1}
  - run: &absent kubectl get sts db -o yaml > old.yaml; kubectl delete sts db; kubectl replace -f old.yaml
    err: '\(Conflict\).*UID in precondition'
    exit: 1
  - {run: kubectl api-versions, out: ^apps/v1$}
  - {run: kubectl api-resources --api-group=apps, out: StatefulSet}
  - {run: kubectl api-resources, out: StatefulSet, notes: newer kinds}

- id: in-1.34
  source: kubectl, kube-apiserver and the kubelet's messages of 1.34.3
  kubernetes: "1.34"
  files: *files
  steps:
  - kubectl create quota q --hard=pods=9,limits.cpu=1 -n kube-public
  - {run: kubectl get quota -A, out: ['^NAMESPACE +NAME +REQUEST +LIMIT +AGE$', '^kube-public +q +pods: 0/9 +limits.cpu: 0/1 +\d+s$']}
  - {run: *immutable, err: revisionHistoryLimit, exit: 1}
  - {run: *name, err: 'Invalid value: "cpus": must', exit: 1}
  - {run: kubectl set resources sts db --limits=ram=1Gi, err: 'Invalid value: "ram": must be a standard resource for containers', exit: 1}
  - {run: kubectl config view; cat ~/.kube/config, out: '^kind: Config$', lacks: preferences}
  - {run: "echo 'preferences: {}' > old.conf; kubectl config set-context c --kubeconfig=old.conf; cat old.conf", out: 'name: c', lacks: preferences}
  - {run: sed s/name:.db/name:\ new/ db.yaml | kubectl diff -f -, out: '^\+  template:', lacks: 'creationTimestamp: null', exit: 1}
  - {run: kubectl get --raw /apis/apps/v1/statefulsets, out: '"template":\{"metadata":\{"labels"', lacks: '"creationTimestamp":null'}
  - {run: *twice, err: 'incompatible with autoscaling/v1: empty input$', exit: 1}
  - {run: kubectl autoscale sts db --max=3 --cpu=100m, err: 'incompatible with autoscaling/v1: %!w\(<nil>\)$', exit: 1}
  - {run: kubectl autoscale sts db --max=3 --cpu=50%, err: AlreadyExists, exit: 1}
  - {run: *absent, err: '\(NotFound\)', exit: 1}
  - run: kubectl create role r --verb=get --resource=pods -o yaml > old.yaml; kubectl delete role r; kubectl replace -f old.yaml
    err: \(Conflict\)
    exit: 1
  - run: kubectl create rolebinding e --clusterrole=edit --user=lin; kubectl auth can-i --list --as=lin
    out: ['^resourceclaims.resource.k8s.io .*\[create .* watch\]$', '^resourceclaims.resource.k8s.io/status .*\[get list watch\]$']
  - {run: kubectl api-versions, out: ^apps/v1$, notes: newer kinds}
  - kubectl run web --image=nginx:1.27
  - {run: kubectl describe pod web, out: ['Created container: web$', Started container web$]}

- id: from-1.35
  full: true
  source: CHANGELOG-1.35.md; pkg/kubelet/events/resize.go; pkg/kubelet/images/image_manager.go
  world: kubeadm
  kubernetes: "1.35"
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        initContainers: [{name: setup, image: "nginx:1.27", command: ["true"]}]
        containers: [{name: c, image: "nginx:1.27", resources: {requests: {cpu: 100m}}}]
    more.yaml: "spec: {containers: [{name: c, resources: {requests: {cpu: 200m}}}]}"
  steps:
  - kubectl apply -f pod.yaml
  - kubectl wait --for=condition=Ready pod/web
  - kubectl patch pod web --subresource resize --patch-file more.yaml
  - sleep 3
  - run: kubectl describe pod web
    out:
    - 'initContainers\{setup\}: Container created$'
    - 'containers\{c\}: Container created$'
    - 'containers\{c\}: Container started$'
    - already present on machine and can be accessed by the pod$
    - 'ResizeStarted .*"generation":2'
    - 'ResizeCompleted .*"generation":2'
  - {run: ssh control-plane cat /etc/kubernetes/admin.conf, out: '^kind: Config\nusers:'}
  - kubectl proxy &
  - {run: curl -s localhost:8001/apis/apps/v1/deployments, out: '"template"', lacks: '"creationTimestamp": null'}

- id: flow-style-manifest-is-bad-json
  source: kubectl 1.32.3
  kubernetes: "1.32"
  steps:
    - run: &flow-style "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' | kubectl apply -f -"
      err: "json: offset 2: invalid character 'a'"
      exit: 1

- id: flow-style-manifest-falls-back-to-yaml
  source: kubectl 1.33.4
  kubernetes: "1.33"
  steps:
    - {run: *flow-style, out: configmap/a created}
    - run: >-
        (kubectl create cm b --dry-run=client -o json; echo ---; kubectl create cm c --dry-run=client -o yaml)
        | kubectl apply -f -
      out: 'configmap/b created\nconfigmap/c created'
    - run: "echo '{apiVersion: v1, kind: [}' | kubectl apply -f -"
      err: "json: offset 2: invalid character 'a'"
      exit: 1
