apiVersion: batch/v1
kind: Job
metadata:
  name: audit
spec:
  template:
    spec:
      serviceAccountName: audit
      restartPolicy: Never
      containers:
        - name: audit
          image: bitnami/kubectl
          command: [kubectl, get, services]
