- id: database-startup-race
  source: https://docs.docker.com/compose/how-tos/startup-order/
  world: single
  files:
    compose.yaml: |
      x-client: &client
        image: postgres:17
        environment: {PGPASSWORD: lime}
        command: psql -h store -U postgres -c 'select 7'
        depends_on: [store]
      networks: {back: {}}
      services:
        store:
          image: postgres:17
          environment: {POSTGRES_PASSWORD: lime}
          healthcheck: {test: pg_isready -U postgres, interval: 3s}
          networks: [default, back]
        hasty: *client
        retrying: {<<: *client, restart: on-failure, networks: [back]}
        waiting: {<<: *client, depends_on: {store: {condition: service_healthy}}}
  steps:
  - docker compose -p shop up -d
  - {run: docker logs shop-hasty-1, err: refused, lacks: 1 row}
  - {run: why shop-hasty-1, out: service_healthy}
  - {run: docker logs shop-retrying-1, err: refused, out: 1 row}
  - {run: docker logs shop-waiting-1, out: 1 row, lacks: refused}
  - {run: docker restart shop-store-1 && docker exec shop-store-1 pg_isready, out: accepting}
  - {run: docker logs -f $(docker run -d -e POSTGRES_PASSWORD=lime postgres:17), err: ready to accept}
  - {run: docker run -e POSTGRES_PASSWORD=lime postgres:17, err: ready to accept}
- id: database-in-a-pod
  source: https://hub.docker.com/_/mysql ("No connections until MySQL init completes")
  world: single
  steps:
  - >-
    kubectl run db --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=lime --override-type=strategic
    --overrides='{"spec":{"containers":[{"name":"db","readinessProbe":{"tcpSocket":{"port":3306},"periodSeconds":20}}]}}'
  - {run: kubectl get pod db, out: 1/1}
  - {run: kubectl events, out: Readiness probe failed}
  - kubectl create deployment small --image=mysql:8.4 --replicas=0
  - kubectl set env deployment/small MYSQL_ROOT_PASSWORD=lime
  - kubectl set resources deployment/small --limits=memory=256Mi
  - kubectl scale deployment/small --replicas=1
  - {run: why deployment/small, out: [OOMKilled, 256Mi]}
  - kubectl set resources deployment/small --limits=memory=512Mi
  - {run: kubectl logs deployment/small, out: ready for connections}
- id: server-memory
  source: https://docs.docker.com/engine/containers/resource_constraints/
  world: single
  steps:
  - {run: docker run -m 100m -e MYSQL_ROOT_PASSWORD=lime mysql:8.4, exit: 137, lacks: ready for}
  - {run: docker run -m 100m -e MYSQL_ROOT_PASSWORD=lime mysql:8.4 sh -c 'docker-entrypoint.sh mysqld', exit: 137}
  - docker run -d --name db -m 128m -e MARIADB_ROOT_PASSWORD=lime mariadb:11
  - {run: docker stats --no-stream db, out: 120MiB / 128MiB}
  - docker update -m 32m db
  - {run: "docker inspect -f '{{.State.OOMKilled}} {{.State.ExitCode}}' db", out: true 137}
- id: wordpress-login
  source: https://github.com/docker-library/wordpress/pull/572
  world: single
  steps:
  - docker network create site
  - docker run -d --network site --name mysql -e MYSQL_ROOT_PASSWORD=lime mysql:5.7
  - docker run -d --name blog --network site -p 81:80 -e WORDPRESS_DB_USER=root -e WORDPRESS_DB_PASSWORD=lime wordpress
  - {run: curl -s localhost:81, out: Database Error}
  - {run: why, out: no\s+database\s+named\s+wordpress, lacks: unknown}
  - docker run -d --network site -p 82:80 -e WORDPRESS_DB_PASSWORD=lime wordpress:4.8
  - {run: curl -sI localhost:82, out: install.php}
  - {run: curl -sI localhost:81, out: install.php}
  - {run: why blog, lacks: named}
  - docker run -d --network site -p 83:80 -e WORDPRESS_DB_PASSWORD=lime wordpress
  - {run: curl -s localhost:83, out: Database Error}
  - docker run -d -p 84:80 wordpress
  - {run: curl -sI localhost:84, out: setup-config.php}
- id: unexpanded-port
  source: Python 3.11
  world: single
  steps:
  - {run: "docker run --name web -e PORT=80 python:3.11 python -m http.server '${PORT}'", exit: 2, err: invalid int value}
  - {run: why web, out: shell}
- id: layer-sizes
  source: https://docs.docker.com/build/building/best-practices/
  world: single
  files:
    app/Dockerfile: |
      FROM python:3.12-slim AS build
      RUN apt-get update && apt-get install -y vim
      RUN rm -rf /var/lib/apt/lists/*
      RUN apt-get update && apt-get install -y jq curl && apt-get purge -y --auto-remove curl && rm -rf /var/lib/apt/lists/*
      RUN pip install redis
      RUN python -m venv /env && /env/bin/pip install --no-cache-dir flask && mv /env /opt/env
      FROM node:22-alpine
      WORKDIR /app
      RUN apk add --no-cache --virtual .tools git && apk del .tools
      RUN apk add jq
      RUN npm install express && npm cache clean --force
      RUN npm install redis
      COPY --from=build /opt/env /opt/env
  steps:
  - docker build -q --target build -t build app
  - {run: "docker history --format '{{.Size}}' build | xargs", out: ^5MB 3.9MB 1MB 0B 61.9MB}
  - docker build -q -t app app
  - {run: "docker history --format '{{.Size}}' app | xargs", out: ^5MB 3.9MB 3MB 3.25MB 0B}
- id: dd-offsets
  source: GNU coreutils 9.1
  world: single
  steps:
  - {run: dd if=/dev/zero of=/tmp/f bs=1k count=0 seek=3; wc -c /tmp/f, out: ^3072}
  - {run: printf abcdefgh > /tmp/f; dd if=/tmp/f bs=2 skip=1 count=2, out: ^cdef$}
  - {run: printf XY | dd of=/tmp/f bs=1 seek=3 conv=notrunc; cat /tmp/f, out: ^abcXYfgh$}
  - {run: printf Z | dd of=/tmp/f bs=2 seek=1; cat /tmp/f, out: ^abZ$}
  - {run: printf Q | dd of=/tmp/f oflag=append conv=notrunc; cat /tmp/f, out: ^abZQ$}
  - {run: dd if=/dev/zero of=/tmp/f seek=x, exit: 1, err: invalid number}
