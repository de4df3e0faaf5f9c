apiVersion: v1
kind: Service
metadata:
  name: frontend
spec:
  type: LoadBalancer
  selector:
    app: hello
    tier: frontend
  ports:
  - port: 80
    targetPort: 80
