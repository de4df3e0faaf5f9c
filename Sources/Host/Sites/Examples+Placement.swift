extension Sites {
  /// The manifests about where pods may run: affinity, gates, extended resources, spreading.
  static let placement = #"""
    === pods/pod-with-node-affinity.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: with-node-affinity
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values: [antarctica-east1, antarctica-west1]
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 1
            preference:
              matchExpressions:
              - key: another-node-label-key
                operator: In
                values: [another-node-label-value]
      containers:
      - name: with-node-affinity
        image: registry.k8s.io/pause:3.8
    === pods/pod-with-pod-affinity.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: with-pod-affinity
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchExpressions:
              - key: security
                operator: In
                values: [S1]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchExpressions:
                - key: security
                  operator: In
                  values: [S2]
      containers:
      - name: with-pod-affinity
        image: registry.k8s.io/pause:3.8
    === pods/pod-with-scheduling-gates.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: test-pod
    spec:
      schedulingGates:
      - name: example.com/foo
      - name: example.com/bar
      containers:
      - name: pause
        image: registry.k8s.io/pause:3.6
    === pods/pod-without-scheduling-gates.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: test-pod
    spec:
      containers:
      - name: pause
        image: registry.k8s.io/pause:3.6
    === pods/resource/extended-resource-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: extended-resource-demo
    spec:
      containers:
      - name: extended-resource-demo-ctr
        image: nginx
        resources:
          requests:
            example.com/dongle: 3
          limits:
            example.com/dongle: 3
    === pods/resource/extended-resource-pod-2.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: extended-resource-demo-2
    spec:
      containers:
      - name: extended-resource-demo-2-ctr
        image: nginx
        resources:
          requests:
            example.com/dongle: 2
          limits:
            example.com/dongle: 2
    === pods/topology-spread-constraints/one-constraint.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: mypod
      labels:
        foo: bar
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            foo: bar
      containers:
      - name: pause
        image: registry.k8s.io/pause:3.1
    """#
}
