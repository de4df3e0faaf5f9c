- id: variables-reach-the-container
  source: https://docs.docker.com/compose/how-tos/environment-variables/envvars-precedence/
  files:
    .env: "COMPOSE_PROJECT_NAME=store\r\nGREETING=good morning # early\r\n"
    app.env: "A='from file'\nB=file\nC=file\n"
    compose.yaml: |
      services:
        app:
          image: alpine:3.20
          env_file: app.env
          environment: {B: "${GREETING}", PRICE: $$5}
          command: sh -c 'echo "$$A|$$B|$$C|$$PRICE"'
  steps:
    - {run: docker compose run --rm -e C=flag app, out: '^from file\|good morning\|flag\|\$5$', err: Network store_default}
    - {run: GREETING=hi docker compose run --rm app, out: '\|hi\|file\|'}

- id: secrets-and-configs
  source: https://docs.docker.com/compose/how-tos/use-secrets/; docker/compose pkg/compose/secrets.go
  files:
    key.txt: "file secret\n"
    .env: TOKEN=abc
    compose.yaml: |
      name: s
      services:
        app:
          image: alpine:3.20
          command: sleep 600
          init: true
          secrets: [key, {source: token, target: api, mode: 0400}]
          configs: [{source: motd, target: /etc/app/motd}]
        lost: {image: "alpine:3.20", secrets: [gone], profiles: [other]}
      secrets: {key: {file: key.txt}, token: {environment: TOKEN}, gone: {file: gone.txt}}
      configs: {motd: {content: "welcome\n"}}
  steps:
    - {run: docker compose up -d, exit: 0, lacks: lost}
    - {run: docker compose exec app cat /run/secrets/key /etc/app/motd /run/secrets/api, out: '\Afile secret\nwelcome\nabc'}
    - {run: docker compose exec app ls -l /run/secrets/api, out: '^-r-------- '}
    - {run: docker compose stop; docker compose ps -a, out: 'Exited \(143\)'}
    - {run: docker compose up -d lost, exit: 1, err: [secret file s_gone does not exist, bind source path does not exist]}

- id: networks
  source: https://docs.docker.com/reference/compose-file/networks/
  files:
    compose.yaml: |
      name: lan
      services:
        web:
          image: nginx:1.27
          extra_hosts: ["host.docker.internal:host-gateway"]
          networks:
            front:
            back: {ipv4_address: 10.77.0.9, aliases: [site]}
        side: {image: "alpine:3.20", command: sleep 600, network_mode: "service:web"}
        client: {image: "alpine:3.20", command: sleep 600, networks: [back], links: ["web:old"]}
      networks:
        front:
        back: {internal: true, ipam: {config: [{subnet: 10.77.0.0/24}]}}
  steps:
    - {run: docker compose up -d && sleep 3, exit: 0}
    - {run: docker compose exec side wget -qO- 127.0.0.1, out: Welcome to nginx}
    - {run: docker compose exec client wget -qO- site, out: Welcome to nginx}
    - {run: docker compose exec client ping -c1 old, out: 10\.77\.0\.9}
    - {run: docker compose exec web cat /etc/hosts, out: '172\.17\.0\.1\s+host.docker.internal'}
    - {run: "docker network inspect -f '{{.Internal}}' lan_back", out: ^true$}
    - {run: docker compose up -d, err: lan-web-1  Running, lacks: Recreated}
    - {run: sed -i s/10.77/10.78/ compose.yaml; docker compose up -d, exit: 0, err: [lan_back  Removed, lan-side-1  Recreated]}
    - {run: docker compose exec client ping -c1 web, out: 10\.78\.0\.9}

- id: volumes-survive-recreation
  source: https://docs.docker.com/reference/cli/docker/compose/up/
  files:
    compose.yaml: |
      name: v
      services:
        app: {image: "alpine:3.20", command: sleep 600, init: true, volumes: [/scratch, "data:/data"]}
        reader: {image: "alpine:3.20", volumes_from: ["app:ro"], profiles: [tools]}
      volumes: {data: , unused: }
  steps:
    - {run: docker compose up -d, err: v_data, lacks: unused}
    - docker compose exec app sh -c 'echo kept > /scratch/a; echo named > /data/a'
    - {run: docker compose up -d --force-recreate, err: Recreated}
    - {run: docker compose run --rm reader cat /scratch/a /data/a, out: [^kept$, ^named$]}
    - {run: docker compose run --rm reader touch /data/b, err: Read-only file system, exit: 1}
    - {run: docker compose up -d -V; docker compose exec app cat /scratch/a, exit: 1}
    - {run: docker compose volumes -q, out: \Av_data\n\Z}
    - {run: docker compose down -v, err: [Volume v_data  Removed, Network v_default  Removed]}

- id: dependency-conditions
  source: docker/compose pkg/compose/convergence.go
  files:
    compose.yaml: |
      name: d
      services:
        cache: {image: "redis:7", healthcheck: {test: [CMD, redis-cli, ping], interval: 2s}}
        migrate: {image: "alpine:3.20", command: "sh -c 'exit ${STATUS:-0}'"}
        plain: {image: "nginx:1.27"}
        app:
          image: nginx:1.27
          depends_on:
            cache: {condition: service_healthy, restart: true}
            migrate: {condition: service_completed_successfully}
        unchecked: {image: "nginx:1.27", depends_on: {plain: {condition: service_healthy}}}
  steps:
    - {run: STATUS=3 docker compose up -d app, exit: 1, err: "service \"migrate\" didn't complete successfully: exit 3"}
    - {run: docker compose ps --status created --services, out: \Aapp\n\Z}
    - {run: docker compose up -d --wait app, exit: 0, err: [d-cache-1  Healthy, d-migrate-1  Exited, d-app-1  Started]}
    - {run: docker compose restart cache, err: d-app-1  Started}
    - {run: docker compose up -d unchecked, exit: 1, err: "dependency failed to start: container d-plain-1 has no healthcheck configured"}

