apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: premium-rwo
  labels: {addonmanager.kubernetes.io/mode: EnsureExists}
provisioner: pd.csi.storage.gke.io
parameters: {type: pd-ssd}
allowVolumeExpansion: true
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard-rwo
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  labels: {addonmanager.kubernetes.io/mode: EnsureExists}
provisioner: pd.csi.storage.gke.io
parameters: {type: pd-balanced}
allowVolumeExpansion: true
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
