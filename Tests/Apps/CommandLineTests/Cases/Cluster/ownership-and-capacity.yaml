- id: a-job-releases-and-adopts-a-pod
  source: kubernetes, pkg/controller/job/job_controller.go (getPodsForJob)
  steps:
  - kubectl create job slow --image=busybox -- sleep 600
  - P=$(kubectl get pods -o name); U=$(kubectl get job slow -o jsonpath={.metadata.uid})
  - kubectl label $P batch.kubernetes.io/controller-uid-
  - {run: "kubectl get $P -o jsonpath='[{.metadata.ownerReferences}{.metadata.finalizers}]'", out: '\A\[\]'}
  - {run: kubectl get pods --no-headers | grep -c Running, out: ^2$}
  - kubectl label $P batch.kubernetes.io/controller-uid=$U
  - sleep 40
  - {run: kubectl get pods --no-headers | wc -l, out: ^1$}
  - {run: "kubectl get pods -o jsonpath='{..ownerReferences[0].name} {..finalizers[0]}'", out: ^slow batch.kubernetes.io/job-tracking}

- id: only-a-resize-changes-a-claim
  source: kubernetes, pkg/controller/volume/persistentvolume/pv_controller.go (updateClaimStatus)
  world: gke
  files:
    data.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: growing}
      provisioner: pd.csi.storage.gke.io
      allowVolumeExpansion: true
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: growing, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  steps:
  - kubectl apply -f data.yaml; sleep 30
  - V=$(kubectl get pvc data -o jsonpath={.spec.volumeName})
  - >-
    kubectl patch pv $V -p '{"spec":{"capacity":{"storage":"2Gi"}}}'; sleep 30
  - {run: 'kubectl get pvc data -o jsonpath={.status.capacity.storage}', out: ^1Gi}
  - >-
    kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"3Gi"}}}}'; sleep 30
  - {run: 'kubectl get pvc data -o jsonpath={.status.capacity.storage}', out: ^3Gi}
  - {run: 'kubectl get pv $V -o jsonpath={.spec.capacity.storage}', out: ^3Gi}
