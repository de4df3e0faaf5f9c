apiVersion: v1
kind: Pod
metadata:
  name: kubernetes-downwardapi-volume-example
  labels:
    zone: north
    cluster: training
    rack: r7
  annotations:
    build: nightly
    builder: pipeline
spec:
  containers:
  - name: client-container
    image: registry.k8s.io/busybox:1.27.2
    command: ["sh", "-c"]
    args:
    - |
      while :; do
        for file in /etc/podinfo/*; do
          echo "$file:"
          cat "$file"
          echo
        done
        sleep 5
      done
    volumeMounts:
    - name: podinfo
      mountPath: /etc/podinfo
  volumes:
  - name: podinfo
    downwardAPI:
      items:
      - path: "labels"
        fieldRef:
          fieldPath: metadata.labels
      - path: "annotations"
        fieldRef:
          fieldPath: metadata.annotations
