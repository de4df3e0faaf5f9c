# The Docker engine's parts, releasing an image, and a database in Compose.
# Paths that start with a slash in the comments are on https://docs.docker.com, and
# "postgres" is https://github.com/docker-library/docs/blob/master/postgres/content.md.
format: 1
id: docker-in-practice
version: 1
title: {en: Docker in practice, zh-Hans: Docker 实战}
summary:
  en: Ship an image to another host through a registry, and run a database reliably with Compose.
  zh-Hans: 通过镜像仓库把镜像发布到另一台主机，再用 Compose 可靠地运行数据库。
parts:
  - {title: {en: Ship a fix, zh-Hans: 发布一个修复}, start: scene, minutes: 16}
  - {title: {en: A database in Compose, zh-Hans: 用 Compose 运行数据库}, start: race, minutes: 15}
scene: docker
needs: [images-and-containers]
world:
  nodes: 1
  age: 5
  docker: [server-1]
  files:
    - {path: shop/Dockerfile, text: "FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/\n"}
    - {path: shop/index.html, text: "Hats: 2 dollars\n"}
  lines:
    - docker build -q -t shop:1 shop
    - docker run -d --name web --restart always -p 8080:80 -e API_TOKEN=s3cret -v uploads:/uploads shop:1
    - docker exec web sh -c 'sed -i s/2/20/ /usr/share/nginx/html/index.html; touch /uploads/hat.png'

