- id: users-of-catalog-images
  source: the images' Dockerfiles, and verifyRunAsNonRoot in pkg/kubelet/kuberuntime/security_context_others.go
  world: single
  steps:
  - {run: docker run -q --rm curlimages/curl id, out: '^uid=100\(curl_user\) gid=101\(curl_group\)'}
  - {run: docker run -q --rm --entrypoint id fluent/fluentd:v1.17.1, out: '^uid=100\(fluent\) gid=101\(fluent\)'}
  - {run: 'for image in memcached haproxy prom/prometheus grafana/grafana; do docker run -q --rm --entrypoint whoami $image; done', out: '\Amemcache\nhaproxy\nnobody\ngrafana\n'}
  - >-
    start() { kubectl run $1 --image=$2 --overrides="{\"spec\":{\"securityContext\":{\"runAsNonRoot\":true$3}}}" --command -- sleep 9999; };
    start named curlimages/curl; start given curlimages/curl ',"runAsUser":100'; start numeric nginxinc/nginx-unprivileged
  - {run: kubectl describe pod named, out: [CreateContainerConfigError, 'non-numeric user \(curl_user\)']}
  - {run: kubectl exec given -- sh -c 'id; echo $HOME'; kubectl exec numeric -- id, out: ['gid=101\(curl_group\)', ^/home/curl_user, 'uid=101\(nginx\) gid=101']}

- id: a-volume-hides-a-servers-configuration
  source: https://docs.docker.com/engine/storage/bind-mounts/#bind-mounting-over-existing-data
  world: single
  steps:
  - {run: docker run -q --tmpfs /usr/local/apache2/conf httpd, err: Could not open configuration file, exit: 1}
  - {run: docker run -q --tmpfs /etc/apache2 php:apache, err: Could not open configuration file, exit: 1}
  - {run: docker run -q --tmpfs /etc/mysql -e MYSQL_ROOT_PASSWORD=x mysql:8, err: Can't read dir, exit: 1}
  - {run: docker run -q --tmpfs /etc/docker/registry registry:2, err: configuration error, exit: 1}
  - {run: docker run -dq --tmpfs /usr/local/apache2/modules httpd, notes: apache2/modules}
  - {run: docker run -dq --tmpfs /usr/lib redis, notes: /usr/lib}
  - docker run -dq --name filled -v settings:/usr/local/apache2/conf httpd
  - {run: docker ps -f name=filled, out: 'Up '}
  - >-
    kubectl run store --image=registry:3 --restart=Never --override-type=strategic --overrides='{"spec":{"volumes":[{"name":"v","emptyDir":{}}],
    "containers":[{"name":"store","volumeMounts":[{"name":"v","mountPath":"/etc/distribution"}]}]}}'
  - {run: kubectl get pod store; kubectl logs store, out: [Error, 'open /etc/distribution/config.yml']}
