extension Sites {
  /// The manifests that are patched, and those with a sidecar: `application/deployment-patch.yaml`, `application/job/`.
  static let workloads = #"""
    === application/deployment-patch.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: patch-demo
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: nginx
      template:
        metadata:
          labels:
            app: nginx
        spec:
          containers:
          - name: patch-demo-ctr
            image: nginx
          tolerations:
          - key: dedicated
            value: test-team
            effect: NoSchedule
    === application/deployment-retainkeys.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: retainkeys-demo
    spec:
      selector:
        matchLabels:
          app: nginx
      strategy:
        rollingUpdate:
          maxSurge: 30%
      template:
        metadata:
          labels:
            app: nginx
        spec:
          containers:
          - name: retainkeys-demo-ctr
            image: nginx
    === application/deployment-sidecar.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: myapp
      labels:
        app: myapp
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: myapp
      template:
        metadata:
          labels:
            app: myapp
        spec:
          initContainers:
          - name: logshipper
            image: alpine:latest
            restartPolicy: Always
            command: [sh, -c, tail -F /opt/logs.txt]
            volumeMounts:
            - name: data
              mountPath: /opt
          containers:
          - name: myapp
            image: alpine:latest
            command: [sh, -c, 'while true; do echo "logging" >> /opt/logs.txt; sleep 1; done']
            volumeMounts:
            - name: data
              mountPath: /opt
          volumes:
          - name: data
            emptyDir: {}
    === application/job/job-sidecar.yaml
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: myjob
    spec:
      template:
        spec:
          restartPolicy: Never
          initContainers:
          - name: logshipper
            image: alpine:latest
            restartPolicy: Always
            command: [sh, -c, tail -F /opt/logs.txt]
            volumeMounts:
            - name: data
              mountPath: /opt
          containers:
          - name: myjob
            image: alpine:latest
            command: [sh, -c, 'echo "logging" > /opt/logs.txt']
            volumeMounts:
            - name: data
              mountPath: /opt
          volumes:
          - name: data
            emptyDir: {}
    === application/job/indexed-job-vol.yaml
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: indexed-job
    spec:
      completions: 5
      parallelism: 3
      completionMode: Indexed
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: worker
            image: docker.io/library/busybox
            command: [rev, /input/data.txt]
            volumeMounts:
            - name: input
              mountPath: /input
          volumes:
          - name: input
            downwardAPI:
              items:
              - path: data.txt
                fieldRef:
                  fieldPath: metadata.annotations['batch.kubernetes.io/job-completion-index']
    """#
}