steps:
  # /get-started/docker-overview/#docker-architecture
  - id: scene
    kind: text
    stage: hosts
    picture: hosts
    claims:
      - &patched {output: docker exec web cat /usr/share/nginx/html/index.html, contains: "Hats: 20 dollars"}

  # /engine/security/protect-access/
  - id: client
    kind: predict
    picture: hosts
    result: image/shop:1 hosts
    form: choice
    needs: [*patched]
    experiment: [docker images shop, "docker -H ssh://server-1 images shop"]
    answer:
      choices:
        - {id: a, when: [{lines: "docker -H ssh://server-1 images -q shop", atLeast: 1}]}
        - {id: b, when: [{lines: "docker -H ssh://server-1 images -q shop", equals: 0}]}
    wrong: [a]

  # /engine/daemon/alternative-runtimes/, /engine/daemon/live-restore/ and
  # https://github.com/containerd/containerd/blob/main/core/runtime/v2/README.md
  - id: daemon
    kind: walk
    picture: host/workstation
    needs:
      - *patched
      - {output: "docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' web", equals: always}
      - {lines: docker ps -aq -f name=trial, equals: 0}
    mark: [containerd-shim]
    run: docker run -d --name trial shop:1
    then: sudo systemctl restart docker
    pauses:
      - id: created
        event: {change: created, name: trial}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: pstree, contains: dockerd---nginx}]}
              - {id: b, when: [{output: pstree, contains: runc---nginx}]}
              - {id: c, when: [{output: pstree, contains: containerd-shim---nginx}]}
      - id: started
        event: {change: started, name: trial}
        claims: [{output: "sudo systemctl stop containerd; curl -s localhost:8080", contains: Hats}]
        inspect: {command: pstree, shows: containerd-shim}
      - id: stopped
        event: {change: exited, name: trial}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [*patched, &trial {lines: docker ps -q -f name=trial, equals: 1}]}
              - {id: b, when: [*patched, {not: [*trial]}]}
              - {id: c, when: [{not: [*patched]}, {not: [*trial]}]}
      - id: back
        event: {change: started, name: web}

  # /reference/cli/docker/container/commit/
  - id: commit
    kind: task
    picture: container/web layers
    result: image/shop:hotfix
    needs: [*patched]
    checks:
      - goal: {en: "`shop:hotfix` is a snapshot of web.", zh-Hans: "`shop:hotfix` 是 web 的快照。"}
        when:
          - &hotfix {lines: "docker images -q shop:hotfix", equals: 1}
          - &saved {output: "docker run --rm shop:hotfix cat /usr/share/nginx/html/index.html", contains: "Hats: 20 dollars"}
          - &token {output: "docker run --rm shop:hotfix env", contains: API_TOKEN=s3cret}
    hints:
      - {id: not-from-web, prompt: true, when: [*hotfix]}
      - {id: other-name, prompt: true, when: [{typed: "docker*commit web*"}, {failed: false}]}
      - id: container-first
    solution: docker commit web shop:hotfix
    others:
      - ["docker tag $(docker container commit -m 'Fix the price' web) shop:hotfix"]
    attempts:
      - {lines: "docker tag shop:1 shop:hotfix", draws: not-from-web}
      - {lines: "docker build -q -t shop:hotfix shop", draws: not-from-web}
      - {lines: docker commit web hotfix, draws: other-name}

  # The same page, and merge in https://github.com/moby/moby/blob/master/daemon/commit.go for the variables.
  - id: snapshot
    kind: predict
    picture: container/web image/shop:hotfix mounts
    result: text
    form: choice
    needs: [*hotfix, *saved, {output: docker exec web ls /uploads, contains: hat.png}]
    experiment:
      - docker run --rm shop:hotfix printenv API_TOKEN
      - docker run --rm shop:hotfix ls -l /uploads
    answer:
      choices:
        - {id: a, when: [{not: [*token]}, &photo {output: "docker run --rm shop:hotfix ls /uploads", contains: hat.png}]}
        - {id: b, when: [*token, {not: [*photo]}]}
        - {id: c, when: [*token, *photo]}
        - {id: d, when: [{not: [*token]}, {not: [*photo]}]}
    wrong: [a, c, d]

  # /reference/cli/docker/image/tag/ and /reference/cli/docker/image/push/
  - id: push
    kind: task
    picture: registry image/*shop:2 hosts
    checks:
      - goal: {en: "shop/index.html says `Hats: 20 dollars`.", zh-Hans: "shop/index.html 的内容是 `Hats: 20 dollars`。"}
        when: [{output: cat ~/shop/index.html, contains: "Hats: 20 dollars"}]
      - goal: {en: "The registry's `shop:2` has that page, and no token.", zh-Hans: "仓库里的 `shop:2` 包含这个页面，且不含令牌。"}
        when:
          - output: docker run -q --rm --pull always registry.example.com/shop:2 cat /usr/share/nginx/html/index.html
            contains: "Hats: 20 dollars"
          - not: [&leak {output: "docker run -q --rm --pull always registry.example.com/shop:2 env", contains: s3cret}]
    hints:
      - {id: template, free: true}
      - {id: leaked, prompt: true, when: [*leak]}
      - {id: docker-hub, prompt: true, when: [{typed: "docker*push shop*"}]}
      - id: old-page
        prompt: true
        when: [{output: "docker run --rm --pull never registry.example.com/shop:2 cat /usr/share/nginx/html/index.html", contains: "Hats: 2 dollars"}]
      - id: full-name
    solution:
      - "echo 'Hats: 20 dollars' > ~/shop/index.html"
      - docker build -q -t shop:2 ~/shop
      - docker tag shop:2 registry.example.com/shop:2
      - &push docker push registry.example.com/shop:2
    others:
      - ["docker cp web:/usr/share/nginx/html/index.html shop/", "docker build -q -t registry.example.com/shop:2 shop", *push]
    attempts:
      - {lines: ["sed -i s/2/20/ shop/index.html", "docker tag shop:hotfix registry.example.com/shop:2", *push], draws: leaked}
      - {lines: ["docker build -q -t shop:2 shop", "docker push shop:2"], draws: docker-hub}
      - {lines: ["sed -i s/2/20/ shop/index.html", "docker tag shop:1 registry.example.com/shop:2", *push], draws: old-page}

  # /reference/cli/docker/container/run/#pull
  - id: moved-tag
    kind: predict
    picture: registry hosts
    result: text
    form: choice
    world: fresh
    before:
      - docker rm -f web
      - sed -i s/2/20/ shop/index.html; docker build -q -t registry.example.com/shop:2 shop
      - *push
      - &run-store docker -H ssh://server-1 run -d --name store -p 80:80 registry.example.com/shop:2
      - sed -i s/20/15/ shop/index.html; docker build -q -t registry.example.com/shop:2 shop
      - *push
    experiment:
      - &remove-store docker -H ssh://server-1 rm -f store
      - *run-store
      - ssh server-1 curl -s localhost
    answer:
      choices:
        - {id: a, when: [&stale {output: ssh server-1 curl -s localhost, contains: "Hats: 20 dollars"}]}
        - {id: b, when: [&sale {output: ssh server-1 curl -s localhost, contains: "Hats: 15 dollars"}]}
    wrong: [b]

  # /reference/cli/docker/image/pull/, "Pull an image by digest".
  # https://github.com/sigstore/docs/blob/main/content/en/cosign/verifying/verify.md
  - id: deploy
    kind: task
    picture: registry hosts
    needs: [*stale]
    checks:
      - goal: {en: "On server-1, store runs the registry's current image.", zh-Hans: "server-1 上的 store 运行仓库里最新的镜像。"}
        when:
          - &current
            output: >-
              docker -H ssh://server-1 run --rm $(docker -H ssh://server-1 inspect -f '{{.Image}}' store)
              cat /usr/share/nginx/html/index.html
            contains: "Hats: 15 dollars"
      - goal: {en: "It serves the sale price on port 80.", zh-Hans: "store 在 80 端口提供促销价页面。"}
        when: [*sale, {output: "docker -H ssh://server-1 port store 80", contains: ":80\n"}]
    hints:
      - {id: template, free: true}
      - id: wrong-daemon
        prompt: true
        when:
          - typed: docker pull*
          - {output: "docker -H ssh://server-1 run --rm registry.example.com/shop:2 cat /usr/share/nginx/html/index.html", contains: 20 dollars}
      - {id: same-container, prompt: true, when: [{any: [{typed: "*docker*restart store*"}, *sale]}, {not: [*current]}]}
      - {id: no-port, prompt: true, when: [*current]}
      - id: pull-and-replace
    solution:
      - &pull docker -H ssh://server-1 pull -q registry.example.com/shop:2
      - *remove-store
      - *run-store
    others:
      - [ssh server-1 docker rm -f store, "ssh server-1 docker run -d --pull always --name store -p 80:80 registry.example.com/shop:2"]
    attempts:
      - {lines: "docker pull registry.example.com/shop:2", draws: wrong-daemon}
      - {lines: [*pull, "docker -H ssh://server-1 restart store"], draws: same-container}
      - {lines: [*pull, *remove-store, "docker -H ssh://server-1 run -d --name store registry.example.com/shop:2"], draws: no-port}
      - {lines: "docker -H ssh://server-1 exec store sed -i s/20/15/ /usr/share/nginx/html/index.html", draws: same-container}

  # /compose/how-tos/startup-order/
  - id: race
    kind: walk
    world: {nodes: 1, age: 5, files: [compose.yaml], lines: ["docker pull -q postgres:17"]}
    stage: compose host/workstation
    picture: host/workstation
    mark: [depends_on, refused]
    run: &up docker compose up -d
    pauses:
      - id: db
        event: {change: started, name: shop-db-1}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: docker logs shop-migrate-1, contains: refused}]}
              - {id: b, when: [{output: docker logs shop-migrate-1, contains: CREATE TABLE}]}
      - id: failed
        event: {change: exited, name: shop-migrate-1}
        inspect: {command: docker compose logs migrate, shows: refused}

  # The same page. postgres, "Initialization scripts": the temporary server listens only on the Unix socket.
  - id: healthy
    kind: task
    picture: host/workstation
    checks:
      - goal: {en: "db is running, and passes a `pg_isready` health check.", zh-Hans: "db 正在运行，并通过了 `pg_isready` 健康检查。"}
        when:
          - &has-check {output: docker compose config db, contains: pg_isready}
          - &healthy {output: docker ps -f name=shop-db-1, contains: (healthy)}
      - goal: {en: "migrate waits for that check, and creates the table.", zh-Hans: "migrate 等检查通过后才启动，并建好了表。"}
        when:
          - &waits {output: docker compose config --format json, matches: {services: {migrate: {depends_on: {db: {condition: service_healthy}}}}}}
          - &table {output: docker exec shop-db-1 psql -U postgres -c 'select item from orders', contains: row}
    hints:
      - {id: template, free: true}
      - {id: invalid, prompt: true, when: [{not: [{output: docker compose config -q && echo accepted, contains: accepted}]}]}
      - {id: no-check, prompt: true, when: [&applied {typed: "docker*compose*up*"}, {not: [*has-check]}]}
      - {id: no-condition, prompt: true, when: [*applied, {not: [*waits]}]}
      - {id: apply, when: [*has-check, *waits]}
      - id: two-edits
    solution:
      - &add-check "sed -i 's/^  db:$/&\\n    healthcheck:\\n      test: pg_isready -h 127.0.0.1\\n      interval: 5s/' compose.yaml"
      - &add-condition "sed -i 's/ \\[db\\]/\\n      db:\\n        condition: service_healthy/' compose.yaml"
      - *up
    others:
      - - "sed -i 's/^  db:$/&\\n    healthcheck: {test: [CMD, pg_isready, -h, db, -U, postgres]}/' compose.yaml"
        - *add-condition
        - docker compose down -v
        - *up
    attempts:
      - {lines: [sleep 20, *up], draws: no-check}
      - {lines: [*add-check, *up], draws: no-condition}
      - {lines: [*add-check, *add-condition, docker compose restart], draws: apply}
      - {lines: "echo 'healthcheck: {test: pg_isready}' >> compose.yaml", draws: invalid}

  # /reference/cli/docker/compose/down/
  - id: down
    kind: walk
    picture: host/workstation mounts
    needs:
      - *healthy
      - *waits
      - *table
      - &no-volume {output: docker compose config --format json, matches: {services: {db: {volumes: null}}}}
    before: docker exec shop-db-1 psql -U postgres -c "insert into orders values ('hat')"
    run: docker compose down
    then: *up
    pauses:
      - id: removed
        event: {change: deleted, name: shop-db-1}
        picture: host/workstation volume
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: &orders docker exec shop-db-1 psql -U postgres -c 'select item from orders', contains: hat}]}
              - {id: b, when: [{output: *orders, contains: 0 rows}]}
      - id: back
        event: {change: exited, name: shop-migrate-1}
        picture: container/shop-db-1 container/shop-migrate-1 mounts
        inspect: {command: docker compose exec db psql -U postgres -c 'select * from orders', shows: 0 rows}

  # /reference/compose-file/volumes/. postgres, "PGDATA".
  - id: volume
    kind: task
    picture: container/shop-db-1 volume/shop_* mounts
    needs: [*healthy, *waits, *no-volume]
    checks:
      - goal: {en: "db is running with the named volume db-data.", zh-Hans: "db 正在运行，并挂载了命名卷 db-data。"}
        when:
          - &mounted {output: docker inspect shop-db-1, path: "[0]", matches: {State: {Running: true}, Mounts: [{Type: volume, Name: {$anyOf: [shop_db-data, db-data]}}]}}
      - goal: {en: "A new order survives `down` and `up`.", zh-Hans: "新订单在 `down` 和 `up` 之后仍然存在。"}
        when:
          - *mounted
          - output: >-
              docker exec shop-db-1 psql -U postgres -c 'create table if not exists trial_orders(item text)' > /dev/null 2>&1 &&
              docker exec shop-db-1 psql -U postgres -c "insert into trial_orders values ('beret')" > /dev/null 2>&1 &&
              docker compose down && docker compose up -d && docker exec shop-db-1 psql -U postgres -c 'select item from trial_orders'
            contains: beret
    hints:
      - {id: template, free: true}
      - {id: undeclared, prompt: true, when: [{failed: true}, {output: docker compose config -q, contains: undefined volume}]}
      - {id: bind-mount, prompt: true, when: [{output: docker compose config db, contains: "type: bind"}]}
      - id: wrong-path
        prompt: true
        when: [*mounted, {not: [&data-path {output: docker compose config db, contains: "target: /var/lib/postgresql/data"}]}]
      - id: other-name
        prompt: true
        when: [{not: [*mounted]}, {output: docker inspect shop-db-1, path: "[0]", matches: {State: {Running: true}, Mounts: [{Name: {$contains: db-data}}]}}]
      - {id: apply, when: [*data-path]}
      - id: two-places
    solution:
      - &mount "sed -i 's|^  db:$|&\\n    volumes: [db-data:/var/lib/postgresql/data]|' compose.yaml"
      - &declare printf '\nvolumes:\n  db-data:\n' >> compose.yaml
      - *up
    others:
      - [docker compose down, docker volume create db-data, *mount, "echo 'volumes: {db-data: {external: true}}' >> compose.yaml", *up]
      - [*mount, *declare, docker compose up -d db]
    attempts:
      - {lines: [*mount, *up], draws: undeclared}
      - {lines: [*mount, "sed -i 's|db-data|./&|' compose.yaml"], draws: bind-mount}
      - {lines: [*mount, *declare, "sed -i 's|/var/lib/postgresql||' compose.yaml", *up], draws: wrong-path}
      - {lines: [*mount, *declare], draws: apply}
      - lines:
          - *mount
          - *declare
          - sed -i s/db-data/my-db-data/ compose.yaml
          - *up
        draws: other-name

  # /compose/how-tos/environment-variables/variable-interpolation/. postgres, "Environment Variables".
  - id: variables
    kind: task
    picture: host/workstation
    needs: [&literal {output: cat ~/compose.yaml, contains: fedora}]
    checks:
      - goal: {en: "Both services take the password from `DB_PASSWORD`.", zh-Hans: "两个服务的密码都取自 `DB_PASSWORD`。"}
        when:
          - &interpolated
            output: DB_PASSWORD=other docker compose config --format json
            matches: {services: {db: {environment: {POSTGRES_PASSWORD: other}}, migrate: {environment: {PGPASSWORD: other}}}}
      - goal: {en: "The same password is now in .env, and not in compose.yaml.", zh-Hans: "密码不变，但只写在 .env 里，不在 compose.yaml 里。"}
        when:
          - not: [*literal]
          - output: unset DB_PASSWORD; docker compose config --format json
            matches: {services: {db: {environment: {POSTGRES_PASSWORD: fedora}}}}
      - goal: {en: "Without a password, Compose reports an error.", zh-Hans: "没有提供密码时，Compose 会报错。"}
        when:
          - &required {output: "unset DB_PASSWORD; rm -f .env; docker compose config -q", contains: required variable DB_PASSWORD}
    hints:
      - {id: template, free: true}
      - {id: still-there, prompt: true, when: [*literal, {output: cat ~/compose.yaml, contains: DB_PASSWORD}]}
      - {id: optional, prompt: true, when: [*interpolated, {not: [*required]}]}
      - {id: env-file, when: [*interpolated]}
      - id: replace-both
    solution:
      - &env echo DB_PASSWORD=fedora > .env
      - &interpolate sed -i 's/fedora/${DB_PASSWORD:?set it in .env}/' compose.yaml
    others:
      - ["sed -i 's/PGPASSWORD: fedora/PGPASSWORD: $DB_PASSWORD/; s/fedora/\"${DB_PASSWORD?}\"/' compose.yaml", *env]
    attempts:
      - {lines: [*env, "sed -i 's/fedora/${DB_PASSWORD:-fedora}/' compose.yaml"], draws: still-there}
      - {lines: [*env, "sed -i 's/fedora/${DB_PASSWORD}/' compose.yaml"], draws: optional}
      - {lines: [export DB_PASSWORD=fedora, *interpolate], draws: env-file}

  - id: summary
    kind: text
    picture: container/shop-db-1 volume/shop_* mounts
