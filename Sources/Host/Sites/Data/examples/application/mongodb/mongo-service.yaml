apiVersion: v1
kind: Service
metadata:
  name: mongo
  labels:
    app.kubernetes.io/name: mongo
    app.kubernetes.io/component: backend
spec:
  selector:
    app.kubernetes.io/name: mongo
    app.kubernetes.io/component: backend
  ports:
  - port: 27017
    targetPort: 27017
