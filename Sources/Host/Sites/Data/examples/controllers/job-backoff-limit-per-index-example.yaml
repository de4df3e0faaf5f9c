apiVersion: batch/v1
kind: Job
metadata:
  name: job-backoff-limit-per-index-example
spec:
  completions: 10
  parallelism: 3
  completionMode: Indexed
  backoffLimitPerIndex: 1
  maxFailedIndexes: 5
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: example
        image: busybox:1.28
        command: ["sh", "-c", "if [ $((JOB_COMPLETION_INDEX % 2)) -eq 0 ]; then exit 1; fi; echo done"]
