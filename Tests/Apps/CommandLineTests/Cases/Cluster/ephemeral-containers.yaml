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

- id: copy-takes-profile-and-flags
  source: kubectl, generatePodCopyWithDebugContainer in pkg/cmd/debug/debug.go
  steps:
  - kubectl run web --image=nginx
  - kubectl debug web --copy-to=copy --image=busybox -c d --profile=netadmin --env=A=b --image-pull-policy=IfNotPresent -- sleep 999
  - run: kubectl get pod copy -o jsonpath='{.spec.containers[1]}'
    out: [NET_ADMIN, '"name":"A","value":"b"', '"imagePullPolicy":"IfNotPresent"']
