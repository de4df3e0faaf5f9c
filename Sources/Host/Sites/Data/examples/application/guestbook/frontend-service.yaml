apiVersion: v1
kind: Service
metadata:
  name: frontend
  labels:
    app: guestbook
    tier: frontend
spec:
  # where the cluster has load balancers:
  # type: LoadBalancer
  selector:
    app: guestbook
    tier: frontend
  ports:
  - port: 80
