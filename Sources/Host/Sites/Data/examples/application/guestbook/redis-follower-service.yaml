apiVersion: v1
kind: Service
metadata:
  name: redis-follower
  labels:
    app: redis
    role: follower
    tier: backend
spec:
  selector:
    app: redis
    role: follower
    tier: backend
  ports:
  - port: 6379
