apiVersion: apps/v1
kind: Deployment
metadata:
  name: pod-quota-demo
spec:
  replicas: 3
  selector:
    matchLabels:
      purpose: quota-demo
  template:
    metadata:
      labels:
        purpose: quota-demo
    spec:
      containers:
      - name: pod-quota-demo
        image: nginx
