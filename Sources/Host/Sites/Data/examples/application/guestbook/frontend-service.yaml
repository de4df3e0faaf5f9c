apiVersion: v1
kind: Service
metadata:
  name: frontend
  labels:
    app: guestbook
    tier: frontend
spec:
  # To get an external address, enable the next line.
  # type: LoadBalancer
  selector:
    app: guestbook
    tier: frontend
  ports:
  - port: 80
