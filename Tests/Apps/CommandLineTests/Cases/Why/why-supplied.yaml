- id: a-page-outside-the-root-of-each-server
  source: Docker Official Images httpd and nginx
  files: {home.html: hello}
  steps:
    - docker run -d --name site -p 8081:80 -v $PWD/home.html:/srv/index.html httpd:2.4
    - curl -s localhost:8081
    - {run: why, out: '\ACause: .*/srv/index.html.*never opened.*/usr/local/apache2/htdocs'}
    - docker rm -f site; docker run -d -p 8082:80 -v $PWD/home.html:/usr/share/nginx/html/index.html -v $PWD/home.html:/srv/old.html nginx
    - curl -s localhost:8082/typo
    - {run: why, out: '\ACause: .*finds nothing', lacks: never opened}
- id: a-configuration-that-a-pod-never-includes
  source: Docker Official Image nginx, nginx.conf
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: site, mountPath: /etc/nginx/sites-enabled}]}]
        volumes: [{name: site, configMap: {name: site}}]
  steps:
    - kubectl create configmap site --from-literal=shop='server {}'; kubectl apply -f pod.yaml
    - kubectl exec web -- curl -s localhost
    - {run: why, out: '\ACause: .*sites-enabled/shop.*never opened.*conf.d/default.conf'}
- id: a-script-outside-the-init-folder
  source: Docker Official Image postgres, Initialization scripts
  files: {schema.sql: CREATE TABLE toys (id int);}
  steps:
    - docker run -d --name db -e POSTGRES_PASSWORD=x -v $PWD/schema.sql:/init/schema.sql postgres:16; sleep 10
    - {run: why, out: '\ANo problem'}
    - {run: docker exec db psql -U postgres -c 'select * from toys', exit: 1}
    - {run: why, out: '\ACause: .*/init/schema.sql.*docker-entrypoint-initdb.d'}
- id: credentials-from-a-file-stay-hidden
  source: Docker documentation, docker run --env-file
  files:
    app.env: "API_TOKEN=Walnut\nDB=postgres://app:Walnut@db/shop\n"
    new.env: "API_TOKEN=Walnuts\n"
  steps:
    - docker run -d --name web --env-file app.env nginx
    - {run: why web DB, out: 'postgres://app:•••@db', lacks: Walnut}
    - cp new.env app.env
    - {run: why, out: '\ACause: .*API_TOKEN changed', lacks: Walnut}
- id: a-password-that-compose-cut-short
  source: Compose specification, Interpolation
  files: {compose.yaml: 'services: {db: {image: "mysql:8.0", environment: {MYSQL_ROOT_PASSWORD: pine$cone}}}'}
  steps:
    - docker compose up -d; sleep 15
    - {run: "docker compose exec db mysql '-ppine$cone' -e 'select 1'", exit: 1}
    - {run: why, out: '\ACause: \$cone is not set', lacks: pine}
- id: an-image-tag-from-the-chart
  source: Helm, the chart that helm create writes
  steps:
    - "helm create blog; sed -i 's/^appVersion.*/appVersion: none/' blog/Chart.yaml; helm install blog blog; sleep 20"
    - {run: why deployment.apps/blog, out: ['Chart.yaml \(appVersion\)', image.repository or image.tag]}
- id: the-fix-fits-the-pod
  source: Kubernetes documentation, Define a Command and Arguments; Images
  steps:
    - kubectl run flags --image=python:3.12-alpine -- -u; sleep 20
    - {run: why pod/flags, out: ['\ACause: .*args', 'Fix: Name the program first'], lacks: entrypoint in args}
    - docker pull nginx; docker tag nginx own:1
    - kubectl run own --image=own:1 --image-pull-policy=Never
    - {run: why pod/own, out: 'Fix: .*imagePullPolicy'}
- id: an-access-review-names-its-binding
  source: kubernetes/plugin/pkg/auth/authorizer/rbac/rbac.go
  steps:
    - kubectl create rolebinding readers --clusterrole=view --user=ann
    - kubectl auth can-i get pods --as ann
    - {run: why, out: '\ANote: .*readers'}
