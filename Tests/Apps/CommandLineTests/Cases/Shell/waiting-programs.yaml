- id: containers-that-wait
  source: https://docs.docker.com/reference/cli/docker/container/run/#tty
  world: single
  files:
    compose.yaml: |
      name: lab
      services:
        tty: {image: "node:22", tty: true}
        stdin: {image: "python:3.12", stdin_open: true}
        closed: {image: "python:3.12"}
  steps:
  - docker run -dit --name py python:3.12; docker run -dit --name irb ruby:3.3; docker run -dt --name sh busybox
  - docker run -d --name top busybox top; docker run -d --name watch busybox watch -n 60 echo tick
  - docker run -d --name once busybox top -n 1; docker run -d --name js node:22; docker run -d --name procps ubuntu:24.04 top
  - docker compose up -d; sleep 200
  - {run: "docker ps --format '{{.Names}}' | sort | xargs", out: ^irb lab-stdin-1 lab-tty-1 py sh top watch$}
  - {run: docker logs watch | grep -c ^tick, out: ^4$}
  - {run: 'docker wait procps; docker logs procps 2>&1 | wc -c', out: '\A1\n0$'}
  - {run: docker run --rm -e TERM=xterm ubuntu:24.04 top, exit: 1, err: failed tty get}
  - kubectl run open --image=python:3.12 --overrides='{"spec":{"containers":[{"name":"open","image":"python:3.12","stdin":true,"tty":true}]}}'
  - {run: sleep 60; kubectl get pod open, out: 'Running +0'}
  - {run: kubectl exec open -- test -e /.dockerenv, exit: 1}
- id: interpreter-prompts
  source: https://docs.python.org/3/tutorial/interpreter.html#interactive-mode
  world: single
  steps:
  - {run: docker run -q -it --rm python:3.11, out: ^Python 3\.11}
  - side = 4
  - {run: side * side, out: ^16$}
  - {run: "'a' + 'b'", out: "^'ab'$"}
  - {run: size = len('abc'), notes: prompt of an interpreter}
  - exit()
  - {run: docker run -q -it --rm node:20, out: Node\.js v20}
  - {run: 2 + 3, out: ^5$}
  - .exit
  - {run: docker ps -aq | wc -l, out: ^0$}
- id: an-editor-keeps-its-container-running
  source: https://docs.docker.com/reference/cli/docker/container/run/#tty
  world: single
  steps:
  - {run: docker run -dit --name draft alpine vi; sleep 60, notes: an editor as}
  - {run: "docker ps --format '{{.Names}}'", out: ^draft$}
