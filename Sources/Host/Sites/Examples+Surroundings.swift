extension Sites {
  /// The manifests that tell a container of its resources, its settings and the names around it.
  static let surroundings = #"""
    === pods/inject/dapi-envars-container.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: dapi-envars-resourcefieldref
    spec:
      containers:
      - name: test-container
        image: registry.k8s.io/busybox:1.27.2
        command: [sh, -c]
        args:
        - while true; do echo; printenv MY_CPU_REQUEST MY_CPU_LIMIT MY_MEM_REQUEST MY_MEM_LIMIT; sleep 10; done
        resources:
          requests:
            memory: 32Mi
            cpu: 125m
          limits:
            memory: 64Mi
            cpu: 250m
        env:
        - name: MY_CPU_REQUEST
          valueFrom:
            resourceFieldRef:
              containerName: test-container
              resource: requests.cpu
        - name: MY_CPU_LIMIT
          valueFrom:
            resourceFieldRef:
              containerName: test-container
              resource: limits.cpu
        - name: MY_MEM_REQUEST
          valueFrom:
            resourceFieldRef:
              containerName: test-container
              resource: requests.memory
        - name: MY_MEM_LIMIT
          valueFrom:
            resourceFieldRef:
              containerName: test-container
              resource: limits.memory
      restartPolicy: Never
    === pods/inject/dapi-volume-resources.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: kubernetes-downwardapi-volume-example-2
    spec:
      containers:
      - name: client-container
        image: registry.k8s.io/busybox:1.27.2
        command: [sh, -c]
        args:
        - while true; do echo; for f in /etc/podinfo/*; do cat $f; echo; done; sleep 5; done
        resources:
          requests:
            memory: 32Mi
            cpu: 125m
          limits:
            memory: 64Mi
            cpu: 250m
        volumeMounts:
        - name: podinfo
          mountPath: /etc/podinfo
      volumes:
      - name: podinfo
        downwardAPI:
          items:
          - path: cpu_request
            resourceFieldRef:
              containerName: client-container
              resource: requests.cpu
              divisor: 1m
          - path: cpu_limit
            resourceFieldRef:
              containerName: client-container
              resource: limits.cpu
              divisor: 1m
          - path: mem_request
            resourceFieldRef:
              containerName: client-container
              resource: requests.memory
              divisor: 1Mi
          - path: mem_limit
            resourceFieldRef:
              containerName: client-container
              resource: limits.memory
              divisor: 1Mi
    === configmap/configure-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: configmap-demo-pod
    spec:
      containers:
      - name: demo
        image: alpine
        command: [sleep, "3600"]
        env:
        - name: PLAYER_INITIAL_LIVES
          valueFrom:
            configMapKeyRef:
              name: game-demo
              key: player_initial_lives
        - name: UI_PROPERTIES_FILE_NAME
          valueFrom:
            configMapKeyRef:
              name: game-demo
              key: ui_properties_file_name
        volumeMounts:
        - name: config
          mountPath: /config
          readOnly: true
      volumes:
      - name: config
        configMap:
          name: game-demo
          items:
          - key: game.properties
            path: game.properties
          - key: user-interface.properties
            path: user-interface.properties
    === service/networking/hostaliases-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: hostaliases-pod
    spec:
      containers:
      - name: cat-hosts
        image: busybox:1.28
        command: [cat, /etc/hosts]
      restartPolicy: Never
      hostAliases:
      - ip: 127.0.0.1
        hostnames: [foo.local, bar.local]
      - ip: 10.1.2.3
        hostnames: [foo.remote, bar.remote]
    === service/networking/custom-dns.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: dns-example
    spec:
      containers:
      - name: test
        image: nginx
      dnsPolicy: None
      dnsConfig:
        nameservers: [192.0.2.1]
        searches: [ns1.svc.cluster-domain.example, my.dns.search.suffix]
        options:
        - name: ndots
          value: "2"
        - name: edns0
    === admin/dns/busybox.yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: busybox
    spec:
      containers:
      - name: busybox
        image: busybox:1.28
        command: [sleep, "3600"]
    """#
}
