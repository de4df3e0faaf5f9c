- id: restarts-reach-the-backoff-limit
  source: pastBackoffLimitOnFailure in pkg/controller/job/job_controller.go
  steps:
  - >-
    kubectl create job feed --image=busybox --dry-run=client -o json -- sh -c 'sleep 20; exit 1' |
    jq '.spec.backoffLimit = 1 | .spec.template.spec.restartPolicy = "OnFailure"' | kubectl create -f -
  - sleep 15
  - {run: kubectl describe job feed, lacks: BackoffLimitExceeded}
  - sleep 20
  - {run: kubectl describe job feed, out: Deleted pod}

- id: downward-variables-are-set-at-the-start
  source: https://kubernetes.io/docs/concepts/workloads/pods/downward-api/
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {track: canary}}
      spec:
        containers:
        - name: web
          image: busybox
          command: [sleep, '100']
          env: [{name: TRACK, valueFrom: {fieldRef: &track {fieldPath: "metadata.labels['track']"}}}]
          volumeMounts: [{name: info, mountPath: /info}]
        volumes: [{name: info, downwardAPI: {items: [{path: track, fieldRef: *track}]}}]
  steps:
  - kubectl apply -f pod.yaml; sleep 5
  - kubectl label pod web track=stable --overwrite; sleep 90
  - {run: kubectl exec web -- cat /info/track, out: ^stable$}
  - {run: kubectl exec web -- printenv TRACK, out: ^canary$}
  - sleep 30
  - {run: kubectl exec web -- printenv TRACK, out: ^stable$}

- id: default-actions-of-signals
  source: signal(7), the table of standard signals; bash(1), EXIT STATUS
  steps:
  - {run: 'sleep 100 & kill -HUP $!; wait $!; echo status $?', out: ^status 129$}
  - {run: 'sleep 100 & kill -USR1 $!; wait $!; echo status $?', out: ^status 138$}
  - {run: 'sleep 100 & kill $!; wait $!; echo status $?', out: ^status 143$}
  - {run: 'sleep 3 & kill -s WINCH $!; wait $!; echo status $?', out: ^status 0$}
  - {run: 'sleep 3 & kill -s SIGCHLD $!; wait $!; echo status $?', out: ^status 0$}
