- id: kubectl-1.32
  kubernetes: "1.32"
  source: kubectl 1.32.3
  steps:
  - {run: kubectl version, out: ['Client Version: v1\.32\.4', 'Server Version: v1\.32\.13']}
  - {run: kubectl create deployment web --image=nginx:1.27 -o yaml, out: 'creationTimestamp: null'}
  - {run: kubectl autoscale deployment web --max=3 --cpu=50%, err: 'unknown flag: --cpu', exit: 1}
  - {run: kubectl get serviceaccount, out: '^NAME +SECRETS +AGE'}
  - {run: kubectl get servicecidrs, err: resource type, exit: 1}
  - {run: kubectl delete deployment web, out: '"web" deleted$'}

- id: a-script-gets-the-newest-release
  source: kubectl 1.36
  steps:
  - {run: kubectl version, out: 'Server Version: v1\.36\.'}

- id: kubectl-1.34
  source: kubectl 1.34.3
  kubernetes: "1.34"
  steps:
  - {run: kubectl create deployment web --image=nginx:1.27 -o yaml, lacks: 'creationTimestamp: null'}
  - run: kubectl autoscale deployment web --max=3 --cpu=50% --memory=200 --dry-run=client -o yaml
    out: [autoscaling/v2, 'averageUtilization: 50', 'averageValue: 200Mi']
  - {run: kubectl autoscale deployment web --max=3 --cpu=x%, err: 'invalid percentage value: x', exit: 1}
  - {run: kubectl autoscale deployment web --max=3 --cpu=5% --cpu-percent=5, err: mutually exclusive, exit: 1}
  - {run: kubectl autoscale deployment web --max=3 --cpu-percent=50, out: autoscaled, err: --cpu-percent has been deprecated}
  - {run: kubectl autoscale --help, out: "--cpu='':"}
  - {run: kubectl describe pods, out: ['^ +Optional: +false', '^Events:'], lacks: [ConfigMapOptional, 'spec\.containers']}
  - {run: kubectl get deployment web -o kyaml, err: unable to match a printer, exit: 1}
  - {run: kubectl get resourceclaims, notes: ResourceClaim, exit: 1}
  - {run: kubectl get ns --kuberc=rc.yaml, notes: --kuberc}
  - {run: kubectl delete deployment web, out: '"web" deleted from default namespace$'}
  - {run: kubectl delete namespace kube-node-lease --dry-run=client, out: '"kube-node-lease" deleted \(dry run\)$'}

- id: kubectl-1.36
  source: https://github.com/kubernetes/kubectl/tree/v0.36.0/pkg
  kubernetes: "1.36"
  steps:
  - kubectl create deployment web --image=nginx:1.27 --replicas=2 --save-config
  - {run: kubectl describe pods -l app=web, lacks: '^Events:'}
  - {run: kubectl describe pods -l app=web --show-events, out: 'spec\.containers\{nginx\}: '}
  - {run: kubectl describe deployment web, out: '^Events:'}
  - {run: kubectl describe serviceaccount default, out: Image pull secrets, lacks: [Mountable, Tokens]}
  - {run: kubectl get serviceaccount, out: ['^NAME +AGE$', '^default +\w+$']}
  - {run: kubectl get nodes -o wide, out: 'v1\.36\.3 .* \(amd64\) +containerd'}
  - kubectl set image deployment web nginx=nginx:1.28
  - {run: kubectl rollout undo deployment web, out: rolled back, err: deployments/web was previously managed}
  - run: kubectl create configmap a --from-literal=no=1 --dry-run=client -o kyaml
    out: '\A---\n\{\n  apiVersion: "v1",\n  data: \{\n    "no": "1",\n  \},\n'
  - kubectl run one --image=nginx:1.27
  - {run: kubectl debug one --image=busybox:1.36 -c shell, lacks: deprecated}
  - {run: kubectl get pod one -o yaml, out: SYS_PTRACE}
  - {run: kubectl kuberc view, notes: kuberc, exit: 1}

- id: control-plane-1.36
  full: true
  source: kubeadm's constants.go; etcdctl 3.6; the kubelet's pkg/kubelet/config/common.go
  world: kubeadm
  kubernetes: "1.36"
  steps:
  - {run: kubectl version, out: ['Client Version: v1\.36\.3', 'Server Version: v1\.36\.3']}
  - run: kubectl get pods -n kube-system -o yaml
    out: ['etcd:3\.6\.8-0', 'coredns:v1\.14\.2', 'kube-proxy:v1\.36\.3']
    lacks: 'v1\.32'
  - {run: kubectl get pods -A, lacks: ' 0/\d'}
  - {run: kubectl get configmap -n kube-system kubeadm-config -o yaml, out: 'kubernetesVersion: v1\.36\.3'}
  - {run: ssh control-plane kubeadm config images list, out: 'pause:3\.10\.2'}
  - run: ssh control-plane etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint status | cut -d, -f3,9
    out: '^ 3\.6\.8, true$'
  - {run: ssh control-plane etcdctl snapshot restore a.db --data-dir=/x, err: 'unknown flag: --data-dir', exit: 1}
  - "ssh node-1 'kubectl run s --image=nginx:1.27 --dry-run=client -o yaml > /tmp/s.yaml'"
  - "ssh node-1 \"sed 's/  dnsPolicy: .*/  serviceAccountName: default/' /tmp/s.yaml > /etc/kubernetes/manifests/s.yaml\""
  - {run: ssh node-1 journalctl -u kubelet, out: static pods may not reference serviceaccounts}
  - {run: kubectl get pod s-node-1, err: NotFound, exit: 1}

- id: upgrade-changes-behavior
  full: true
  source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
  world: kubeadm
  kubernetes: "1.35"
  steps:
  - {run: kubectl get nodes -o wide, lacks: '\(amd64\)'}
  - ssh control-plane sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
  - ssh control-plane 'apt-mark unhold kubeadm && apt-get update && apt-get install -y kubeadm'
  - {run: ssh control-plane kubeadm upgrade apply v1.36.3 -y, out: SUCCESS}
  - {run: kubectl version, out: ['Client Version: v1\.35\.7', 'Server Version: v1\.36\.3']}
  - {run: kubectl get nodes -o wide, out: '\(amd64\)'}

- id: gateway-api-1.6
  source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.6.1/config/crd/standard
  kubernetes: "1.36"
  files:
    route.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: TCPRoute
      metadata: {name: db}
      spec: {parentRefs: [{name: gw}]}
  steps:
  - run: kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml
    out: [backendtlspolicies, httproutes, listenersets, tcproutes, tlsroutes, udproutes]
  - {run: kubectl apply -f route.yaml, out: created, notes: TCPRoute}
