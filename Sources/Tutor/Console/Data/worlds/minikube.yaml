format: 1
name: minikube
cluster: {controlPlane: minikube}
clock: {age: 300}
machines:
- name: minikube
  address: 192.168.49.2
  cpu: 2
  memory: 4Gi
  annotations:
    kubeadm.alpha.kubernetes.io/cri-socket: unix:///var/run/containerd/containerd.sock
  labels:
    node-role.kubernetes.io/control-plane: ""
    node.kubernetes.io/exclude-from-external-load-balancers: ""
    minikube.k8s.io/name: minikube
    minikube.k8s.io/primary: "true"
    minikube.k8s.io/version: v1.35.0
  images:
  - include: images/control-plane.yaml
  - gcr.io/k8s-minikube/storage-provisioner:v5
  staticPods:
  - include: manifests/control-plane.yaml
    with:
      name: minikube
      address: 192.168.49.2
      etcdCluster: minikube=https://192.168.49.2:2380
objects:
- include: manifests/kube-proxy.yaml
  with: {apiServer: 192.168.49.2}
- include: manifests/coredns.yaml
- include: metrics-server-insecure-tls
- include: manifests/minikube-storage.yaml
