- id: a-repair-is-confirmed-once
  source: Kubernetes documentation, Debug Services
  steps:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80 --target-port=81
    - {run: why, out: '\ACause: .*targetPort 81'}
    - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":82}]}}'
    - {run: why, out: '\ACause: .*targetPort 82'}
    - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    - {run: why node/node-1, lacks: Repaired}
    - {run: why service/web, out: '\ARepaired: Service web .*targetPort.*\nNo other problem found\.\n\Z'}
    - {run: why, out: '\ANo problem found\.\nLatest change:\n'}
- id: a-repair-that-waits-for-a-restart
  source: Kubernetes documentation, Pod Lifecycle
  steps:
    - kubectl run caller --image=curlimages/curl -- sh -c 'curl -sS http://stock && sleep 9999'; sleep 330
    - {run: why, out: '\ACause: .*stock'}
    - kubectl run stock --image=nginx --port=80 --expose
    - {run: why, out: '\ARepaired: Service stock exists now\.\nWaiting: .*restarts in \d+ s'}
- id: a-hidden-or-deleted-fault-is-not-repaired
  source: Docker Official Image postgres, POSTGRES_PASSWORD
  steps:
    - kubectl run db --image=postgres:16; sleep 20
    - {run: why, out: '\ACause: .*POSTGRES_PASSWORD'}
    - kubectl delete pod db; kubectl run db --image=postgres:999
    - {run: why, out: '\ACause: .*999'}
    - kubectl delete pod db
    - {run: why, out: '\ANo problem found'}
- id: a-refused-command-is-tried-again-on-a-copy
  source: Kubernetes documentation, Using RBAC Authorization
  steps:
    - {run: kubectl create configmap notes --as=ann, exit: 1}
    - {run: why, out: '\ACause: .*ann'}
    - kubectl create rolebinding ann --clusterrole=edit --user=ann
    - {run: why, out: '\ARepaired: `kubectl create configmap notes --as=ann` works now'}
    - {run: kubectl get configmap notes, exit: 1}
- id: a-wrong-edit-during-a-back-off-is-no-repair
  source: Docker Official Image postgres, POSTGRES_PASSWORD
  world: single
  steps:
    - kubectl create configmap db --from-literal=A=1; kubectl create deployment db --image=postgres:16 --replicas=0
    - kubectl set env deployment/db --from=configmap/db; kubectl scale deployment db --replicas=1; sleep 170
    - {run: why, out: '\ACause: .*POSTGRES_PASSWORD'}
    - kubectl patch configmap db -p '{"data":{"A":"2"}}'
    - {run: why, out: '\ACause: .*POSTGRES_PASSWORD'}
- id: a-fix-names-the-helm-value
  source: The chart that helm create writes
  world: single
  steps:
    - helm create site; helm install site ./site --set service.port=8081; sleep 45
    - {run: why, out: 'Fix: .*the Helm value to change is service\.port'}
- id: a-slow-start-within-its-startup-probe-is-a-wait
  source: Kubernetes documentation, Configure Liveness, Readiness and Startup Probes
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: late}
      spec:
        containers:
        - name: late
          image: busybox:1.36
          command: [sh, -c, "sleep 400; httpd -f -p 81"]
          startupProbe: {tcpSocket: {port: 81}, failureThreshold: 50}
  steps:
    - kubectl apply -f pod.yaml; sleep 130
    - {run: why, out: ['\AWaiting: .*within 240 s', 'sleep 240']}
    - 'kubectl delete pod late; sed "s/port: 81/port: 82/" pod.yaml | kubectl apply -f -; sleep 130'
    - {run: why, out: '\ACause: '}
- id: a-mount-source-that-became-a-file-needs-a-start
  source: Docker documentation, Bind mounts
  files:
    compose.yaml: 'services: {web: {image: nginx, volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]}}'
  steps:
    - {run: docker compose up -d, exit: 1}
    - {run: why, out: '\ACause: .*directory'}
    - rmdir site.conf; echo 'server {}' > site.conf
    - {run: why, out: 'Fix: Run docker compose up -d'}
