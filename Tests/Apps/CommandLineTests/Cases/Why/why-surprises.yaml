- id: claims-that-compete
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume
  world: minikube
  files:
    pv.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-8}
      spec: {accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}, storageClassName: hand, hostPath: {path: /mnt/8}}
    pvc.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data-2}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}, storageClassName: hand}
  steps:
  - kubectl apply -f pv.yaml -f pvc.yaml
  - sed s/2/8/g pvc.yaml | kubectl apply -f -
  - {run: why pvc/data-8, out: 'Cause: PersistentVolume disk-8 is Bound.*data-2', lacks: StorageClass}
  - sed s/8/2/g pv.yaml | kubectl apply -f -
  - {run: why pvc/data-8, out: 'Cause: .*disk-8 would fit .*data-2 took it first', lacks: Repaired}
  - "sed 's/2/3/g; s/hand/standard, volumeName: mine/' pvc.yaml | kubectl apply -f -"
  - {run: why pvc/data-3, out: turns off dynamic provisioning}
  - kubectl -n kube-system delete pod kube-scheduler-minikube
  - sleep 15
  - {run: why -n kube-system pod/kube-scheduler-minikube, out: ['Note: .*only mirrors a static pod', 'Fix: .*manifests/kube-scheduler.yaml']}
  - {run: why -n kube-system deploy/coredns, out: exists from the start, lacks: kube-apiserver creates}

- id: one-apply-several-effects
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
  files:
    api.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        replicas: 1
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            initContainers: [{name: seed, image: busybox, command: ["true"]}]
            containers: [{name: api, image: "nginx:1.26", resources: {limits: {memory: 64Mi}}}]
  steps:
  - kubectl apply -f api.yaml
  - "sed -i 's/replicas: 1/replicas: 2/; s/1.26/1.27/' api.yaml"
  - kubectl apply -f api.yaml
  - {run: why, out: 'scales Deployment api from 1 to 2\n.*old ReplicaSet is scaled before.*\n.*updates Deployment api'}
  - sed -i /replicas/d api.yaml
  - kubectl apply -f api.yaml
  - {run: why deploy/api .spec.replicas, out: [no longer sets replicas, 'Origin: .*removed the field']}
  - kubectl create namespace lab
  - kubectl -n lab create quota cap --hard=limits.memory=1Gi
  - kubectl -n lab apply -f api.yaml
  - {run: why -n lab deploy/api, out: [init container seed, 'initContainers\[0\].resources.limits'], lacks: 64Mi}
  - {run: why deploy/api, out: api, lacks: applied unchanged}

- id: tolerations-classes-and-request-ends
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  steps:
  - kubectl taint node node-2 gpu=yes:NoSchedule
  - >-
    kubectl run web --image=nginx:1.27 --overrides='{"spec":{"tolerations":[{"key":"gpu","operator":"Exists"}],
    "affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":
    [{"weight":9,"preference":{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["node-1"]}]}}]}}}}'
  - {run: why pod/web .spec.nodeName, out: allows node-2 but does not attract}
  - {run: why pod/web .status.qosClass, out: 'BestEffort.*no container has'}
  - kubectl run client --image=nginx:1.27
  - kubectl expose pod web --port=80 --target-port=81
  - {run: kubectl exec client -- curl -s web, exit: 7}
  - {run: why pod/client, out: 'Cause: .*81'}
  - kubectl run pinned --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-2"}}}'
  - {run: why pod/pinned, out: no toleration, lacks: DefaultTolerationSeconds}
