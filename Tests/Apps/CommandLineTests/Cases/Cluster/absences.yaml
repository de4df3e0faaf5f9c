- id: a-missing-system-file-may-exist-in-the-real-image
  source: https://github.com/docker-library/mysql/blob/master/8.0/Dockerfile.oracle
  world: docker
  files:
    site.conf: "server { location /app { include koi-utf; } }"
    Dockerfile: |
      FROM alpine
      RUN cp /etc/sysctl.conf /tmp/
  steps:
  - {run: "docker run --rm mysql:8.0 cat /etc/my.cnf", exit: 1, notes: [the file /etc/my.cnf]}
  - {run: docker build -q ., exit: 1, notes: [/etc/sysctl.conf]}
  - run: docker run --rm -v $PWD/site.conf:/etc/nginx/conf.d/default.conf nginx nginx -t
    exit: 1
    notes: [/etc/nginx/koi-utf]

- id: a-missing-system-file-may-exist-on-a-real-node
  source: https://packages.debian.org/bookworm/amd64/procps/filelist
  world: kubeadm
  steps:
  - {run: ssh node-1 cat /etc/sysctl.conf, exit: 1, notes: [A real machine may have it]}
  - {run: ssh node-1 cat /etc/kubernetes/admin.conf, exit: 1}
  - {run: ssh node-1 test -f /etc/crontab, exit: 1}

- id: time-zones-and-nginx-parameter-files
  source: https://pkgs.alpinelinux.org/contents?name=tzdata
  world: docker
  files:
    site.conf: "server { location /app { include uwsgi_params; uwsgi_pass 127.0.0.1:3031; } }"
    Dockerfile: |
      FROM alpine
      RUN apk add --no-cache tzdata && cp /usr/share/zoneinfo/Asia/Shanghai /etc/localtime
  steps:
  - docker build -q -t shanghai .
  - {run: docker run --rm shanghai date, notes: [/etc/localtime]}
  - docker run --rm debian:12 sh -c 'ln -sf /usr/share/zoneinfo/Etc/UTC /etc/localtime && date'
  - run: docker run --rm -v $PWD/site.conf:/etc/nginx/conf.d/default.conf nginx nginx -t
    err: test is successful

- id: options-that-have-no-effect-get-a-note
  source: https://httpd.apache.org/docs/2.4/mod/mod_alias.html#redirect
  world: docker
  files:
    httpd.conf: "Listen 80\nDocumentRoot /usr/local/apache2/htdocs\nRedirect /old /new\n"
    compose.yaml: "services: {web: {image: nginx, tmpfs: ['/t:noexec']}}"
  steps:
  - docker run -d httpd:2.4
  - {run: "docker run -d -v $PWD/httpd.conf:/usr/local/apache2/conf/httpd.conf httpd:2.4", notes: [Redirect]}
  - {run: docker compose up -d, notes: [noexec]}

- id: an-absence-that-the-learner-caused-has-no-note
  source: https://docs.docker.com/engine/storage/tmpfs/
  world: docker
  steps:
  - {run: "docker run --rm alpine sh -c 'rm /etc/passwd; cat /etc/passwd'", exit: 1}
  - {run: docker run --rm alpine cat /etc/paswd, exit: 1}
  - {run: docker run --rm --tmpfs /etc/nginx nginx cat /etc/nginx/nginx.conf, exit: 1}
  - {run: docker run --rm alpine cat /app/settings.json, exit: 1}
  - docker run --rm alpine sh -c 'mkdir /opt/shop && cp /etc/passwd /opt/shop/users'

- id: a-built-in-role-that-the-model-lacks
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings
  steps:
  - {run: "kubectl get clusterrole system:controller:deployment-controller", exit: 1, notes: [built-in ClusterRole]}
  - {run: "kubectl create clusterrolebinding a --clusterrole=system:auth-delegator --user=ann", notes: [auth-delegator]}
  - {run: "kubectl create rolebinding b -n kube-system --role=extension-apiserver-authentication-reader --user=ann", notes: [built-in Role]}
  - {run: "kubectl get clusterrole system:node", notes: [more rules]}
  - {run: "kubectl get clusterrole system:made-up", exit: 1}
  - {run: kubectl delete clusterrole view && kubectl get clusterrole view, exit: 1}

- id: an-abridged-view-says-so-once
  source: https://man7.org/linux/man-pages/man5/proc_pid_status.5.html
  world: kubeadm
  steps:
  - kubectl run box --image=busybox:1.36 -- sleep 999
  - {run: kubectl exec box -- grep NoNewPrivs /proc/1/status, exit: 1, notes: [/proc/PID/status]}
  - kubectl exec box -- cat /proc/self/status
  - {run: kubectl logs -n kube-system kube-scheduler-control-plane, notes: ["component's log"]}

