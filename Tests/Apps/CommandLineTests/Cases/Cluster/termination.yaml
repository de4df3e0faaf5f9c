- id: a-pod-serves-during-its-hook
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
  world: single
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: shop, labels: {app: shop}}
      spec:
        terminationGracePeriodSeconds: 50
        initContainers: [{name: cache, image: redis, restartPolicy: Always}]
        containers: [{name: web, image: "nginx:1.27", lifecycle: {preStop: {HOOK}}}]
  steps:
  - kubectl run client --image=busybox:1.36 -- sleep 9999
  - "sed 's/HOOK/sleep: {seconds: 20}/' pod.yaml | kubectl apply -f -"
  - kubectl expose pod shop --port 80; IP=$(kubectl get service shop -o jsonpath={.spec.clusterIP})
  - run: >-
      kubectl port-forward pod/shop 8080:80 & sleep 1; kubectl delete pod shop --wait=false; sleep 5;
      kubectl exec client -- wget -qO- -T 2 $IP | grep -c '<h1>Welcome'; curl -sI localhost:8080 | head -1;
      kubectl exec shop -c cache -- redis-cli ping; kubectl exec shop -c web -- cat /proc/1/comm; kubectl logs shop -c web | grep -c '" 200 ';
      kill %1; sleep 20; kubectl get pods
    out: ['^1\nHTTP/1.1 200', '^PONG\nnginx\n2$', ^client]
    lacks: '^shop '
  - "sed 's/HOOK/exec: {command: [sh, -c, \"sleep 10; nginx -s quit\"]}/' pod.yaml | kubectl apply -f -"
  - run: >-
      kubectl delete pod shop --wait=false; sleep 5; kubectl exec client -- wget -qO- -T 2 $IP; sleep 10; kubectl get pods
    out: Welcome to nginx
    lacks: '^shop '

- id: a-container-serves-between-a-failed-probe-and-its-restart
  source: killContainer in pkg/kubelet/kuberuntime/kuberuntime_container.go
  world: single
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
        - name: web
          image: nginx:1.27
          livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1, failureThreshold: 1}
          lifecycle: {preStop: {exec: {command: [sleep, "20"]}}}
  steps:
  - kubectl apply -f pod.yaml
  - run: >-
      kubectl exec shop -- rm /usr/share/nginx/html/index.html; sleep 8; kubectl events | grep -c Killing;
      kubectl exec shop -- curl -sI localhost | head -1; sleep 20; kubectl get pod shop
    out: ['^1\nHTTP/1.1 403', 'Running +1 ']

- id: process-1-ignores-sigterm-without-a-handler
  source: pid_namespaces(7)
  world: single
  steps:
  - kubectl run files --image=python:3.12-slim -- python -m http.server 80
  - kubectl run shell --image=nginx:1.27 -- sh -c 'nginx; sleep 9999'
  - kubectl run client --image=busybox:1.36 -- sleep 9999
  - run: >-
      ips=$(kubectl get pod files shell -o jsonpath='{.items[*].status.podIP}'); kubectl delete pod files shell --wait=false; sleep 20;
      for ip in $ips; do kubectl exec client -- wget -qO- -T 2 $ip; done; sleep 15; kubectl get pods
    out: [Directory listing, Welcome to nginx]
    lacks: Terminating

- id: a-line-goes-on-after-its-container-is-gone
  source: POSIX shell, sequential lists
  world: single
  steps:
  - kubectl run cache --image=redis; kubectl run tools --image=curlimages/curl -- sleep 9999
  - run: (kubectl exec cache -- redis-cli ping; kubectl exec tools -- id -un; kubectl delete pod cache tools --now; sleep 5; echo done)
    out: ['^PONG\ncurl_user$', ^done]
