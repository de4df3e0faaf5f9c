- id: faults-lead-into-the-chart
  source: https://helm.sh/docs/topics/charts_hooks/
  files:
    c/Chart.yaml: "apiVersion: v2\nname: c\nversion: 0.1.0\n"
    c/values.yaml: "tag: '1.27'\ncreate: true\nname: options\nmode: a\nmarks: {}\n"
    c/templates/options.yaml: |
      {{ if .Values.create }}
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ .Values.name }} }
      data: {MODE: a, default.conf: 'server { listen 80; return 200 {{ .Values.mode }}; }'}
      {{ end }}
    c/templates/pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: {{ .Release.Name }}
        annotations: {{ toJson .Values.marks }}
      spec:
        containers:
        - name: app
          image: nginx:{{ .Values.tag }}
          env: [{name: MODE, valueFrom: {configMapKeyRef: {name: options, key: MODE}}}]
          volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]
        volumes: [{name: v, configMap: {name: options}}]
    hook.yaml: "marks: {helm.sh/hook: pre-install}\n"
    tag.yaml: "tag: 9.10\nname: other\n"
  steps:
  - {run: helm install one ./c -f hook.yaml --timeout 20s, exit: 1}
  - {run: why, out: '^Cause: Pod one is a pre-install hook'}
  - {run: helm install two ./c --set create=false; sleep 20}
  - {run: why pod/two, out: '^Cause: create is false'}
  - {run: helm upgrade two ./c --set name=two-options}
  - {run: why pod/two, out: '^Cause: The chart names its ConfigMap two-options'}
  - {run: helm upgrade two ./c --set mode=b; sleep 60; helm upgrade two ./c --set mode=c; sleep 120}
  - {run: why release/two, out: '^Note: .*nginx has not loaded'}
  - {run: helm install three ./c -f tag.yaml; sleep 20}
  - {run: why pod/three, out: '^Cause: tag is 9\.10, but .* prints 9\.1,'}
- id: reference-from-outside-a-kustomization
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  files:
    k/kustomization.yaml: "configMapGenerator: [{name: options, literals: [A=b]}]\n"
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec: {containers: [{name: app, image: nginx, envFrom: [{configMapRef: {name: options}}]}]}
  steps:
  - {run: kubectl apply -k k; kubectl apply -f pod.yaml; sleep 20}
  - {run: why, out: '^Cause: Kustomize renamed ConfigMap options'}
- id: node-tools
  source: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/
  world: kubeadm
  steps:
  - {run: ssh control-plane sudo kubeadm init, exit: 1}
  - {run: why, out: '^Cause: control-plane still has'}
  - {run: ssh control-plane sudo etcdctl member list, exit: 1}
  - {run: why, out: '^Cause: etcd requires mutual TLS'}
  - {run: ssh node-1 sudo kubeadm upgrade plan, exit: 1}
  - {run: why, out: '^Cause: node-1 has no /etc/kubernetes/admin.conf'}
  - {run: ssh node-1 sudo kubeadm reset -f}
  - &join {run: 'ssh node-1 sudo kubeadm join control-plane:6443 --token aaaaaa.bbbbbbbbbbbbbbbb --discovery-token-ca-cert-hash sha256:00', exit: 1}
  - {run: why, out: '^Cause: The cluster has no valid bootstrap token aaaaaa'}
  - {run: ssh control-plane sudo kubeadm token create aaaaaa.bbbbbbbbbbbbbbbb}
  - *join
  - {run: why, out: "^Cause: .*not the hash of this cluster's CA"}
- id: after-a-reset
  source: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
  world: kubeadm
  steps:
  - {run: ssh node-1 kubeadm reset -f; sleep 60}
  - {run: why node/node-1, out: '^Fix: Set up node-1 with kubeadm join\.', lacks: systemctl start}
  - {run: ssh node-1 $(ssh control-plane kubeadm token create --print-join-command); sleep 30}
  - {run: kubectl get node node-1, out: ' Ready'}
  - {run: ssh control-plane kubeadm reset -f}
  - {run: kubectl get nodes, exit: 1}
  - {run: why, out: '^Fix: Set up control-plane with kubeadm init\.', lacks: yaml back}
- id: control-plane-node-rejoins
  source: CreateMirrorPod in pkg/kubelet/pod/mirror_client.go, which needs the UID of the current Node
  world: ha
  steps:
  - {run: ssh cp-3 kubeadm reset -f; sleep 60}
  - {run: why node/cp-3, out: '^Fix: Set up cp-3 with kubeadm join --control-plane\.'}
  - {run: kubectl delete node cp-3; sleep 90}
  - {run: key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)}
  - {run: kubectl get pods -n kube-system -w --output-watch-events > events &}
  - {run: ssh cp-3 $(ssh cp-1 kubeadm token create --print-join-command) --control-plane --certificate-key $key; sleep 30}
  - {run: kubectl get pod -n kube-system kube-scheduler-cp-3, out: 1/1 +Running}
  - {run: grep -c 'ADDED.*kube-scheduler-cp-3' events, out: ^1$}