- id: foreground
  source: https://docs.docker.com/reference/cli/docker/compose/up/
  files:
    compose.yaml: |
      name: f
      services:
        server: {image: "nginx:1.27"}
        test: {image: "alpine:3.20", command: "sh -c 'sleep 3; echo checked; exit 4'"}
  steps:
    - {run: docker compose up --exit-code-from test, exit: 4, out: ['^test-1 +\| checked$', test-1 exited with code 4], err: f-server-1  Stopped}
    - {run: docker compose up, out: '^test-1 +\| checked$', lacks: '(?s)checked.*checked'}
    - {run: docker compose up -d server; docker compose logs -f server, exit: 0, out: '^server-1 +\| '}
    - {run: docker compose up --abort-on-container-exit server, out: Attaching to server-1}
    - {run: docker compose up -d --abort-on-container-exit, exit: 1, err: cannot be combined}

- id: scaling-and-orphans
  source: docker/compose pkg/compose/create.go
  files:
    compose.yaml: |
      name: o
      services:
        web: {image: "nginx:1.27", ports: ["8080-8081:80"]}
    other.yaml: |
      name: o
      services:
        cache: {image: "redis:7"}
    page.html: copied
  steps:
    - {run: docker compose start, exit: 1, err: service "web" has no container to start}
    - {run: docker compose create, err: o-web-1  Created, lacks: Started}
    - {run: docker compose scale web=2; docker compose port --index 2 web 80, out: '^0.0.0.0:8081$'}
    - {run: "docker compose cp page.html web:/usr/share/nginx/html/index.html; sleep 2; curl -s localhost:8081", out: ^copied}
    - {run: docker compose -f other.yaml up -d, err: 'Found orphan containers \(\[o-web-1 o-web-2\]\)'}
    - {run: mkdir sub; cd sub; docker compose ps --services, out: \Acache\nweb\n\Z}
    - {run: cd /tmp; docker compose -p o down; docker ps -aq | wc -l, out: ^0$, err: Network o_default  Removed}

- id: build-keys
  source: https://docs.docker.com/reference/compose-file/build/
  files:
    .env: FLAVOR=mint
    compose.yaml: |
      name: b
      services:
        app:
          build:
            args: [FLAVOR]
            tags: ["extra:1"]
            cache_from: ["type=gha"]
            dockerfile_inline: |
              FROM alpine:3.20
              ARG FLAVOR
              RUN echo $$FLAVOR > /flavor
  steps:
    - {run: docker compose build -q, exit: 0, out: \A\Z, err: \A\Z, notes: build\.cache_from}
    - {run: docker run --rm extra:1 cat /flavor, out: ^mint$}
    - {run: docker compose build --build-arg FLAVOR=lime; docker compose run --rm app cat /flavor, out: ^lime$}

- id: keys-without-effect-get-notes
  source: https://docs.docker.com/reference/compose-file/services/
  files:
    compose.yaml: |
      services:
        app:
          image: nginx:1.27
          platform: linux/amd64
          x-team: web
          ulimits: {nofile: 1024}
          deploy: {placement: {constraints: [node.role==manager]}, resources: {limits: {memory: 64m, pids: 10}}}
          volumes: [{type: volume, source: data, target: /data, volume: {labels: [a=b]}}]
          networks: {default: {ipv6_address: "fd00::2"}}
      volumes: {data: {driver: local, driver_opts: {type: nfs}}}
  steps:
    - {run: docker compose config -q, exit: 0}
    - {run: docker compose --dry-run up -d, exit: 1, notes: --dry-run}
    - {run: docker ps -aq, out: \A\Z, err: \A\Z}
    - run: docker compose up -d
      exit: 0
      notes: [ulimits, limits\.pids, volume\.labels, ipv6_address, volumes\.driver_opts]
    - {run: docker compose events, exit: 1, notes: compose events}
    - {run: "docker compose -f oci://example.com/app:1 up", exit: 1, notes: "oci://example.com/app:1"}
    - {run: docker compose up --nope, exit: 1, err: "unknown flag: --nope"}
    - {run: docker compose up --help, exit: 0, out: ['^Usage:  docker compose up \[OPTIONS\] \[SERVICE...\]$', "-d, --detach"]}
    - {run: docker compose --help, out: "^  up +Create or update services and start them$"}
    - {run: docker-compose --version, out: ^Docker Compose version v2}

- id: stack
  source: https://docs.docker.com/reference/cli/docker/stack/deploy/
  files:
    .env: TAG=none
    stack.yaml: |
      version: "3.8"
      services:
        web:
          image: nginx:${TAG:-1.27}
          restart: always
          deploy: {replicas: 2, update_config: {order: start-first}}
  world: docker
  steps:
    - docker swarm init
    - {run: docker stack deploy -c stack.yaml s, err: "Ignoring unsupported options: restart", lacks: obsolete, notes: update_config\.order}
    - {run: sleep 20; docker stack services s, out: "2/2 +nginx:1.27"}

- id: heartbeats-go-on-after-a-node-leaves
  source: https://docs.docker.com/reference/cli/docker/swarm/leave/
  world: docker
  steps:
  - docker swarm init
  - for n in 1 2; do docker -H ssh://server-$n swarm join --token $(docker swarm join-token -q worker)
    $(docker swarm join-token worker | grep -o '[0-9.]*:2377'); done
  - docker -H ssh://server-1 swarm leave; sleep 30
  - {run: "docker node ls --format '{{.Hostname}} {{.Status}}'", out: 'server-1 Down\nserver-2 Ready\nworkstation Ready'}
