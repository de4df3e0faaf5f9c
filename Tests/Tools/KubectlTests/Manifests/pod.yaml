apiVersion: v1
kind: Pod
metadata:
  name: two
  labels:
    app: two
spec:
  initContainers:
  - name: setup
    image: busybox:1.36
    command: ["sh", "-c", "echo ready"]
  containers:
  - name: web
    image: nginx:1.27
    ports:
    - containerPort: 80
    readinessProbe:
      httpGet:
        path: /
        port: 80
    resources:
      requests:
        cpu: 100m
        memory: 64Mi
  - name: clock
    image: busybox:1.36
    command: ["sh", "-c", "echo tick; echo tock; sleep 100000"]
    env:
    - name: NODE
      valueFrom:
        fieldRef:
          fieldPath: spec.nodeName
    - name: COLOUR
      value: blue
