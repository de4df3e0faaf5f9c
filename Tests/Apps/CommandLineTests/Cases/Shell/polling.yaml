- id: a-loop-without-an-exit-is-ended-early
  source: docs/reference/simulation.md, Long waits
  steps:
  - {run: 'until false; do sleep 60; done', exit: 124, err: ['after \d{4} simulated seconds', ^  until false], lacks: still waiting}
- id: a-wait-under-timeout-finishes
  source: timeout(1)
  steps:
  - (sleep 400; touch ready) &
  - {run: "timeout 600 sh -c 'until [ -f ready ]; do sleep 1; done'; echo status=$?", out: ^status=0}
  - {run: "timeout 5.5 sh -c 'while :; do printf x; sleep 1; done'; echo $?", out: ^xxxxxx124$}
- id: time-and-xargs-continue-after-a-loop
  source: time(1), xargs(1)
  steps:
  - {run: "time sh -c 'for i in 1 2 3; do sleep 1; done'", err: '^real\t0m3'}
  - echo a b > words
  - {run: "xargs -n 1 sh -c 'for i in 1 2; do sleep 1; printf $0$i; done' < words", out: ^a1a2b1b2$}
- id: a-slow-poll-succeeds
  source: docs/reference/simulation.md, Long waits
  steps:
  - {run: '(sleep 300; kubectl create cm late) & until kubectl get cm late; do sleep 5; done', out: '^late '}
- id: a-loop-waits-for-a-cronjob-to-delete-its-first-job
  source: docs/reference/simulation.md, Long waits
  steps:
  - kubectl create cronjob report --image=busybox --schedule='@every 2m' -- true
  - run: 'until [ -n "$first" ] && ! kubectl get $first; do first=${first:-$(kubectl get jobs -o name)}; sleep 30; done; echo after'
    out: ^after