- id: a-mount-option-without-effect-has-a-note
  source: https://docs.docker.com/engine/storage/bind-mounts/#configure-bind-propagation
  world: docker
  files: {site/index.html: hello}
  steps:
  - {run: "docker run --rm --tmpfs /t:rw,noexec,size=1m alpine true", notes: [--tmpfs noexec]}
  - {run: "docker run --rm -v $PWD/site:/site:ro,rslave alpine true", notes: [--volume rslave]}
  - docker run --rm -v $PWD/site:/site:ro,rprivate alpine true

- id: a-termination-message-comes-from-its-path-or-the-log
  source: https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: report}
      spec:
        restartPolicy: Never
        containers:
        - {name: a, image: "busybox:1.36", command: [sh, -c, echo no database; exit 3], terminationMessagePolicy: FallbackToLogsOnError}
        - {name: b, image: "busybox:1.36", command: [sh, -c, echo no disk > /tmp/last; exit 3], terminationMessagePath: /tmp/last}
        - {name: c, image: "busybox:1.36", command: [sh, -c, echo no message; exit 3]}
  steps:
  - kubectl apply -f pod.yaml; sleep 20
  - run: kubectl get pod report -o jsonpath='{.status.containerStatuses[*].state.terminated.message}'
    out: [no database, no disk]
    lacks: [no message]

- id: the-controller-manager-needs-its-signing-key
  source: https://github.com/kubernetes/kubernetes/blob/v1.32.0/cmd/kube-controller-manager/app/controllermanager.go
  world: kubeadm
  steps:
  - ssh control-plane 'mv /etc/kubernetes/pki/sa.key /tmp/; crictl stop $(crictl ps -q --name kube-controller-manager)'; sleep 100
  - run: kubectl logs -n kube-system kube-controller-manager-control-plane
    out: [error reading key for service account token controller]

- id: scripts-convert-text-to-numbers
  source: https://docs.python.org/3/library/functions.html#int
  world: docker
  steps:
  - {run: "docker run --rm python:3.12 python -c 'print(int(\" 41\\n\") + 1, \"4\" * 2)'", out: [^42 44$]}
  - {run: "docker run --rm -e N=4 node:22 node -e 'const n = process.env.N; console.log(n * 2, 9 - n, n + 2)'", out: [^8 5 42$]}

- id: containers-are-chosen-by-a-wildcard
  source: https://github.com/kubernetes/kubectl/blob/v0.32.0/pkg/cmd/set/helper.go
  steps:
  - kubectl create deployment web --image=nginx --image=redis
  - kubectl set resources deploy/web -c 'ng*' --limits=cpu=1; kubectl set env deploy/web -c '*dis' A=b
  - run: kubectl get deploy web -o jsonpath='{range .spec.template.spec.containers[*]}{.name}:{.resources.limits.cpu}:{.env[0].name} {end}'
    out: ["nginx:1: redis::A"]

- id: values-that-only-a-closer-look-refuses
  source: kubernetes/kubernetes, pkg/apis/core/validation and pkg/apis/batch/validation
  files:
    gpu.yaml: |
      {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx, resources: {limits: {example.com/gpu: "0.5"}}}]}}
    job.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: a}
      spec:
        podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In, values: [42, 42]}}, {action: Ignore}]}
        template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}
    volume.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: a}
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: a.example, volumeHandle: a, nodeStageSecretRef: {name: a}}}
  kubernetes: "1.36"
  steps:
  - {run: kubectl create -f gpu.yaml, exit: 1, err: must be an integer}
  - {run: kubectl create -f job.yaml, exit: 1, err: ['Duplicate value: 42', one of OnExitCodes]}
  - {run: kubectl create -f volume.yaml, exit: 1, err: 'nodeStageSecretRef.namespace: Required'}

- id: output-without-a-newline-is-not-lost
  source: https://docs.python.org/3/library/sys.html#sys.exit
  world: docker
  steps:
  - run: docker run --rm python:3.12 python3 -c 'import time; print("a", end=" "); time.sleep(1); print("b")'
    out: ^a b$
  - {run: "docker run --rm python:3.12 python3 -c 'import sys; sys.exit(\"giving up\")'", exit: 1, err: giving up}

- id: an-empty-kube-system-names-another-world
  source: https://kubernetes.io/docs/concepts/architecture/#control-plane-deployment-options
  steps:
  - {run: kubectl get pods -n kube-system, err: No resources found, notes: --world kubeadm}
  - {run: kubectl get pods -n kube-system, err: No resources found}
