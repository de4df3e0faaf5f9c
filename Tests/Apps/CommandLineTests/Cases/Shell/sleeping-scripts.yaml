- id: a-long-sleep-keeps-a-pod-running
  source: Python's documentation of time.sleep, and the pod lifecycle.
  steps:
  - kubectl run idle --image=python:3.12 --restart=Never -- python -uc 'import time; time.sleep(3600); print("awake")'
  - sleep 600
  - {run: kubectl get pod idle, out: '1/1 +Running +0 '}
  - sleep 3000
  - sleep 30
  - {run: kubectl get pod idle; kubectl logs idle, out: [Completed, awake]}
- id: a-worker-logs-at-its-pace-and-stands-still-while-paused
  source: The same, and docker pause.
  files: {w.py: "import time\nwhile True:\n    print('tick', flush=True)\n    time.sleep(10)\n"}
  steps:
  - docker run -d --name worker -v $PWD:/a python:3.12 python /a/w.py
  - {run: sleep 45; docker logs worker | wc -l, out: '^[56]$'}
  - {run: docker pause worker; a=$(docker logs worker); sleep 60; test "$a" = "$(docker logs worker)"}
  - {run: docker unpause worker; sleep 25; test "$a" != "$(docker logs worker)"}
  - {run: "docker stop worker; docker inspect -f '{{.State.ExitCode}}' worker", out: '137'}
- id: buffered-output-gets-a-note
  source: Python's documentation of -u.
  steps:
  - run: docker run -d python:3.12 python -c 'import time; print("up"); time.sleep(60)'
    notes: [output buffering]
- id: a-server-starts-late-and-crashes-later
  source: The timers of Node.js.
  files:
    a.js: |
      setTimeout(() => require("http").createServer((q, r) => r.end("up")).listen(80), 30000);
      setTimeout(() => { throw new Error("late"); }, 90000);
  steps:
  - docker run -d --name app -p 8080:80 -v $PWD:/a node:22 node /a/a.js
  - {run: '! curl -s localhost:8080'}
  - {run: sleep 40; curl -s localhost:8080, out: up}
  - {run: sleep 60; docker ps -a; docker logs app 2>&1, out: ['Exited \(1\)', 'Error: late']}
- id: a-script-under-exec-sleeps-unless-it-is-redirected
  source: Python's documentation of time.sleep.
  steps:
  - docker run -d --name app python:3.12 sleep 9999
  - run: s=$(date +%s); docker exec app python -c 'import time; time.sleep(20); print("a")'; echo $(($(date +%s) - s))
    out: 'a\n2[01]\n'
  - run: docker exec app sh -c "python -c 'import time; time.sleep(20); print(1)' > /tmp/out; cat /tmp/out"
    out: '^1$'
    notes: [the delay of time.sleep]
