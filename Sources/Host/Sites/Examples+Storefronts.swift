extension Sites {
  /// The manifests of WordPress and MongoDB with what they need: `application/wordpress/`, `application/mongodb/`.
  static let storefronts = #"""
    === application/wordpress/mysql-deployment.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: wordpress-mysql
      labels:
        app: wordpress
    spec:
      clusterIP: None
      selector:
        app: wordpress
        tier: mysql
      ports:
      - port: 3306
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: mysql-pv-claim
      labels:
        app: wordpress
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 20Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: wordpress-mysql
      labels:
        app: wordpress
    spec:
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: wordpress
          tier: mysql
      template:
        metadata:
          labels:
            app: wordpress
            tier: mysql
        spec:
          containers:
          - name: mysql
            image: mysql:8.0
            env:
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: mysql-pass
                  key: password
            - name: MYSQL_DATABASE
              value: wordpress
            - name: MYSQL_USER
              value: wordpress
            - name: MYSQL_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: mysql-pass
                  key: password
            ports:
            - name: mysql
              containerPort: 3306
            volumeMounts:
            - name: mysql-persistent-storage
              mountPath: /var/lib/mysql
          volumes:
          - name: mysql-persistent-storage
            persistentVolumeClaim:
              claimName: mysql-pv-claim
    === application/wordpress/wordpress-deployment.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: wordpress
      labels:
        app: wordpress
    spec:
      type: LoadBalancer
      selector:
        app: wordpress
        tier: frontend
      ports:
      - port: 80
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: wp-pv-claim
      labels:
        app: wordpress
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 20Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: wordpress
      labels:
        app: wordpress
    spec:
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: wordpress
          tier: frontend
      template:
        metadata:
          labels:
            app: wordpress
            tier: frontend
        spec:
          containers:
          - name: wordpress
            image: wordpress:6.2.1-apache
            env:
            - name: WORDPRESS_DB_HOST
              value: wordpress-mysql
            - name: WORDPRESS_DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: mysql-pass
                  key: password
            - name: WORDPRESS_DB_USER
              value: wordpress
            ports:
            - name: wordpress
              containerPort: 80
            volumeMounts:
            - name: wordpress-persistent-storage
              mountPath: /var/www/html
          volumes:
          - name: wordpress-persistent-storage
            persistentVolumeClaim:
              claimName: wp-pv-claim
    === application/mongodb/mongo-deployment.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: mongo
      labels:
        app.kubernetes.io/name: mongo
        app.kubernetes.io/component: backend
    spec:
      replicas: 1
      selector:
        matchLabels:
          app.kubernetes.io/name: mongo
          app.kubernetes.io/component: backend
      template:
        metadata:
          labels:
            app.kubernetes.io/name: mongo
            app.kubernetes.io/component: backend
        spec:
          containers:
          - name: mongo
            image: mongo:4.2
            args: [--bind_ip, 0.0.0.0]
            resources:
              requests:
                cpu: 100m
                memory: 100Mi
            ports:
            - containerPort: 27017
    === application/mongodb/mongo-service.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: mongo
      labels:
        app.kubernetes.io/name: mongo
        app.kubernetes.io/component: backend
    spec:
      selector:
        app.kubernetes.io/name: mongo
        app.kubernetes.io/component: backend
      ports:
      - port: 27017
        targetPort: 27017
    """#
}
