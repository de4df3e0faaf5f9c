- id: an-endless-loop-is-named
  source: docs/reference/simulation.md, Size limits
  files:
    wait.sh: |
      echo waiting
      until [ -f /tmp/ready ]; do
        n=$((n + 1))
        [ $((n % 10)) -eq 0 ] && echo still
        sleep 60
      done
  steps:
  - {run: sh wait.sh; echo after, exit: 124, lacks: ^after, err: '^  wait.sh:2: until \[ -f /tmp/ready \]; do n='}
- id: a-nested-shell-returns-to-its-prompt
  source: bash(1), Signals
  world: docker
  steps:
  - docker run -d --name box --hostname box busybox sleep infinity
  - docker exec -i box sh
  - {run: 'while true; do sleep 1; done > /tmp/log; echo after', exit: 124, lacks: ^after, err: '^  while true; do sleep 1; done$'}
  - {run: hostname, out: \Abox$}
- id: loops-elsewhere
  source: docs/reference/simulation.md, Size limits
  full: true
  steps:
  - {run: "ssh node-1 'until false; do sleep 60; done'", exit: 124, err: ^  until false}
  - {run: 'while sleep 60; do :; done & wait', exit: 124, err: ^  while sleep 60}
  - {run: "printf 'FROM busybox\\nRUN until false; do sleep 60; done' | docker build -", exit: 124, err: ^  until false}
- id: finite-loops-outlast-the-limit
  source: docs/reference/simulation.md, Size limits
  full: true
  steps:
  - {run: 'i=0; while :; do sleep 120; i=$((i + 1)); [ $i -ge 100 ] && break; done; echo $i', out: ^100$}
  - {run: 'for ((i = 0; i < 100; i++)); do sleep 120; done; echo $i', out: ^100$}
  - {run: 'seq 100 | while read i; do sleep 120; echo $i; done', out: ^100$}
- id: a-slow-poll-succeeds
  source: docs/reference/simulation.md, Size limits
  steps:
  - {run: '(sleep 300; kubectl create cm late) & until kubectl get cm late; do sleep 5; done', out: '^late '}
- id: a-loop-waits-for-a-long-job
  source: docs/reference/simulation.md, Size limits
  world: kubeadm
  steps:
  - kubectl create job j --image=busybox -- sleep 1300
  - {run: 'until kubectl get job j | grep -q Complete; do sleep 1; done; echo after', out: ^after}
