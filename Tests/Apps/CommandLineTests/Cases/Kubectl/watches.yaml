- id: idle-watch-costs-no-time
  full: true
  source: docs/reference/prompt.md, Watch for changes
  steps:
  - kubectl run idle --image=busybox -- sh -c 'while true; do sleep 5; done'
  - start=$(date +%s)
  - {run: kubectl get pods -w, err: no change is coming}
  - {run: kubectl get nodes --watch, err: no change is coming}
  - {run: 'echo $(( $(date +%s) - start < 10 ))', out: ^1$}
- id: load-balancer-address
  full: true
  source: Kubernetes documentation, Create an External Load Balancer
  world: cloud
  steps:
  - kubectl create service loadbalancer shop --tcp=80
  - {run: kubectl get svc shop -w 2>/dev/null, out: [<pending>, 203\.0\.113\.]}
- id: node-failure-and-eviction
  full: true
  source: Kubernetes documentation, Taints and Tolerations
  steps:
  - kubectl create deployment web --image=nginx --replicas=3
  - unplug node-2
  - {run: kubectl get nodes --watch-only, out: node-2 +NotReady}
  - {run: kubectl get pods -w | grep web, out: [Terminating, ContainerCreating], err: no change is coming}
- id: endless-changes-reach-the-limit
  full: true
  source: Kubernetes documentation, CronJob
  steps:
  - kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
  - {run: kubectl get jobs -w, out: Complete, err: limit of 10 simulated minutes}
  - {run: kubectl events -w | grep SawCompletedJob, out: Saw completed job, err: limit of 10 simulated minutes}
- id: watch-ignores-ages
  source: docs/reference/prompt.md, Watch for changes
  steps:
  - docker run -d nginx
  - {run: watch docker ps, err: did not change for 60, lacks: '(?s)Every.*Every'}
  - {run: watch date, err: limit of 120 simulated seconds or 20 screens}
- id: help-lists-working-flags
  source: kubectl reference
  steps:
  - {run: kubectl top pods --help, out: ['--containers=false:', "--sort-by='':"]}
  - {run: kubectl run --help, out: '--rm=false:'}
- id: node-address-is-that-of-its-interface
  source: Kubernetes documentation, Node Status
  steps:
  - {run: kubectl get node node-2 -o wide, out: ' 192\.168\.56\.12 '}
  - {run: on node-2 ip addr show eth0, out: inet 192\.168\.56\.12/}
