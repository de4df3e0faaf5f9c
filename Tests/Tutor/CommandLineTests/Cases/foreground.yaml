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
