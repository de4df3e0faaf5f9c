apiVersion: v1
kind: ConfigMap
metadata:
  name: Wrong_Name
---
apiVersion: v1
kind: Pod
metadata:
  name: fine
spec:
  containers:
  - {name: c, image: "nginx:1.25", imagePolicy: x}
---
apiVersion: v1
kind: Widget
metadata:
  name: w
