- id: every-ephemeral-container-runs
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/#ephemeral-container
  steps:
  - kubectl run web --image=nginx:1.27
  - kubectl debug web --image=busybox:1.36 -c first -- echo one
  - kubectl debug web --image=busybox:1.36 -c second -- sh -c 'echo two; sleep 600'
  - {run: "kubectl get pod web -o jsonpath='{.spec.ephemeralContainers[*].name}'", out: first second}
  - {run: kubectl logs web -c first, out: one}
  - {run: kubectl logs web -c second, out: two}
  - {run: kubectl exec web -c second -- echo inside, out: inside}
