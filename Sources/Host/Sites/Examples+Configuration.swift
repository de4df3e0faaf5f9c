extension Sites {
  /// The examples of the pages about ConfigMaps: manifests of pods that see a change (`deployments/`), and
  /// files to make them of.
  static let configuration = #"""
    === deployments/deployment-with-configmap-as-volume.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: configmap-volume
      labels:
        app.kubernetes.io/name: configmap-volume
    spec:
      replicas: 3
      selector:
        matchLabels:
          app.kubernetes.io/name: configmap-volume
      template:
        metadata:
          labels:
            app.kubernetes.io/name: configmap-volume
        spec:
          containers:
          - name: alpine
            image: alpine:3
            volumeMounts:
            - name: config-volume
              mountPath: /etc/config
            command:
            - /bin/sh
            - -c
            - 'while true; do echo "$(date) My preferred sport is $(cat /etc/config/sport)"; sleep 10; done'
          volumes:
          - name: config-volume
            configMap:
              name: sport
    === deployments/deployment-with-configmap-as-envvar.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: configmap-env-var
      labels:
        app.kubernetes.io/name: configmap-env-var
    spec:
      replicas: 3
      selector:
        matchLabels:
          app.kubernetes.io/name: configmap-env-var
      template:
        metadata:
          labels:
            app.kubernetes.io/name: configmap-env-var
        spec:
          containers:
          - name: alpine
            image: alpine:3
            env:
            - name: FRUITS
              valueFrom:
                configMapKeyRef:
                  name: fruits
                  key: fruits
            command:
            - /bin/sh
            - -c
            - 'while true; do echo "$(date) The basket is full of $FRUITS"; sleep 10; done'
    === deployments/deployment-with-configmap-two-containers.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: configmap-two-containers
      labels:
        app.kubernetes.io/name: configmap-two-containers
    spec:
      replicas: 3
      selector:
        matchLabels:
          app.kubernetes.io/name: configmap-two-containers
      template:
        metadata:
          labels:
            app.kubernetes.io/name: configmap-two-containers
        spec:
          containers:
          - name: nginx
            image: nginx
            volumeMounts:
            - name: shared-data
              mountPath: /usr/share/nginx/html
          - name: alpine
            image: alpine:3
            volumeMounts:
            - name: shared-data
              mountPath: /pod-data
            - name: config-volume
              mountPath: /etc/config
            command:
            - /bin/sh
            - -c
            - 'while true; do echo "$(date) My preferred color is $(cat /etc/config/color)" > /pod-data/index.html; sleep 10; done'
          volumes:
          - name: shared-data
            emptyDir: {}
          - name: config-volume
            configMap:
              name: color
    === deployments/deployment-with-configmap-and-sidecar-container.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: configmap-sidecar-container
      labels:
        app.kubernetes.io/name: configmap-sidecar-container
    spec:
      replicas: 3
      selector:
        matchLabels:
          app.kubernetes.io/name: configmap-sidecar-container
      template:
        metadata:
          labels:
            app.kubernetes.io/name: configmap-sidecar-container
        spec:
          initContainers:
          - name: alpine
            image: alpine:3
            restartPolicy: Always
            volumeMounts:
            - name: shared-data
              mountPath: /pod-data
            - name: config-volume
              mountPath: /etc/config
            command:
            - /bin/sh
            - -c
            - 'while true; do echo "$(date) My preferred color is $(cat /etc/config/color)" > /pod-data/index.html; sleep 10; done'
          containers:
          - name: nginx
            image: nginx
            volumeMounts:
            - name: shared-data
              mountPath: /usr/share/nginx/html
          volumes:
          - name: shared-data
            emptyDir: {}
          - name: config-volume
            configMap:
              name: color
    === deployments/deployment-with-immutable-configmap-as-volume.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: immutable-configmap-volume
      labels:
        app.kubernetes.io/name: immutable-configmap-volume
    spec:
      replicas: 3
      selector:
        matchLabels:
          app.kubernetes.io/name: immutable-configmap-volume
      template:
        metadata:
          labels:
            app.kubernetes.io/name: immutable-configmap-volume
        spec:
          containers:
          - name: alpine
            image: alpine:3
            volumeMounts:
            - name: config-volume
              mountPath: /etc/config
            command:
            - /bin/sh
            - -c
            - 'while true; do echo "$(date) The name of the company is $(cat /etc/config/company_name)"; sleep 10; done'
          volumes:
          - name: config-volume
            configMap:
              name: company-name-20150801
    === configmap/immutable-configmap.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: company-name-20150801
    data:
      company_name: "ACME, Inc."
    immutable: true
    === configmap/new-immutable-configmap.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: company-name-20240312
    data:
      company_name: "Fiktivesunternehmen GmbH"
    immutable: true
    === configmap/game.properties
    enemies=aliens
    lives=3
    enemies.cheat=true
    enemies.cheat.level=noGoodRotten
    secret.code.passphrase=UUDDLRLRBABAS
    secret.code.allowed=true
    secret.code.lives=30
    === configmap/ui.properties
    color.good=purple
    color.bad=yellow
    allow.textmode=true
    how.nice.to.look=fairlyNice
    === configmap/game-env-file.properties
    enemies=aliens
    lives=3
    allowed="true"

    # A comment and an empty line are passed over
    === configmap/ui-env-file.properties
    color=purple
    textmode=true
    how=fairlyNice
    """#
}
