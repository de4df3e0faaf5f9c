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
