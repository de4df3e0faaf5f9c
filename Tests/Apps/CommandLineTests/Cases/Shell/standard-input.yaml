- id: docker-run
  source: docker container run reference, --interactive
  steps:
    - docker pull alpine
    - {run: "printf 'b\\na' | docker run -q -i --rm alpine sort", out: '\Aa\nb\n\Z', exit: 0}
    - {run: echo pear | docker run -i --rm alpine grep plum, exit: 1}
    - {run: echo unseen | docker run --rm alpine cat, lacks: unseen}
    - {run: "echo 7 | docker run -i --rm alpine sh -c 'read n; exit $n'", exit: 7}
    - run: |
        docker run -i --rm alpine sh <<'END'
        for n in 1 2; do
          echo round $n
        done
        END
      out: '\Around 1\nround 2\n\Z'
    - seq 3 > numbers
    - {run: docker run -i --rm alpine wc -l < numbers, out: '^3$'}
    - docker run -i --rm alpine sh < /dev/null
    - {run: docker ps -aq | wc -l, out: '^0$'}
    - {run: echo 'print(1)' | docker run -q -i --rm python:3.12 python, out: ^1$}
    - {run: echo 2 | docker run -q -i --rm python:3.12 python -c 'print(1)', notes: input piped}

- id: archive-between-containers
  source: Docker volumes guide, back up and restore
  steps:
    - docker run -d --name old nginx:1.27
    - docker exec old sh -c 'mkdir /site; echo kept > /site/page'
    - {run: docker exec old tar -C /site -cf - . | docker run --rm -i -v site:/site busybox:1.36 tar -C /site -xf -, exit: 0}
    - {run: docker run --rm -v site:/site busybox:1.36 tar -C /site -czf - . | docker exec -i old tar -C /tmp -xzf -, exit: 0}
    - {run: docker exec old cat /tmp/page, out: '\Akept\n\Z'}

- id: docker-start-and-exec
  source: docker container start and exec references
  steps:
    - docker create -i --name echo alpine cat
    - {run: echo one | docker start -ai echo, out: '\Aone\n\Z'}
    - {run: echo two | docker start -ai echo, out: '\Atwo\n\Z'}
    - docker start echo
    - {run: docker ps -q | wc -l, out: '^1$'}
    - {run: docker logs echo, out: '\Aone\ntwo\n\Z'}
    - docker run -d --name box alpine sleep 999
    - {run: "printf 'DOCKER-INPUT\\nlast\\n' | docker exec -i -w /tmp -e A=b box cat", out: '\ADOCKER-INPUT\nlast\n\Z'}

- id: compose
  source: docker compose run and exec references
  files:
    compose.yaml: "services: {box: {image: alpine, command: sleep 999}}"
  steps:
    - {run: echo low | docker compose run --rm -T box tr a-z A-Z, out: '^LOW$'}
    - docker compose up -d
    - {run: printf abc | docker compose exec -T box wc -c, out: '^3$'}

- id: kubectl
  source: kubectl/pkg/cmd/run/run.go and pkg/cmd/exec/exec.go
  steps:
    - {run: echo low | kubectl run a -i --rm --restart=Never --image=busybox -- tr a-z A-Z, out: ['^LOW$', deleted], lacks: warning, exit: 0}
    - {run: echo again | kubectl run b -i --rm --image=busybox -- cat, out: '^again$', exit: 0}
    - {run: echo 'exit 4' | kubectl run c -i --rm --restart=Never --image=busybox -- sh, exit: 4}
    - {run: echo 'echo ran' | kubectl run d -i --rm --restart=Never --image=busybox -- sh, out: '^ran$', exit: 0}
    - {run: kubectl run e -i --rm --restart=Never --image=busybox -- sh < /dev/null, exit: 0}
    - {run: kubectl get pods, err: No resources}
    - kubectl run web --image=nginx
    - {run: printf abc | kubectl exec -i web -- cat, out: '\Aabc\Z'}
    - {run: echo low | kubectl debug web -i --profile=general --image=busybox -- tr a-z A-Z, out: '^LOW$'}
    - kubectl run shell -i --attach=false --restart=Never --image=busybox -- sh
    - {run: echo 'echo attached' | kubectl attach -i shell, out: '^attached$'}
    - {run: kubectl get pod shell, out: Completed}

- id: attach-to-a-waiting-filter
  source: docker container attach reference; Container.stdin and stdinOnce in the Kubernetes API
  steps:
    - docker run -di --name counter alpine wc -l
    - {run: docker ps -q | wc -l, out: '^1$'}
    - {run: seq 4 | docker attach counter, out: '^4$'}
    - {run: docker run -i --rm alpine cat, exit: 0}
    - {run: echo next, out: '^next$'}
    - kubectl run upper -i --attach=false --restart=Never --image=busybox -- tr a-z A-Z
    - {run: kubectl get pod upper, out: Running}
    - {run: echo low | kubectl attach -i upper, out: '^LOW$'}
    - {run: kubectl get pod upper, out: Completed}
    - {run: kubectl run none -i --rm --restart=Never --image=busybox -- cat, out: deleted, exit: 0}
    - kubectl run open -i --attach=false --leave-stdin-open --image=busybox -- cat
    - {run: kubectl attach -i open, err: Ctrl-C}
    - {run: kubectl get pod open, out: Running}
