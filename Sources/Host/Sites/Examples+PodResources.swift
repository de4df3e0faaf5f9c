extension Sites {
  /// The manifests about requests and limits: `pods/qos/` and `pods/resource/`.
  static let podResources = #"""
    === pods/qos/qos-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: qos-demo
      namespace: qos-example
    spec:
      containers:
      - name: qos-demo-ctr
        image: nginx
        resources:
          limits:
            memory: "200Mi"
            cpu: "700m"
          requests:
            memory: "200Mi"
            cpu: "700m"
    === pods/qos/qos-pod-2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: qos-demo-2
      namespace: qos-example
    spec:
      containers:
      - name: qos-demo-2-ctr
        image: nginx
        resources:
          limits:
            memory: "200Mi"
          requests:
            memory: "100Mi"
    === pods/qos/qos-pod-3.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: qos-demo-3
      namespace: qos-example
    spec:
      containers:
      - name: qos-demo-3-ctr
        image: nginx
    === pods/qos/qos-pod-4.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: qos-demo-4
      namespace: qos-example
    spec:
      containers:
      - name: qos-demo-4-ctr-1
        image: nginx
        resources:
          requests:
            memory: "200Mi"
      - name: qos-demo-4-ctr-2
        image: redis
    === pods/resource/memory-request-limit.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: memory-demo
      namespace: mem-example
    spec:
      containers:
      - name: memory-demo-ctr
        image: polinux/stress
        resources:
          requests:
            memory: "100Mi"
          limits:
            memory: "200Mi"
        command: ["stress"]
        args: ["--vm", "1", "--vm-bytes", "150M", "--vm-hang", "1"]
    === pods/resource/memory-request-limit-2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: memory-demo-2
      namespace: mem-example
    spec:
      containers:
      - name: memory-demo-2-ctr
        image: polinux/stress
        resources:
          requests:
            memory: "50Mi"
          limits:
            memory: "100Mi"
        command: ["stress"]
        args: ["--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"]
    === pods/resource/memory-request-limit-3.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: memory-demo-3
      namespace: mem-example
    spec:
      containers:
      - name: memory-demo-3-ctr
        image: polinux/stress
        resources:
          requests:
            memory: "1000Gi"
          limits:
            memory: "1000Gi"
        command: ["stress"]
        args: ["--vm", "1", "--vm-bytes", "150M", "--vm-hang", "1"]
    === pods/resource/cpu-request-limit.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: cpu-demo
      namespace: cpu-example
    spec:
      containers:
      - name: cpu-demo-ctr
        image: vish/stress
        resources:
          requests:
            cpu: "0.5"
          limits:
            cpu: "1"
        args:
        - -cpus
        - "2"
    === pods/resource/cpu-request-limit-2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: cpu-demo-2
      namespace: cpu-example
    spec:
      containers:
      - name: cpu-demo-2-ctr
        image: vish/stress
        resources:
          requests:
            cpu: "100"
          limits:
            cpu: "100"
        args:
        - -cpus
        - "2"
    """#
}