- id: a-loop-waits-for-a-statefulset-or-a-grace-period
  source: docs/reference/simulation.md, Long waits
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        minReadySeconds: 200
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            terminationGracePeriodSeconds: 200
            containers: [{name: db, image: busybox, command: [sleep, infinity]}]
  steps:
  - run: 'kubectl apply -f db.yaml; until kubectl get sts db -o yaml | grep -q "availableReplicas: 1"; do sleep 60; done; echo after'
    out: ^after
  - {run: 'kubectl delete sts db; while kubectl get pod db-0; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-controllers-timer
  source: docs/reference/simulation.md, Long waits
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        minReadySeconds: 200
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
  source: docs/reference/simulation.md, Long waits
  files:
    probe.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: probe}
      spec:
        containers: [{name: web, image: nginx, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 200}}]
    init.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: init}
      spec:
        initContainers: [{name: wait, image: busybox, command: [sleep, "200"]}]
        containers: [{name: web, image: nginx}]
  steps:
  - {run: 'kubectl apply -f probe.yaml; until kubectl get pod probe | grep -q 1/1; do sleep 60; done; echo after', out: ^after}
  - {run: 'kubectl apply -f init.yaml; until kubectl get pod init | grep -q Running; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-deletion
  source: docs/reference/simulation.md, Long waits
  steps:
  - kubectl create job j --image=busybox -- true
  - kubectl patch job j -p '{"spec":{"ttlSecondsAfterFinished":200}}'
  - {run: 'while kubectl get job j; do sleep 60; done; echo after', out: ^after}
  - kubectl run p --image=nginx --overrides='{"spec":{"tolerations":[{"key":"a","effect":"NoExecute","tolerationSeconds":200}]}}'
  - kubectl taint nodes --all a:NoExecute
  - {run: 'while kubectl get pod p; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-a-deadline
  source: docs/reference/simulation.md, Long waits
  steps:
  - kubectl run p --image=nginx --overrides='{"spec":{"activeDeadlineSeconds":200}}'
  - {run: 'until kubectl get pod p -o yaml | grep -q DeadlineExceeded; do sleep 60; done; echo after', out: ^after}
  - kubectl create deployment d --image=missing --dry-run=client -o yaml > d.yaml
  - kubectl patch --local -f d.yaml -p '{"spec":{"progressDeadlineSeconds":200}}' -o yaml | kubectl apply -f -
  - {run: 'until kubectl get deployment d -o yaml | grep -q DeadlineExceeded; do sleep 60; done; echo after', out: ^after}
- id: a-loop-waits-for-the-clock
  source: docs/reference/simulation.md, Long waits
  steps:
  - {run: 'until date | grep -q " 00:07:"; do sleep 30; done; date +%H:%M', out: '^00:07$'}
  - kubectl create configmap old
  - {run: 'until kubectl get configmap old | grep -q " 3m"; do sleep 15; done; echo after', out: ^after}
  - token=$(kubectl create token default --duration=10m)
  - {run: 'while kubectl --token=$token auth whoami; do sleep 15; done; date +%M', out: '^2[012]$'}
- id: a-loop-reads-the-clock-without-printing-it
  source: docs/reference/simulation.md, Long waits
  steps:
  - {run: 'touch /tmp/f; until find /tmp/f -mmin 7 | grep -q f; do sleep 10; done; date +%R', out: '^00:07$'}
  - kubectl run p --image=busybox -- sh -c 'echo up; sleep infinity'
  - run: until kubectl logs p --since=4m | grep -q up && ! kubectl logs p --since=3m | grep -q up; do sleep 10; done; date +%R
    out: ^00:10$
- id: a-loop-waits-for-a-rare-firewall-match
  source: docs/reference/simulation.md, Long waits
  steps:
  - ssh node-1
  - sudo iptables -A OUTPUT -p tcp --dport 81 -m statistic --mode nth --every 30 --packet 25 -j DROP
  - {run: 'until curl -s -m 0.5 127.0.0.1:81; [ x$? = x28 ]; do sleep 1; done; echo after', out: ^after}
- id: a-loop-waits-for-the-clock-of-nginx
  source: docs/reference/simulation.md, Long waits
  world: docker
  files:
    default.conf: |
      map $time_iso8601 $answer { ~T00:07:1 yes; default no; }
      server { listen 80; return 200 $answer; }
  steps:
  - docker run -d -p 80:80 -v ./default.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: 'until curl -s localhost | grep -q yes; do sleep 5; done; echo after', out: ^after}
- id: a-loop-waits-for-a-backend-with-a-small-weight
  source: docs/reference/simulation.md, Long waits
  world: docker
  files:
    default.conf: |
      upstream pool { server 127.0.0.1:81 weight=26; server 127.0.0.1:82; }
      server { listen 80; location / { proxy_pass http://pool; } }
      server { listen 81; return 200 no; }
      server { listen 82; return 200 yes; }
  steps:
  - docker run -d -p 80:80 -v ./default.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: 'until curl -s localhost | grep -q yes; do sleep 5; done; echo after', out: ^after}
- id: a-loop-fills-a-servers-log
  source: docs/reference/simulation.md, Long waits
  world: docker
  files:
    default.conf: 'server { listen 80; access_log /tmp/log; return 204; }'
  steps:
  - docker run -d --name web -p 80:80 -v ./default.conf:/etc/nginx/conf.d/default.conf nginx
  - {run: 'until docker exec web find /tmp/log -size +2k | grep -q log; do curl -s localhost; sleep 1; done; echo after', out: ^after}
- id: a-loop-reads-a-kernel-counter
  source: docs/reference/simulation.md, Long waits
  world: docker
  steps:
  - docker run -d --name busy --cpus 1 busybox sh -c 'yes > /dev/null'
  - {run: "until docker exec busy grep -qE 'usage_usec 13[0-9]{7}$' /sys/fs/cgroup/cpu.stat; do sleep 5; done; echo after", out: ^after}
- id: a-loop-exits-indirectly
  source: docs/reference/simulation.md, Long waits
  files:
    signal.sh: |
      trap 'exit 0' TERM
      while true; do date | grep -q ' 00:04:' && echo $$ | xargs kill; sleep 60; done
    required.sh: |
      while true; do value=$(date | grep -v ' 00:06:'); : ${value:?empty}; sleep 60; done
  steps:
  - {run: 'while true; do date | grep -q " 00:02:" && time break; sleep 60; done; date +%M', out: ^02$}
  - {run: bash signal.sh; date +%M, out: ^04$}
  - {run: bash required.sh; date +%M, out: ^06$}
- id: a-shell-error-ends-a-loop
  source: POSIX.1-2017, Shell Command Language, 2.8.1
  steps:
  - &late |-
    late() { echo "$2; while true; do date | grep -q ' 00:$1:' && $3; sleep 60; done" > loop.sh; dash loop.sh; date +%M; }
  - {run: "late 02 : 'n=$((9 / 0))'", out: ^02$, err: division by zero}
  - {run: "late 04 'set -u' 'echo $missing'", out: ^04$, err: parameter not set}
  - {run: "late 06 'readonly n=1' 'n=$((n + 1))'", out: ^06$, err: is read only}
  - {run: "late 08 n=word 'n=$((n + 1))'", out: ^08$, err: Illegal number}
  - {run: "late 10 : 'echo > ${file?}'", out: ^10$, err: parameter not set}
- id: other-shell-errors-end-a-loop
  source: POSIX.1-2017, Shell Command Language, 2.8.1
  steps:
  - *late
  - {run: "late 02 : 'for n in ${list?}; do :; done'", out: ^02$, err: parameter not set}
  - {run: "late 04 : 'echo ${list[1]}'", out: ^04$, err: Bad substitution}
  - {run: "late 06 : 'echo ${1:=word}'", out: ^06$, err: bad variable name}
- id: a-job-stops-serving-and-kills-a-loop
  source: docs/reference/simulation.md, Long waits
  steps:
  - kubectl run web --image=nginx --overrides='{"spec":{"activeDeadlineSeconds":200}}'; sleep 20
  - while true; do curl -s localhost:8080 > /dev/null; sleep 60; done & job=$!
  - {run: '(kubectl port-forward web 8080:80; kill $job) & wait $job; echo after', out: ^after}
- id: a-pod-kills-a-loop-on-its-node
  source: docs/reference/simulation.md, Long waits
  steps:
  - kubectl run killer --image=busybox --overrides='{"spec":{"nodeName":"node-1","hostPID":true}}' -- sh -c 'sleep 150; pkill sleep'
  - ssh node-1
  - {run: 'while sleep 60; do :; done', exit: 143}
  - {run: date +%M, out: '^0[23]$'}
