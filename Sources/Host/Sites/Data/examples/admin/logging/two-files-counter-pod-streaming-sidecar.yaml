apiVersion: v1
kind: Pod
metadata:
  name: counter
spec:
  containers:
  - name: count
    image: busybox:1.28
    args:
    - /bin/sh
    - -c
    - |
      cd /var/log
      while :; do
        tick=$((tick + 1))
        echo "tick $tick at $(date +%T)" >> 1.log
        echo "time=$(date +%T) level=info tick=$tick" >> 2.log
        sleep 1
      done
    volumeMounts:
    - name: varlog
      mountPath: /var/log
  - name: count-log-1
    image: busybox:1.28
    args: [tail, -F, -n, "+1", /var/log/1.log]
    volumeMounts:
    - name: varlog
      mountPath: /var/log
  - name: count-log-2
    image: busybox:1.28
    args: [tail, -F, -n, "+1", /var/log/2.log]
    volumeMounts:
    - name: varlog
      mountPath: /var/log
  volumes:
  - name: varlog
    emptyDir: {}
