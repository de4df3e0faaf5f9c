- id: containers-and-mounts
  source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: report}
      spec:
        volumes: [{name: work, emptyDir: {}}]
        initContainers:
        - {name: setup, image: "busybox:1.36", command: [sleep, "120"]}
        - {name: proxy, image: "nginx:1.27", restartPolicy: Always}
        containers:
        - {name: app, image: "nginx:1.27", command: [sleep, "600"], volumeMounts: [{name: work, mountPath: /work}]}
  steps:
    - kubectl apply -f pod.yaml
    - sleep 5
    - run: picture pod/report
      out: 'init setup +Running\n.*sidecar proxy +Waiting\n.*container app +Waiting'
    - sleep 130
    - run: picture pod/report mounts
      out: ['init setup +Completed +exit code 0', 'container app +Running\s+/work ← work \(emptyDir\)']
      lacks: kube-api-access
    - {run: picture pod/report plain, lacks: sidecar}

- id: labels-and-images
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
  steps:
    - kubectl create deployment web --image=nginx:1.27
    - kubectl expose deployment web --port=80
    - kubectl run other --image=nginx:1.27 --labels=app=other
    - kubectl run bare --image=nginx:1.27
    - run: picture svc/web labels
      out: ['selector app=web', 'Pod web-.*✓ app=web', 'Pod other .*✗ app=other', 'Pod bare .*✗ no app']
      lacks: pod-template-hash
    - {run: picture rs/web-* labels, out: ✓ pod-template-hash=}
    - {run: picture deploy/web, lacks: nginx}
    - kubectl set image deployment/web nginx=docker.io/library/nginx:missing
    - run: picture deploy/web
      out: ['ReplicaSet .* nginx:1\.27', 'ReplicaSet .* nginx:missing']

- id: requests-and-scores
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: "3"}}}]
  steps:
    - kubectl taint node node-3 gpu=true:NoSchedule
    - kubectl apply -f pod.yaml
    - run: picture nodes pod/first scores
      out: ['node-1 .*✓ first: score \d+', 'node-2 .*✓ first: score \d+', 'untolerated taint']
    - sed s/first/second/ pod.yaml | kubectl apply -f -
    - sed s/first/third/ pod.yaml | kubectl apply -f -
    - run: picture nodes
      out: ['no node\n.*Pod third .*cpu 3', 'node-1 .*cpu 3000\+3000/4000m \[#{8}\+\+\]\s+✗ Insufficient cpu']
      lacks: memory
    - unplug node-1
    - sleep 60
    - run: picture nodes plain
      out: 'node-1 +NotReady.*\n.*Pod \w+ +not ready'

- id: references
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  steps:
    - kubectl create role reader --verb=get,list --resource=pods
    - kubectl create rolebinding read --role=reader --user=ann
    - run: picture rolebinding/read
      out: 'User ann\n +→ RoleBinding read\n +→ Role reader +get, list: pods'
    - kubectl create ingress shop --rule=shop.example/cart=cart:80
    - run: picture ingress/shop
      out: "shop.example/cart → Service cart +\\(doesn't exist\\)"
    - kubectl create secret generic login --from-literal=password=tulip --save-config
    - run: picture secret/login .data .data.password .metadata.annotations
      out: Secret login +password
      lacks: [tulip, dHVsaXA]

- id: failed-job
  source: https://kubernetes.io/docs/concepts/workloads/controllers/job/#job-termination-and-cleanup
  steps:
    - kubectl create job slow --image=busybox:1.36 -- sleep 600
    - run: picture job/slow
      out: Job slow +0/1 complete
    - "kubectl patch job slow -p 'spec: {activeDeadlineSeconds: 5}'"
    - sleep 60
    - run: picture job/slow
      out: Job slow +Failed
