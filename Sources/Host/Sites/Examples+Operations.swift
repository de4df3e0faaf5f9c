extension Sites {
  /// The manifests of tasks about operating a cluster: log agents, schedulers, ways to apply.
  static let operations = #"""
    === admin/logging/fluentd-sidecar-config.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: fluentd-config
    data:
      fluentd.conf: |
        <source>
          type tail
          tag count.format1
          path /var/log/1.log
          pos_file /var/log/1.log.pos
          format none
        </source>
        <source>
          type tail
          tag count.format2
          path /var/log/2.log
          pos_file /var/log/2.log.pos
          format none
        </source>
        <match **>
          type google_cloud
        </match>
    === admin/logging/two-files-counter-pod-agent-sidecar.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: counter
    spec:
      containers:
      - name: count
        image: busybox:1.28
        args:
        - /bin/sh
        - -c
        - |
          i=0
          while true; do
            echo "$i: $(date)" >> /var/log/1.log
            echo "$(date) INFO $i" >> /var/log/2.log
            i=$((i+1))
            sleep 1
          done
        volumeMounts:
        - name: varlog
          mountPath: /var/log
      - name: count-agent
        image: registry.k8s.io/fluentd-gcp:1.30
        env:
        - name: FLUENTD_ARGS
          value: -c /etc/fluentd-config/fluentd.conf
        volumeMounts:
        - name: varlog
          mountPath: /var/log
        - name: config-volume
          mountPath: /etc/fluentd-config
      volumes:
      - name: varlog
        emptyDir: {}
      - name: config-volume
        configMap:
          name: fluentd-config
    === admin/sched/pod1.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: no-annotation
      labels:
        name: multischeduler-example
    spec:
      containers:
      - name: pod-with-no-annotation-container
        image: registry.k8s.io/pause:3.8
    === admin/sched/pod2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: annotation-default-scheduler
      labels:
        name: multischeduler-example
    spec:
      schedulerName: default-scheduler
      containers:
      - name: pod-with-default-annotation-container
        image: registry.k8s.io/pause:3.8
    === admin/sched/pod3.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: annotation-second-scheduler
      labels:
        name: multischeduler-example
    spec:
      schedulerName: my-scheduler
      containers:
      - name: pod-with-second-annotation-container
        image: registry.k8s.io/pause:3.8
    === admin/snowflake-deployment.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: snowflake
      labels:
        app: snowflake
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: snowflake
      template:
        metadata:
          labels:
            app: snowflake
        spec:
          containers:
          - name: snowflake
            image: registry.k8s.io/serve_hostname
            imagePullPolicy: Always
    === application/nginx/nginx-deployment.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: my-nginx
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: nginx
      template:
        metadata:
          labels:
            app: nginx
        spec:
          containers:
          - name: nginx
            image: nginx:1.14.2
            ports:
            - containerPort: 80
    === application/nginx/nginx-svc.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: my-nginx-svc
      labels:
        app: nginx
    spec:
      type: LoadBalancer
      selector:
        app: nginx
      ports:
      - port: 80
    === application/ssa/nginx-deployment.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: nginx-deployment
      labels:
        app: nginx
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: nginx
      template:
        metadata:
          labels:
            app: nginx
        spec:
          containers:
          - name: nginx
            image: nginx:1.14.2
    === application/ssa/nginx-deployment-no-replicas.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: nginx-deployment
      labels:
        app: nginx
    spec:
      selector:
        matchLabels:
          app: nginx
      template:
        metadata:
          labels:
            app: nginx
        spec:
          containers:
          - name: nginx
            image: nginx:1.14.2
    === controllers/job-pod-failure-policy-example.yaml
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: job-pod-failure-policy-example
    spec:
      completions: 12
      parallelism: 3
      backoffLimit: 6
      podFailurePolicy:
        rules:
        - action: FailJob
          onExitCodes:
            containerName: main
            operator: In
            values: [42]
        - action: Ignore
          onPodConditions:
          - type: DisruptionTarget
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: docker.io/library/bash:5
            command: ["bash"]
            args:
            - -c
            - echo "Hello world!"; sleep 5; exit 42
    === pods/security/seccomp/ga/default-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: default-pod
      labels:
        app: default-pod
    spec:
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: test-container
        image: hashicorp/http-echo:1.0
        args: ["-text=just made some more syscalls!"]
        securityContext:
          allowPrivilegeEscalation: false
    === pods/storage/pv-duplicate.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: test
    spec:
      containers:
      - name: test
        image: nginx
        volumeMounts:
        - name: config
          subPath: html
          mountPath: /usr/share/nginx/html
        - name: config
          subPath: nginx.conf
          mountPath: /etc/nginx/nginx.conf
      volumes:
      - name: config
        persistentVolumeClaim:
          claimName: test-nfs-claim
    === secret/serviceaccount/mysecretname.yaml
    apiVersion: v1
    kind: Secret
    metadata:
      name: mysecretname
      annotations:
        kubernetes.io/service-account.name: myserviceaccount
    type: kubernetes.io/service-account-token
    === service/networking/dual-stack-default-svc.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: my-service
      labels:
        app.kubernetes.io/name: MyApp
    spec:
      selector:
        app.kubernetes.io/name: MyApp
      ports:
      - port: 80
    === service/networking/dual-stack-preferred-svc.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: my-service
      labels:
        app.kubernetes.io/name: MyApp
    spec:
      ipFamilyPolicy: PreferDualStack
      selector:
        app.kubernetes.io/name: MyApp
      ports:
      - port: 80
    === application/basic-daemonset.yaml
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: example-daemonset
    spec:
      selector:
        matchLabels:
          app.kubernetes.io/name: example
      template:
        metadata:
          labels:
            app.kubernetes.io/name: example
        spec:
          initContainers:
          - name: log-machine-id
            image: busybox:1.37
            command: ["sh", "-c", "cat /etc/machine-id > /var/log/machine-id.log"]
            volumeMounts:
            - name: machine-id
              mountPath: /etc/machine-id
              readOnly: true
            - name: log-dir
              mountPath: /var/log
          containers:
          - name: pause
            image: registry.k8s.io/pause
          volumes:
          - name: machine-id
            hostPath:
              path: /etc/machine-id
              type: File
          - name: log-dir
            hostPath:
              path: /var/log
    === controllers/job-pod-failure-policy-ignore.yaml
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: job-pod-failure-policy-ignore
    spec:
      completions: 4
      parallelism: 2
      backoffLimit: 0
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions:
          - type: DisruptionTarget
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: docker.io/library/bash:5
            command: ["bash"]
            args:
            - -c
            - echo "This pod succeeds in 90 seconds."; sleep 90
    === service/pod-with-graceful-termination.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: nginx-deployment
      labels:
        app: nginx
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: nginx
      template:
        metadata:
          labels:
            app: nginx
        spec:
          terminationGracePeriodSeconds: 120
          containers:
          - name: nginx
            image: nginx:latest
            ports:
            - containerPort: 80
            lifecycle:
              # outlasts the grace period, so nginx answers until it is killed
              preStop:
                exec:
                  command: ["/bin/sh", "-c", "sleep 180"]
    === service/explore-graceful-termination-nginx.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: nginx-service
    spec:
      selector:
        app: nginx
      ports:
      - port: 80
        targetPort: 80
    """#
}
