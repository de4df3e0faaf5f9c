# The class's volume on Kubernetes, and a Pod that creates its folders and serves for backups and the command line.
# The teacher's page runs in a Pod that the hub starts; see values.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: kubestep-class
spec:
  # The storage class must support ReadWriteMany and file locks.
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 30Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: teacher
spec:
  automountServiceAccountToken: false
  # The same user and group as the students' Pods.
  securityContext: {runAsUser: 1000, fsGroup: 100}
  containers:
    - name: teacher
      image: registry.example.edu/kubestep-student:1
      command: [sh, -c, "mkdir -p assignments cache data teachers && exec sleep infinity"]
      workingDir: /class
      volumeMounts:
        - {name: class, mountPath: /class}
  volumes:
    - name: class
      persistentVolumeClaim: {claimName: kubestep-class}
