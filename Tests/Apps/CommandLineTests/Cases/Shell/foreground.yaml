- id: compose-watch-keeps-running
  source: Docker Compose file watch guide
  files:
    compose.yaml: |
      services:
        web:
          build: .
          develop:
            watch: [{action: sync, path: ./conf, target: /conf}]
    Dockerfile: "FROM nginx:1.27\nCOPY conf /conf\n"
    conf/color: "red\n"
  steps:
    - {run: docker compose watch, out: Watch enabled, err: 'kill %1'}
    - echo blue > conf/color
    - {run: docker compose exec web cat /conf/color, out: '^blue$'}
    - kill %1
    - echo green > conf/color
    - {run: docker compose exec web cat /conf/color, out: '^blue$'}

- id: commands-that-hold-a-terminal-say-so
  source: references of docker logs, compose up, compose logs, kubectl logs, tail and ping
  files:
    compose.yaml: "services: {web: {image: 'nginx:1.27', container_name: web}}"
  steps:
    - {run: docker compose up, err: Ctrl-C}
    - {run: docker compose logs -f, err: Ctrl-C}
    - {run: docker logs -f web, err: Ctrl-C}
    - {run: docker logs web, lacks: Ctrl-C}
    - docker logs -f web > log 2>&1
    - {run: cat log, lacks: Ctrl-C}
    - {run: tail -f log, err: Ctrl-C, exit: 0}
    - docker stop web
    - {run: docker logs -f web, lacks: Ctrl-C}
    - kubectl run web --image=nginx
    - {run: kubectl logs -f web, err: Ctrl-C, exit: 0}
    - {run: kubectl exec web -- ls, lacks: Ctrl-C}

- id: interrupted-commands-keep-a-container-shell
  source: termios(3), where INTR signals only the foreground process group
  steps:
    - docker run -it --rm --hostname one busybox sh
    - {run: ping 127.0.0.1, out: '1[56] packets transmitted', err: Ctrl-C, lacks: line was ended}
    - {run: tail -f /etc/hostname, err: Ctrl-C}
    - {run: tail -f /dev/null, err: Ctrl-C}
    - {run: hostname, out: '^one$'}
    - exit
    - docker run -dit --name two --hostname two busybox sh
    - docker exec -it two sh
    - {run: ping 127.0.0.1, out: '1[56] packets transmitted', err: Ctrl-C, lacks: line was ended}
    - {run: tail -f /etc/hostname, err: Ctrl-C}
    - {run: tail -f /dev/null, err: Ctrl-C}
    - {run: hostname, out: '^two$'}
    - exit
    - docker attach two
    - {run: ping 127.0.0.1, out: '1[56] packets transmitted', err: Ctrl-C, lacks: line was ended}
    - {run: tail -f /etc/hostname, err: Ctrl-C}
    - {run: hostname, out: '^two$'}
    - exit
    - kubectl run -it three --image=busybox -- sh
    - {run: ping 127.0.0.1, out: '1[56] packets transmitted', err: Ctrl-C, lacks: line was ended}
    - {run: tail -f /etc/hostname, err: Ctrl-C}
    - {run: nc -l -p 80, err: Ctrl-C}
    - {run: watch hostname, err: watch ended}
    - {run: hostname, out: '^three$'}
    - exit

- id: foreground-capture-sees-background-traffic
  source: tcpdump(1)
  world: netlab-vxlan
  steps:
    - ssh node1
    - {run: tcpdump -ni eth0 icmp, err: [0 packets captured, Add & to run it]}
    - ping 192.168.56.1 >/dev/null &
    - {run: tcpdump -ni eth0 icmp, out: echo request, err: Ctrl-C, lacks: no matching packets}
    - {run: tcpdump -c3 -ni eth0 icmp, err: 3 packets captured, lacks: Ctrl-C}
