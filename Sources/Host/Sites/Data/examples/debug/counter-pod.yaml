apiVersion: v1
kind: Pod
metadata:
  name: counter
spec:
  containers:
  - name: count
    image: busybox:1.28
    args:
    - sh
    - -c
    - |
      while :; do
        tick=$((tick + 1))
        echo "tick $tick at $(date +%T)"
        sleep 1
      done
