apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels: {app: shop, side: left}
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: shop
        image: nginx:1.26
        env:
        - {name: COLOR, value: blue}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  ports:
  - {port: 8080}
