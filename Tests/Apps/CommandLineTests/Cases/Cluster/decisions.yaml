- id: volume-prune-keeps-named-volumes
  source: Docker documentation, docker volume prune
  steps:
  - docker volume create named; docker volume create
  - {run: docker volume prune -f, out: '^[0-9a-f]{64}$', lacks: named}
  - {run: docker volume ls -q, out: '\Anamed\n\Z'}
  - {run: docker volume prune -af, out: ^named$}

- id: host-ip-is-the-nodes-address
  source: Kubernetes documentation, Downward API
  world: minikube
  steps:
  - >-
    kubectl run web --image=nginx --override-type=strategic
    --overrides='{"spec":{"containers":[{"name":"web","env":[{"name":"HOST","valueFrom":{"fieldRef":{"fieldPath":"status.hostIP"}}}]}]}}'
  - {run: kubectl exec web -- printenv HOST, out: ^192\.168\.49\.2$}
  - {run: "kubectl get pod web -o jsonpath='{.status.hostIP}'", out: ^192\.168\.49\.2$}

- id: a-cronjob-keeps-its-newest-jobs
  source: Kubernetes documentation, CronJob, Jobs history limits
  steps:
  - kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
  - sleep 310
  - {run: kubectl get jobs -o name, out: '\A.*763\n.*764\n.*765\n\Z'}

- id: a-limit-range-minimum-allows-a-larger-limit
  source: kubernetes, plugin/pkg/admission/limitranger/admission.go (minConstraint)
  steps:
  - >-
    echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"r"},"spec":{"limits":[{"type":"Container",
    "min":{"cpu":"100m"},"default":{"cpu":"200m"}}]}}' | kubectl create -f -
  - {run: kubectl run web --image=nginx, out: created}

- id: pod-security-versions
  source: Kubernetes documentation, Pod Security Admission
  steps:
  - {run: kubectl label ns default pod-security.kubernetes.io/warn-version=v1.32, out: labeled}
  - {run: kubectl label ns default pod-security.kubernetes.io/audit-version=v1.x, exit: 1, err: must be "latest" or "v1.x"}

- id: a-new-node-gets-the-not-ready-taint-once
  source: kubernetes, plugin/pkg/admission/nodetaint/admission.go
  steps:
  - run: >-
      for effect in NoSchedule NoExecute; do
      echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"n"},"spec":{"taints":[{"key":"node.kubernetes.io/not-ready","effect":"'$effect'"}]}}'
      | kubectl create -f - --dry-run=server -o jsonpath='[{.spec.taints[*].effect}]'; done
    out: '\[NoSchedule\]\[NoExecute NoSchedule\]'

- id: a-container-name-starts-with-a-letter-or-digit
  source: moby, daemon/names/names.go
  steps:
  - docker create --name web- nginx
  - {run: docker run -d --name _web nginx, exit: 125, err: Invalid container name}

- id: swap-includes-memory
  source: moby, daemon/daemon_unix.go (verifyPlatformContainerResources)
  steps:
  - docker create -m 64m --memory-swap 64m nginx
  - {run: docker run -d -m 64m --memory-swap 32m nginx, exit: 125, err: Minimum memoryswap limit}

- id: a-swarm-keeps-a-manager-and-removes-a-network-by-name
  source: Docker documentation, Administer and maintain a swarm
  steps:
  - docker swarm init
  - {run: docker node demote workstation, exit: 1, err: attempting to demote the last manager}
  - docker network create -d overlay mesh
  - docker network rm mesh
  - docker network create -d overlay mesh

- id: a-server-with-an-input-still-serves
  source: Kubernetes API reference, Container, stdin
  steps:
  - >-
    kubectl run web --image=traefik/whoami --override-type=strategic --overrides='{"spec":{"containers":[{"name":"web","stdin":true}]}}'
  - {run: kubectl get pod web, out: 1/1 +Running +0}

- id: the-first-restart-after-a-start-error-has-no-back-off
  source: kubernetes, pkg/kubelet/kuberuntime/kuberuntime_manager.go (doBackOff)
  steps:
  - {run: 'kubectl run bad --image=nginx:1.27 --command -- /missing; sleep 7; kubectl get pod bad', out: 'CrashLoopBackOff +1 '}

- id: a-jobs-first-pod-is-not-a-retry
  source: Kubernetes documentation, Jobs, Controlling parallelism
  steps:
  - kubectl create job task --image=busybox -- sleep 300
  - {run: why, out: parallelism allows 1, lacks: retries}

- id: an-autoscaler-names-its-limit
  source: kubernetes, pkg/controller/podautoscaler/horizontal.go (convertDesiredReplicasWithRules)
  world: minikube
  steps:
  - kubectl create deployment busy --image=busybox --replicas=0 -- sh -c 'while true; do :; done'
  - kubectl set resources deploy/busy --requests=cpu=10m --limits=cpu=100m; kubectl scale deploy/busy --replicas=1
  - sleep 40
  - kubectl autoscale deploy/busy --max=30 --cpu-percent=50; kubectl wait hpa/busy --for=condition=ScalingLimited
  - {run: why deploy/busy .spec.replicas, out: scaling policy limits each step}
  - {run: kubectl describe hpa busy, out: ScalingLimited +True +ScaleUpLimit}

- id: endpoints-omit-a-terminating-pod
  source: kubernetes, pkg/controller/endpoint/endpoints_controller.go
  steps:
  - kubectl run app --image=busybox --port=80 --expose -- sleep 300
  - {run: 'kubectl delete pod app --wait=false; sleep 1; kubectl get endpoints app', out: <none>}
