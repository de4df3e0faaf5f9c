format: 1
name: gke
cluster: {cloud: true}
clock: {age: 300}
machines:
- &node
  name: gke-demo-default-pool-7c1f9a3e-6k2p
  address: 10.128.0.11
  cpu: 2
  labels: &labels
    cloud.google.com/gke-nodepool: default-pool
    node.kubernetes.io/instance-type: e2-standard-2
    topology.kubernetes.io/region: europe-west1
    topology.kubernetes.io/zone: europe-west1-b
  images:
  - include: preloaded-images
  - include: images/addons.yaml
- <<: *node
  name: gke-demo-default-pool-7c1f9a3e-q8xd
  address: 10.128.0.12
- <<: *node
  name: gke-demo-default-pool-7c1f9a3e-z4vn
  address: 10.128.0.13
  labels:
    <<: *labels
    topology.kubernetes.io/zone: europe-west1-c
objects:
- include: manifests/coredns.yaml
- include: metrics-server
- include: manifests/gke-storage.yaml
