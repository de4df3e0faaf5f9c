- id: typed-selector
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
  steps:
    - kubectl run live --image=nginx:1.27 --labels=env=prod
    - kubectl run trial --image=nginx:1.27 --labels=env=qa
    - kubectl run bare --image=nginx:1.27
    - kubectl get pods -l 'env notin (prod)'
    - run: picture selector pods labels
      out: ['selector env notin \(prod\)', '→ Pod bare .*✓ no env', '→ Pod trial .*✓ env=qa', 'Pod live .*✗ env=prod']
      lacks: → Pod live

- id: probe-failures
  source: https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
        - name: web
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 5, failureThreshold: 4}
  steps:
    - kubectl apply -f pod.yaml
    - sleep 10
    - {run: picture pod/shop containers, lacks: failures}
    - kubectl exec shop -- rm /usr/share/nginx/html/index.html
    - sleep 10
    - {run: picture pod/shop containers, out: 'readinessProbe failures: 2/4'}

- id: memory-limit
  source: https://docs.docker.com/engine/containers/resource_constraints/
  steps:
    - docker run -d --name leak --memory 64m alpine:3.20 tail /dev/zero
    - sleep 10
    - {run: picture container/leak, out: [memory limit 64 MiB, OOMKilled]}
