extension Sites {
  /// The manifests about bounds: of processor time, claims, replicas, disruptions and failures.
  static let policies = #"""
    === admin/resource/cpu-constraints.yaml
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: cpu-min-max-demo-lr
    spec:
      limits:
      - type: Container
        max:
          cpu: 800m
        min:
          cpu: 200m
    === admin/resource/cpu-constraints-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: constraints-cpu-demo
    spec:
      containers:
      - name: constraints-cpu-demo-ctr
        image: nginx
        resources:
          limits:
            cpu: "800m"
          requests:
            cpu: "500m"
    === admin/resource/cpu-constraints-pod-2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: constraints-cpu-demo-2
    spec:
      containers:
      - name: constraints-cpu-demo-2-ctr
        image: nginx
        resources:
          limits:
            cpu: "1.5"
          requests:
            cpu: "500m"
    === admin/resource/cpu-constraints-pod-3.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: constraints-cpu-demo-3
    spec:
      containers:
      - name: constraints-cpu-demo-3-ctr
        image: nginx
        resources:
          limits:
            cpu: "800m"
          requests:
            cpu: "100m"
    === admin/resource/cpu-constraints-pod-4.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: constraints-cpu-demo-4
    spec:
      containers:
      - name: constraints-cpu-demo-4-ctr
        image: vish/stress
    === admin/resource/cpu-defaults-pod-2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: default-cpu-demo-2
    spec:
      containers:
      - name: default-cpu-demo-2-ctr
        image: nginx
        resources:
          limits:
            cpu: "1"
    === admin/resource/cpu-defaults-pod-3.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: default-cpu-demo-3
    spec:
      containers:
      - name: default-cpu-demo-3-ctr
        image: nginx
        resources:
          requests:
            cpu: "0.75"
    === admin/resource/memory-constraints-pod-4.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: constraints-mem-demo-4
    spec:
      containers:
      - name: constraints-mem-demo-4-ctr
        image: nginx
    === admin/resource/quota-objects-pvc.yaml
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: pvc-quota-demo
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 3Gi
    === admin/resource/quota-objects-pvc-2.yaml
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: pvc-quota-demo-2
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 4Gi
    === security/example-baseline-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: nginx
    spec:
      containers:
      - name: nginx
        image: nginx
        ports:
        - containerPort: 80
    === application/hpa/php-apache.yaml
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: php-apache
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: php-apache
      minReplicas: 1
      maxReplicas: 10
      metrics:
      - type: Resource
        resource:
          name: cpu
          target:
            type: Utilization
            averageUtilization: 50
    === policy/zookeeper-pod-disruption-budget-minavailable.yaml
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: zk-pdb
    spec:
      minAvailable: 2
      selector:
        matchLabels:
          app: zookeeper
    === policy/zookeeper-pod-disruption-budget-maxunavailable.yaml
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: zk-pdb
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          app: zookeeper
    === controllers/job-pod-failure-policy-failjob.yaml
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: job-pod-failure-policy-failjob
    spec:
      completions: 8
      parallelism: 2
      backoffLimit: 6
      podFailurePolicy:
        rules:
        - action: FailJob
          onExitCodes:
            containerName: main
            operator: In
            values: [42]
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: docker.io/library/bash:5
            command: [bash, -c, 'echo "A bug will end this with 42."; sleep 30; exit 42']
    """#
}