- id: a-loop-waits-for-programs-that-run-once
  source: docs/reference/simulation.md, Size limits
  steps:
  - {run: '(sleep 12000; touch ready) & until [ -f ready ]; do sleep 60; done; echo after', out: ^after}
  - kubectl run once --image=busybox --restart=Never -- sleep 12000
  - {run: 'until kubectl get pod once | grep -q Completed; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-one-run-of-a-cronjob
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create cronjob report --image=busybox --schedule='@every 4h' -- true
  - {run: 'until kubectl get jobs | grep -q Complete; do sleep 1800; done; echo after', out: ^after}
  - kubectl delete cronjob report
  - kubectl create cronjob often --image=busybox --schedule='*/10 * * * *' -- true
  - {run: 'until false; do sleep 60; done', exit: 124, err: ^  until false}
- id: a-loop-waits-for-a-cronjob-to-delete-its-first-job
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create cronjob report --image=busybox --schedule='@every 2h' -- true
  - run: 'until [ -n "$first" ] && ! kubectl get $first; do first=${first:-$(kubectl get jobs -o name)}; sleep 300; done; echo after'
    out: ^after
- id: a-loop-waits-for-a-statefulset-or-a-grace-period
  source: docs/reference/simulation.md, Size limits
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        minReadySeconds: 6000
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            terminationGracePeriodSeconds: 6000
            containers: [{name: db, image: busybox, command: [sleep, infinity]}]
  steps:
  - run: 'kubectl apply -f db.yaml; until kubectl get sts db -o yaml | grep -q "availableReplicas: 1"; do sleep 60; done; echo after'
    out: ^after
  - {run: 'kubectl delete sts db; while kubectl get pod db-0; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-controllers-timer
  source: docs/reference/simulation.md, Size limits
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        minReadySeconds: 6000
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: nginx}]}
  steps:
  - {run: 'kubectl apply -f web.yaml; until kubectl get rs web -o yaml | grep -q availableReplicas; do sleep 60; done; echo after', out: ^after}
  - sed 's/ReplicaSet/DaemonSet/; s/web/agent/g' web.yaml > agent.yaml
  - {run: 'kubectl apply -f agent.yaml; until kubectl get ds agent -o yaml | grep -q numberAvailable; do sleep 60; done; echo after', out: ^after}
  - 'sed "s/ReplicaSet/ReplicationController/; s,apps/,,; /selector/d; s/web/old/g" web.yaml > old.yaml'
  - {run: 'kubectl apply -f old.yaml; until kubectl get rc old -o yaml | grep -q availableReplicas; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-slow-pod
  source: docs/reference/simulation.md, Size limits
  files:
    probe.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: probe}
      spec:
        containers: [{name: web, image: nginx, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 6000}}]
    init.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: init}
      spec:
        initContainers: [{name: wait, image: busybox, command: [sleep, "6000"]}]
        containers: [{name: web, image: nginx}]
  steps:
  - {run: 'kubectl apply -f probe.yaml; until kubectl get pod probe | grep -q 1/1; do sleep 60; done; echo after', out: ^after}
  - {run: 'kubectl apply -f init.yaml; until kubectl get pod init | grep -q Running; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-deletion
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create job j --image=busybox -- true
  - kubectl patch job j -p '{"spec":{"ttlSecondsAfterFinished":6000}}'
  - {run: 'while kubectl get job j; do sleep 60; done; echo after', out: ^after}
  - kubectl run p --image=nginx --overrides='{"spec":{"tolerations":[{"key":"a","effect":"NoExecute","tolerationSeconds":6000}]}}'
  - kubectl taint nodes --all a:NoExecute
  - {run: 'while kubectl get pod p; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-deadline
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl run p --image=nginx --overrides='{"spec":{"activeDeadlineSeconds":6000}}'
  - {run: 'until kubectl get pod p -o yaml | grep -q DeadlineExceeded; do sleep 60; done; echo after', out: ^after}
  - kubectl create deployment d --image=missing --dry-run=client -o yaml > d.yaml
  - kubectl patch --local -f d.yaml -p '{"spec":{"progressDeadlineSeconds":6000}}' -o yaml | kubectl apply -f -
  - {run: 'until kubectl get deployment d -o yaml | grep -q DeadlineExceeded; do sleep 60; done; echo after', out: ^after}
- id: a-fast-loop-waits-for-a-slow-start
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl run p --image=busybox -- sh -c 'sleep 180; echo up; sleep infinity'
  - {run: 'until kubectl logs p | grep -q up; do sleep 0.1; done; echo after', out: ^after}
- id: idle-pods-and-stale-timers-do-not-prolong-a-loop
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl run idle --image=busybox -- sleep 20000
  - for name in deleted suspended; do kubectl create cronjob $name --image=busybox --schedule='@every 6h' -- true; done
  - kubectl delete cronjob deleted
  - kubectl patch cronjob suspended -p '{"spec":{"suspend":true}}'
  - {run: 'until false; do sleep 60; done', exit: 124, err: 'after \d{4} simulated seconds'}
- id: a-loop-waits-for-any-run-of-a-cronjob
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create cronjob report --image=busybox --schedule='@every 40m' -- true
  - kubectl patch cronjob report -p '{"spec":{"successfulJobsHistoryLimit":9}}'
  - {run: 'until kubectl get jobs -o name | wc -l | grep -q 8; do sleep 15; done; date +%H', out: ^05$}
- id: a-loop-waits-for-the-clock
  source: docs/reference/simulation.md, Size limits
  steps:
  - {run: 'until date | grep -q " 01:47:"; do sleep 30; done; date +%H:%M', out: '^01:47$'}
  - kubectl create configmap old
  - {run: 'until kubectl get configmap old | grep -q 107m; do sleep 15; done; echo after', out: ^after}
  - token=$(kubectl create token default --duration=2h)
  - {run: 'while kubectl --token=$token auth whoami; do sleep 15; done; date +%H', out: ^05$}
- id: a-loop-advances-without-a-counter
  source: docs/reference/simulation.md, Size limits
  world: docker
  steps:
  - {run: 'until [[ $text =~ x{250}x{150} ]]; do text=x$text; sleep 19; done; echo ${#text}', out: ^400$}
  - >-
    docker run -d -p 80:80 node node -e
    'let n = 0; require("http").createServer((_, response) => { n += 1; response.end(n < 600 ? "no" : "yes") }).listen(80)'
  - {run: 'until curl -s localhost | grep -q yes; do sleep 10; done; echo after', out: ^after}
- id: a-loop-with-a-constant-condition-can-end
  source: docs/reference/simulation.md, Size limits
  steps:
  - {run: 'while true; do if date | grep -q " 01:45:"; then break; fi; sleep 30; done; echo after', out: ^after}
  - {run: 'while true; do echo x; sleep 100; done | head -65', out: '\A(x\n){65}\Z'}
  - {run: 'while true; do sleep 60; done & job=$!; (sleep 6500; kill $job) & wait $job; echo after', out: ^after}
- id: a-loop-sees-a-brief-outage
  source: docs/reference/simulation.md, Size limits
  steps:
  - run: >-
      (sleep 6100; ssh node-1 sudo systemctl stop kubelet; sleep 120; ssh node-1 sudo systemctl start kubelet) &
      until kubectl get nodes | grep -q NotReady; do sleep 15; done; echo after
    out: ^after
- id: a-trial-leaves-no-trace
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create cronjob report --image=busybox --schedule='@every 6h' -- true
  - {run: 'until kubectl get pod missing || [ -f ready ]; do sleep 15; done', exit: 124, err: 'after \d{4} simulated seconds'}
  - {run: kubectl get jobs, err: No resources found}
- id: a-loop-reads-the-clock-without-printing-it
  source: docs/reference/simulation.md, Size limits
  steps:
  - {run: 'touch /tmp/f; until find /tmp/f -mmin 137 | grep -q f; do sleep 10; done; date +%R', out: '^02:17$'}
  - kubectl run p --image=busybox -- sh -c 'echo up; sleep infinity'
  - run: until kubectl logs p --since=78m | grep -q up && ! kubectl logs p --since=77m | grep -q up; do sleep 10; done; date +%R
    out: ^03:34$
- id: a-loop-reads-a-lease
  source: docs/reference/simulation.md, Size limits
  steps:
  - run: until kubectl get lease -n kube-node-lease node-1 -o yaml | grep -q T01:27; do sleep 10; done; date +%R
    out: ^01:27$
- id: a-loop-catches-a-job-that-is-shorter-than-its-sleep
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create cronjob r --image=busybox --schedule='@every 2h' -- sleep 5
  - {run: 'until kubectl get pods | grep -q Running; do sleep 17; done; echo after', out: ^after}
- id: a-loop-waits-for-a-rare-firewall-match
  source: docs/reference/simulation.md, Size limits
  steps:
  - ssh node-1
  - sudo iptables -A OUTPUT -p tcp --dport 81 -m statistic --mode nth --every 3000 --packet 2500 -j DROP
  - {run: 'until curl -s -m 0.5 127.0.0.1:81; [ x$? = x28 ]; do sleep 1; done; echo after', out: ^after}
- id: a-loop-waits-for-the-clock-of-nginx
  source: docs/reference/simulation.md, Size limits
  world: docker
  files:
    default.conf: |
      map $time_iso8601 $answer { ~T01:17:1 yes; default no; }
      server { listen 80; return 200 $answer; }
  steps:
  - docker run -d -p 80:80 -v ./default.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: 'until curl -s localhost | grep -q yes; do sleep 5; done; echo after', out: ^after}
- id: a-loop-waits-for-a-backend-with-a-small-weight
  source: docs/reference/simulation.md, Size limits
  world: docker
  files:
    default.conf: |
      upstream pool { server 127.0.0.1:81 weight=2600; server 127.0.0.1:82; }
      server { listen 80; location / { proxy_pass http://pool; } }
      server { listen 81; return 200 no; }
      server { listen 82; return 200 yes; }
  steps:
  - docker run -d -p 80:80 -v ./default.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: 'until curl -s localhost | grep -q yes; do sleep 5; done; echo after', out: ^after}
- id: a-loop-exits-indirectly
  source: docs/reference/simulation.md, Size limits
  files:
    signal.sh: |
      trap 'exit 0' TERM
      while true; do date | grep -q ' 04:' && echo $$ | xargs kill; sleep 60; done
    required.sh: |
      while true; do value=$(date | grep -v ' 06:'); : ${value:?empty}; sleep 60; done
  steps:
  - {run: 'while true; do date | grep -q " 02:" && time break; sleep 60; done; date +%H', out: ^02$}
  - {run: bash signal.sh; date +%H, out: ^04$}
  - {run: bash required.sh; date +%H, out: ^06$}
- id: a-loop-fills-a-servers-log
  source: docs/reference/simulation.md, Size limits
  world: docker
  files:
    default.conf: 'server { listen 80; access_log /tmp/log; return 204; }'
  steps:
  - docker run -d --name web -p 80:80 -v ./default.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: 'until docker exec web find /tmp/log -size +150k | grep -q log; do curl -s localhost; sleep 1; done; echo after', out: ^after}
- id: a-loop-reads-a-kernel-counter
  source: docs/reference/simulation.md, Size limits
  world: docker
  steps:
  - docker run -d --name busy --cpus 1 busybox sh -c 'yes > /dev/null'
  - {run: "until docker exec busy grep -qE 'usage_usec 713[0-9]{7}$' /sys/fs/cgroup/cpu.stat; do sleep 5; done; echo after", out: ^after}
- id: a-shell-error-ends-a-loop
  source: POSIX.1-2017, Shell Command Language, 2.8.1
  steps:
  - &late |-
    late() { echo "$2; while true; do date | grep -q ' $1:' && $3; sleep 60; done" > loop.sh; dash loop.sh; date +%H; }
  - {run: "late 02 : 'n=$((9 / 0))'", out: ^02$, err: division by zero}
  - {run: "late 04 'set -u' 'echo $missing'", out: ^04$, err: parameter not set}
  - {run: "late 06 'readonly n=1' 'n=$((n + 1))'", out: ^06$, err: is read only}
  - {run: "late 08 n=word 'n=$((n + 1))'", out: ^08$, err: Illegal number}
  - {run: "late 10 : 'echo > ${file?}'", out: ^10$, err: parameter not set}
- id: other-shell-errors-end-a-loop
  source: POSIX.1-2017, Shell Command Language, 2.8.1
  full: true
  steps:
  - *late
  - {run: "late 02 : 'for n in ${list?}; do :; done'", out: ^02$, err: parameter not set}
  - {run: "late 04 : 'echo ${list[1]}'", out: ^04$, err: Bad substitution}
  - {run: "late 06 : 'echo ${1:=word}'", out: ^06$, err: bad variable name}
- id: a-job-counts-a-loops-lines
  source: docs/reference/simulation.md, Size limits
  steps:
  - while true; do echo x >> /tmp/lines; sleep 10; done & job=$!
  - {run: '(sleep 7000; [ $(wc -l < /tmp/lines) -gt 690 ] && kill $job) & wait $job; echo after', out: ^after}
- id: a-job-stops-serving-and-kills-a-loop
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl run web --image=nginx --overrides='{"spec":{"activeDeadlineSeconds":6000}}'; sleep 20
  - while true; do curl -s localhost:8080 > /dev/null; sleep 60; done & job=$!
  - {run: '(kubectl port-forward web 8080:80; kill $job) & wait $job; echo after', out: ^after}
- id: a-loop-reads-heartbeats
  source: docs/reference/simulation.md, Size limits
  steps:
  - {run: "until kubectl get --raw /api/v1/pods | grep -qE 'Version\":\"[0-9]{5}'; do sleep 10; done; echo after", out: ^after}
  - {run: "until kubectl get node node-1 -o jsonpath={..lastHeartbeatTime} | grep -q 'T03:4[3-8]'; do sleep 10; done; echo after", out: ^after}
- id: a-loop-compares-two-ages
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl create configmap a; sleep 30; kubectl create configmap b; sleep 30000
  - {run: "until kubectl get configmaps | xargs | grep -q 'a 0 10h b 0 9h'; do sleep 10; done; echo after", out: ^after}
- id: a-pod-kills-a-loop-on-its-node
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl run killer --image=busybox --overrides='{"spec":{"nodeName":"node-1","hostPID":true}}' -- sh -c 'sleep 7200; pkill sleep'
  - ssh node-1
  - {run: 'while sleep 60; do :; done', exit: 143}
  - {run: date +%H, out: ^02$}
- id: a-loop-reads-a-resource-version
  source: docs/reference/simulation.md, Size limits
  steps:
  - kubectl run once --image=busybox --restart=Never -- sleep 8000
  - {run: "until kubectl get pod once -o jsonpath={..resourceVersion} | grep -qE '[0-9]{5}'; do sleep 30; done; echo after", out: ^after}
- id: a-trial-goes-back-many-times
  source: docs/reference/simulation.md, Size limits
  full: true
  steps:
  - kubectl run broken --image=nope
  - {run: 'until kubectl get pods | grep -q Running; do sleep 2; done', exit: 124, err: ^  until kubectl}
