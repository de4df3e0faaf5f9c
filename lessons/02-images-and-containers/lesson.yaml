# What a container is made of, and how to build small images quickly. Docker 28. Sources are in the comments above the steps.
format: 1
id: images-and-containers
version: 3
title: {en: Images and containers, zh-Hans: 镜像与容器}
summary:
  en: See what containers and images are made of, then make builds fast and images small.
  zh-Hans: 看清容器和镜像由什么组成，再让构建更快、镜像更小。
parts:
  - {title: {en: Inside containers and images, zh-Hans: 容器与镜像的内部}, start: scene, minutes: 12}
  - {title: {en: Write better Dockerfiles, zh-Hans: 写好 Dockerfile}, start: deleted-file, minutes: 13}
  - {title: {en: Keep data and ship less, zh-Hans: 保住数据，精简镜像}, start: writable-layer, minutes: 15}
scene: docker
needs: [docker-and-kubernetes]
world:
  nodes: 1
  age: 5
  files:
    - path: orders/Dockerfile
      text: |
        FROM python:3.12-slim
        WORKDIR /app
        COPY . .
        RUN pip install -r requirements.txt
        CMD ["python", "app.py"]
    - {path: orders/requirements.txt, text: "flask==3.0.3\n"}
    - {path: orders/app.py, text: "import flask\n\nprint(\"no orders yet\")\n"}
    - path: cleanup/Dockerfile
      text: |
        FROM alpine:3.20
        RUN dd if=/dev/zero of=/download bs=1M count=10
        RUN rm /download
    - path: theme/Dockerfile
      text: |
        FROM alpine:3.20
        COPY theme.tar.gz /copied/
        ADD theme.tar.gz /added/
    - {path: theme/style.css, text: "h1 { color: teal; }\n"}
    - path: greet/Dockerfile
      text: |
        FROM alpine:3.20
        ENTRYPOINT ["echo", "Hello,"]
        CMD ["world"]
    - path: price/Dockerfile
      text: |
        FROM alpine:3.20
        COPY price.sh /
        CMD ["sh", "/price.sh", "hat"]
    - path: price/price.sh
      text: |
        case "$1" in
          hat) echo "hat: 25" ;;
          scarf) echo "scarf: 15" ;;
          *) echo "unknown product: $1"; exit 1 ;;
        esac
    - path: report/Dockerfile
      text: |
        FROM node:22 AS build
        WORKDIR /src
        COPY report.js .
        RUN node report.js > report.txt

        FROM alpine:3.20
        COPY --from=build /src/report.txt /
        CMD ["cat", "/report.txt"]
    - {path: report/report.js, text: "console.log(\"hats sold: \" + 6 * 7);\n"}
    - path: site/Dockerfile
      text: |
        FROM python:3.12
        WORKDIR /src
        COPY . .
        RUN python build.py
        CMD ["python", "-m", "http.server", "80", "-d", "/src/dist"]
    - {path: site/products.txt, text: "hats\nscarves\ngloves\n"}
    - path: site/build.py
      text: |
        import os

        products = open("products.txt").read().split()
        os.makedirs("dist", exist_ok=True)
        with open("dist/index.html", "w") as page:
            page.write("<h1>" + ", ".join(products) + "</h1>\n")

steps:
  - id: scene
    kind: text

  # https://docs.docker.com/engine/containers/run/#commands-and-arguments
  # https://docs.docker.com/engine/containers/start-containers-automatically/
  - id: start
    kind: task
    picture: host/workstation
    points: 2
    before: docker pull -q alpine:3.20
    checks:
      - goal: {en: "An Alpine container named box is running.", zh-Hans: "名为 box 的 Alpine 容器正在运行。"}
        when:
          - {output: docker exec box cat /etc/os-release, contains: Alpine}
      - goal: {en: "It runs `sleep`.", zh-Hans: "容器里运行的是 `sleep`。"}
        when:
          - {output: docker exec box ps, contains: sleep}
    hints:
      - id: exited
        prompt: true
        when: [{lines: "docker ps -aq -f name=box", atLeast: 1}, {lines: "docker ps -q -f name=box", equals: 0}]
      - id: no-name
        prompt: true
        when: [{lines: docker ps -aq, atLeast: 1}, {lines: "docker ps -aq -f name=box", equals: 0}]
      - {id: template, free: true}
      - id: order
    solution: docker run -d --name box alpine:3.20 sleep 86400
    others:
      - [docker run --name=box -dit alpine:3.20 sleep infinity]
    attempts:
      - {lines: "docker run -d --name box alpine:3.20", draws: exited}
      - {lines: "docker run -d alpine:3.20 sleep 86400", draws: no-name}
      - {lines: "docker run -d alpine:3.20 --name box sleep 86400", draws: no-name}

  # https://docs.docker.com/get-started/docker-concepts/the-basics/what-is-a-container/#containers-versus-virtual-machines-vms
  # Docker Desktop runs a Linux VM: https://docs.docker.com/desktop/features/vmm/
  - id: kernel
    kind: predict
    picture: host/workstation
    result: text
    form: choice
    before: [docker rm -f box, docker run -d --name box alpine:3.20 sleep 86400]
    claims:
      - {output: docker exec box cat /etc/os-release, contains: Alpine}
    experiment: [uname -r, docker exec box uname -r]
    answer:
      choices:
        - id: a
          when: [{output: '[ "$(uname -r)" = "$(docker exec box uname -r)" ] || echo different', equals: different}]
        - id: b
          when: [{output: '[ "$(uname -r)" = "$(docker exec box uname -r)" ] && echo same', equals: same}]
    wrong: [a]

  # https://man7.org/linux/man-pages/man7/namespaces.7.html and https://docs.docker.com/engine/security/#kernel-namespaces
  # https://docs.docker.com/compose/how-tos/networking/
  - id: namespaces
    kind: predict
    countsHeader: true
    picture: host/workstation
    result: text
    form: choice
    needs:
      - {output: docker exec box ps, contains: sleep 86400}
    experiment: docker exec box ps
    answer:
      choices:
        - id: a
          when: [{output: docker exec box ps, contains: " 1 root      0:00 sleep"}]
        - id: b
          when: [{not: [{output: docker exec box ps, contains: " 1 root      0:00 sleep"}]}]
    wrong: [b]
    proves:
      - {lines: docker exec box ps, equals: 3}

  # https://docs.docker.com/engine/containers/resource_constraints/ and https://docs.kernel.org/admin-guide/cgroup-v2.html#memory
  - id: cgroups
    kind: task
    picture: host/workstation
    points: 2
    before: docker pull -q redis:7
    checks:
      - goal: {en: "A container named cache is running with a 64 MiB memory limit.", zh-Hans: "名为 cache 的容器正在运行，内存限制为 64 MiB。"}
        when:
          - {output: docker exec cache cat /sys/fs/cgroup/memory.max, equals: "67108864"}
      - goal: {en: "It uses the Redis image.", zh-Hans: "容器使用 Redis 镜像。"}
        when:
          - {output: "docker inspect -f {{.Config.Image}} cache", contains: redis}
    hints:
      - id: no-limit
        prompt: true
        when: [{output: "docker inspect -f {{.HostConfig.Memory}} cache", equals: "0"}]
      - id: other-limit
        prompt: true
        when:
          - {lines: "docker ps -q -f name=cache", atLeast: 1}
          - not: [{output: "docker inspect -f {{.HostConfig.Memory}} cache", equals: "67108864"}]
      - id: no-name
        prompt: true
        when:
          - {lines: "docker ps -q -f ancestor=redis:7", atLeast: 1}
          - {lines: "docker ps -aq -f name=cache", equals: 0}
      - id: flags
    solution: docker run -d --name cache --memory 64m redis:7
    others:
      - ["docker run -d -m 64M --name=cache redis:7"]
    attempts:
      - {lines: "docker run -d --name cache redis:7", draws: no-limit}
      - {lines: "docker run -d --name cache --memory 64g redis:7", draws: other-limit}
      - {lines: "docker run -d --memory 64m redis:7", draws: no-name}

  # https://docs.docker.com/engine/containers/resource_constraints/#understand-the-risks-of-running-out-of-memory
  # https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#requests-and-limits
  - id: out-of-memory
    kind: predict
    fails:
      - docker run --name leak --memory 64m alpine:3.20 tail /dev/zero
    picture: host/workstation
    form: choice
    before: docker rm -f leak
    experiment:
      - docker run --name leak --memory 64m alpine:3.20 tail /dev/zero
      - docker inspect leak | grep -E 'OOMKilled|ExitCode'
    answer:
      choices:
        - id: a
          when: [{output: "docker inspect -f {{.State.Running}} leak", equals: "true"}]
        - id: b
          when: [{output: "docker inspect -f '{{.State.OOMKilled}} {{.State.ExitCode}}' leak", equals: true 137}]
        - id: c
          when: [{not: [{output: "docker inspect -f {{.HostConfig.Memory}} leak", equals: "67108864"}]}]
    wrong: [a, c]

  # https://docs.docker.com/engine/storage/drivers/#images-and-layers and https://docs.docker.com/build/concepts/context/
  - id: layers
    kind: task
    picture: image/orders:1
    points: 2
    before: [cd ~, docker rm -f leak, docker pull -q python:3.12-slim]
    mark: [pip install]
    checks:
      - goal: {en: "The image `orders:1` runs the orders service.", zh-Hans: "镜像 `orders:1` 能运行 orders 服务。"}
        when:
          - {output: "docker run --rm orders:1", contains: no orders yet}
    hints:
      - id: latest
        prompt: true
        when: [{lines: "docker images -q orders:latest", equals: 1}]
      - id: context
        prompt: true
        when: [{typed: "docker build*"}, {failed: true}]
      - id: no-tag
        prompt: true
        when: [{typed: "docker build*"}, {failed: false}]
      - {id: template, free: true}
      - id: build
    solution: docker build -q -t orders:1 orders
    others:
      - [cd orders, "docker build -t orders:1 ."]
    attempts:
      - {lines: docker build -t orders orders, draws: latest}
      - {lines: "docker build -t orders:1", draws: context}
      - {lines: docker build orders, draws: no-tag}

  # A deletion is a whiteout entry in a later layer: https://github.com/opencontainers/image-spec/blob/main/layer.md#whiteouts
  - id: deleted-file
    kind: walk
    autostart: true
    picture: image/cleanup
    before: cd ~
    run: docker build -q -t cleanup cleanup
    pauses:
      - id: download
        event: {change: layer-built, name: RUN dd*}
        picture: layers
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: &size "docker inspect -f {{.Size}} $(docker build -q ~/cleanup) | awk '{print int($1 / 1000000)}'", atMost: 10}]}
              - {id: b, when: [{output: *size, atLeast: 15}]}
      - id: delete
        event: {change: layer-built, name: RUN rm*}
        picture: layers
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: docker run --rm cleanup ls /download, contains: No such file}]}
              - {id: b, when: [{output: docker run --rm cleanup ls /download, equals: /download}]}
      - id: image
        event: {change: built}
        inspect: {command: docker history cleanup, shows: 10.5MB}

  # https://docs.docker.com/build/cache/invalidation/
  - id: cache
    kind: walk
    autostart: true
    picture: layers
    before: cd ~
    needs:
      - {output: "sed -n 3p orders/Dockerfile", equals: COPY . .}
      - {lines: "docker images -q orders:1", equals: 1}
    run: ["echo '# A small change.' >> orders/app.py", docker build -q -t orders:2 orders]
    pauses:
      - id: copy
        event: {change: layer-built, name: COPY*}
        predict: {next: [{change: layer-cached, name: RUN*}, {change: layer-built, name: RUN*}]}
      - id: install
        event: {change: layer-built, name: RUN*}

  # https://docs.docker.com/build/cache/optimize/#order-your-layers
  # https://docs.docker.com/reference/cli/docker/compose/up/
  - id: cache-order
    kind: task
    picture: image/orders:*
    mark: [pip install]
    before: cd ~
    checks:
      - goal: {en: "A change to app.py reaches the image without rerunning `pip install`.", zh-Hans: "app.py 的改动能进入镜像，且不会重新执行 `pip install`。"}
        when:
          - output: >-
              cd ~; docker build -q orders > /dev/null; echo 'print("edited")' >> orders/app.py;
              docker build -t probe orders 2>&1 | grep -A1 'RUN.*pip.* install' | grep -o CACHED;
              docker run --rm probe | tail -1
            equals: "CACHED\nedited"
      - goal: {en: "A change to requirements.txt reruns `pip install`.", zh-Hans: "requirements.txt 变化时会重新执行 `pip install`。"}
        when:
          - {output: "cd ~; echo requests >> orders/requirements.txt; docker build orders", contains: Collecting requests}
    hints:
      - id: build-fails
        prompt: true
        when: [{output: "cd ~; docker build -q orders > /dev/null 2>&1 || echo failed", equals: failed}]
      - id: no-code
        prompt: true
        when: [{output: "cd ~; docker run --rm $(docker build -q orders) ls app.py", contains: No such file}]
      - id: no-install
        prompt: true
        when:
          - not: [{output: "grep 'install.*requirements' ~/orders/Dockerfile", contains: pip}]
      - id: split
    solution:
      - sed -i -e 's/^COPY . ./COPY requirements.txt ./' -e 's/^CMD/COPY . .\nCMD/' orders/Dockerfile
    others:
      - ["printf 'FROM python:3.12-slim\\nWORKDIR /app\\nCOPY requirements.txt /app/\\nRUN pip install --no-cache-dir -r requirements.txt\\nCOPY app.py .\\nCMD [\"python\", \"app.py\"]\\n' > orders/Dockerfile"]
    attempts:
      - {lines: "sed -i -e '/^COPY/d' -e 's/^CMD/COPY . .\\nCMD/' orders/Dockerfile", draws: build-fails}
      - {lines: "sed -i 's/^COPY . ./COPY requirements.txt ./' orders/Dockerfile", draws: no-code}
      - {lines: "sed -i '/^RUN/d' orders/Dockerfile", draws: no-install}

  # https://docs.docker.com/reference/dockerfile/#add and https://docs.docker.com/build/building/best-practices/#add-or-copy
  - id: copy-or-add
    kind: predict
    scene: docker
    result: image/theme commands/*find*
    form: choice
    before: [cd ~, tar czf theme/theme.tar.gz -C theme style.css]
    experiment:
      - docker build -q -t theme theme
      - docker run --rm theme find /copied /added -type f
    answer:
      choices:
        - id: a
          when: [{output: docker run --rm theme ls /added, equals: style.css}]
        - id: b
          when: [{output: docker run --rm theme ls /added, equals: theme.tar.gz}]
    wrong: [b]

  # https://docs.docker.com/reference/dockerfile/#understand-how-cmd-and-entrypoint-interact
  # https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/
  - id: cmd
    kind: predict
    picture: image/greet
    result: text
    form: choice
    before: [cd ~, docker build -q -t greet greet]
    experiment: [docker run --rm greet, docker run --rm greet ls]
    answer:
      choices:
        - id: a
          when: [{output: docker run --rm greet ls, contains: etc}]
        - id: b
          when: [{output: docker run --rm greet ls, equals: "Hello, world ls"}]
        - id: c
          when: [{output: docker run --rm greet ls, equals: "Hello, ls"}]
    wrong: [a, b]

  # https://docs.docker.com/reference/dockerfile/#shell-and-exec-form and https://docs.docker.com/reference/build-checks/json-args-recommended/
  - id: entrypoint
    kind: task
    picture: image/price
    before: [cd ~, docker build -q -t price price]
    claims:
      - {output: docker run --rm price scarf, contains: not found}
    checks:
      - goal: {en: "`docker run price` prints the price of a hat.", zh-Hans: "`docker run price` 输出帽子的价格。"}
        when:
          - {output: docker run --rm price, equals: "hat: 25"}
      - goal: {en: "`docker run price scarf` prints the price of a scarf.", zh-Hans: "`docker run price scarf` 输出围巾的价格。"}
        when:
          - {output: docker run --rm price scarf, equals: "scarf: 15"}
    hints:
      - id: shell-form
        prompt: true
        when: [{output: "docker inspect -f '{{json .Config.Entrypoint}}' price", contains: '"-c"'}]
      - id: fixed-argument
        prompt: true
        when: [{output: docker run --rm price scarf, equals: "hat: 25"}]
      - id: no-default
        prompt: true
        when: [{output: docker run --rm price, contains: unknown product}]
      - id: rebuild
        when:
          - {output: cat ~/price/Dockerfile, contains: ENTRYPOINT}
          - {output: docker run --rm price scarf, contains: not found}
      - id: split
    solution:
      - sed -i 's|^CMD.*|ENTRYPOINT ["sh", "/price.sh"]\nCMD ["hat"]|' price/Dockerfile
      - docker build -q -t price price
    others:
      - ["printf 'FROM alpine:3.20\\nCOPY price.sh /\\nCMD [\"hat\"]\\nENTRYPOINT [\"/bin/sh\", \"price.sh\"]\\n' > price/Dockerfile", docker build -t price ./price]
    attempts:
      - lines: ["sed -i 's|^CMD.*|ENTRYPOINT sh /price.sh\\nCMD hat|' price/Dockerfile", docker build -q -t price price]
        draws: shell-form
      - lines: [sed -i s/CMD/ENTRYPOINT/ price/Dockerfile, docker build -q -t price price]
        draws: fixed-argument
      - lines: ["sed -i 's|^CMD.*|ENTRYPOINT [\"sh\", \"/price.sh\"]|' price/Dockerfile", docker build -q -t price price]
        draws: no-default

  # https://docs.docker.com/engine/storage/drivers/#container-and-layers
  # The signals: https://docs.docker.com/reference/cli/docker/container/stop/. PID 1 "ignores any signal with the default action":
  # https://docs.docker.com/reference/cli/docker/container/run/
  - id: writable-layer
    kind: walk
    autostart: true
    picture: container/box layers
    before: docker rm -f box cache
    run: docker create --name box alpine:3.20 sleep 86400
    then:
      - docker start box
      - docker exec box sh -c 'echo "2 hats" > /orders.txt'
      - docker stop box
      - docker start box
    pauses:
      - id: created
        event: {change: created, name: box}
        inspect: {command: docker top box, shows: is not running}
      - id: term
        event: {change: killing, name: box}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: &code "docker inspect -f {{.State.ExitCode}} box", equals: "143"}]}
              - {id: b, when: [{output: "docker inspect -f {{.State.Running}} box", equals: "true"}]}
              - {id: c, when: [{output: *code, equals: "137"}]}
      - id: exited
        event: {change: exited, name: box}
        picture: container/box
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: docker exec box cat /orders.txt, equals: 2 hats}]}
              - {id: b, when: [{output: docker exec box cat /orders.txt, contains: No such file}]}
      - id: started
        event: {change: started, name: box}
        inspect: {command: docker diff box, shows: orders.txt}

  # "It takes retries consecutive failures" to become unhealthy: https://docs.docker.com/reference/dockerfile/#healthcheck
  # Restart policies react to an exit: https://docs.docker.com/engine/containers/start-containers-automatically/
  # https://docs.docker.com/reference/compose-file/services/#depends_on
  - id: health
    kind: walk
    autostart: true
    picture: container/worker warnings
    before: docker rm -f box worker
    run: docker run -d --name worker --restart always --health-cmd false --health-retries 1 alpine:3.20 sleep 86400
    then: sleep 65
    pauses:
      - id: unhealthy
        event: {change: probe-failed, name: worker}
        predict: {next: [{change: restarted}, {change: probe-failed}]}
      - id: still
        event: {change: probe-failed, name: worker}
        inspect: {command: docker ps, shows: Up About a minute}

  # https://docs.docker.com/engine/storage/volumes/ and https://docs.docker.com/engine/storage/bind-mounts/
  - id: volumes
    kind: task
    picture: volume/shop-data
    before: docker rm -f box worker
    checks:
      - goal: {en: "A volume named shop-data exists.", zh-Hans: "数据卷 shop-data 已创建。"}
        when:
          - {output: "docker volume ls -q", matches: {$word: shop-data}}
      - goal: {en: "The order is in orders.txt, at the top level of the volume.", zh-Hans: "订单保存在数据卷根目录的 orders.txt 里。"}
        when:
          - {output: "docker run --rm -v shop-data:/data alpine:3.20 cat /data/orders.txt", equals: 2 hats}
    hints:
      - id: bind-mount
        prompt: true
        when:
          - any: [{typed: "docker run*-v ./*"}, {typed: "docker run*-v /*"}, {typed: "docker run*-v $*"}]
      - id: no-volume
        prompt: true
        when:
          - {typed: "docker run*"}
          - not: [{output: docker volume ls -q, contains: shop-data}]
      - id: no-file
        prompt: true
        when:
          - {typed: "docker run*echo*"}
          - {output: docker volume ls -q, contains: shop-data}
      - id: mount
    solution: docker run --rm -v shop-data:/data alpine:3.20 sh -c 'echo "2 hats" > /data/orders.txt'
    others:
      - [docker volume create shop-data, "docker run -d --name store --mount src=shop-data,dst=/data alpine:3.20 sleep 600", "docker exec store sh -c 'echo 2 hats > /data/orders.txt'"]
    attempts:
      - {lines: "docker run --rm -v ./shop-data:/data alpine:3.20 sh -c 'echo 2 hats > /data/orders.txt'", draws: bind-mount}
      - {lines: "docker run --rm alpine:3.20 sh -c 'echo 2 hats > /orders.txt'", draws: no-volume}
      - {lines: "docker run --rm -v shop-data:/data alpine:3.20 sh -c 'echo 2 hats > /orders.txt'", draws: no-file}

  # https://docs.docker.com/build/building/multi-stage/
  - id: multi-stage
    kind: predict
    picture: image/report image/node:22
    form: choice
    before: [cd ~, docker pull -q node:22]
    experiment:
      - docker build -q -t report report
      - docker run --rm report
      - docker images | grep -E '^(node|alpine|report)'
    mark: ["report ", --from]
    answer:
      choices:
        - id: a
          when: [{output: "docker inspect -f {{.Size}} report | awk '{print int($1 / 1000000)}'", atMost: 10}]
        - id: b
          when: [{output: "docker inspect -f {{.Size}} report | awk '{print int($1 / 1000000)}'", atLeast: 900}]
    wrong: [b]

  # https://docs.docker.com/build/building/best-practices/#use-multi-stage-builds and https://hub.docker.com/_/nginx
  # https://docs.docker.com/reference/cli/docker/image/save/
  - id: shrink
    kind: task
    picture: image/site:*
    points: 6
    before: [cd ~, docker pull -q python:3.12, docker pull -q nginx:1.27-alpine, docker build -q -t site:1 site]
    claims:
      - {output: "docker inspect -f {{.Size}} site:1 | awk '{print int($1 / 1000000)}'", atLeast: 900}
    mark: [RUN python]
    checks:
      - goal: {en: "`site:2` is under 100 MB, with no Python in it.", zh-Hans: "`site:2` 小于 100 MB，且不含 Python。"}
        when:
          - {output: "docker inspect -f {{.Size}} site:2 | awk '{print int($1 / 1000000)}'", atMost: 99}
          - {output: "docker run --rm --entrypoint sh site:2 -c 'command -v python3 || echo none'", equals: none}
      - goal: {en: "It serves the same page on port 80.", zh-Hans: "镜像在 80 端口提供同样的页面。"}
        when:
          - {output: "docker run -d -p 18080:80 site:2; sleep 2; curl -s localhost:18080", contains: "hats, scarves, gloves"}
      - goal: {en: "The build generates the page from products.txt.", zh-Hans: "页面在构建时根据 products.txt 生成。"}
        when:
          - &generated
            output: >-
              cd ~; echo socks >> site/products.txt; docker run -d -p 18081:80 $(docker build -q site); sleep 2; curl -s localhost:18081
            contains: socks
    hints:
      - id: python
        prompt: true
        when:
          - {lines: "docker images -q site:2", equals: 1}
          - &has-python {output: "docker run --rm --entrypoint sh site:2 -c 'command -v python3'", contains: /python3}
      - id: too-big
        prompt: true
        when:
          - {output: "docker inspect -f {{.Size}} site:2 | awk '{print int($1 / 1000000)}'", atLeast: 100}
          - not: [*has-python]
      - id: no-page
        prompt: true
        when:
          - {lines: "docker images -q site:2", equals: 1}
          - not: [&serves-page {output: "docker run -d -p 18082:80 site:2; sleep 2; curl -s localhost:18082", contains: "hats, scarves, gloves"}]
      - id: not-generated
        prompt: true
        when: [{typed: "docker build*"}, *serves-page, {not: [*generated]}]
      - id: rebuild
        when:
          - {lines: "grep -i '^FROM' ~/site/Dockerfile", atLeast: 2}
          - not: [{output: "cd ~; docker build -q site | grep -cx $(docker inspect -f {{.Id}} site:2)", equals: "1"}]
      - id: stages
      - id: copy-from
    solution:
      - sed -i -e 's/^FROM.*/& AS build/' -e '/^CMD/d' site/Dockerfile
      - echo 'FROM nginx:1.27-alpine' >> site/Dockerfile
      - echo 'COPY --from=build /src/dist /usr/share/nginx/html' >> site/Dockerfile
      - docker build -q -t site:2 site
    others:
      - ["printf 'FROM nginx:1.27-alpine\\nCOPY --from=0 /src/dist/index.html /usr/share/nginx/html/\\n' >> site/Dockerfile", cd site, "docker build -t site:2 ."]
    attempts:
      - lines: ["sed -i s/3.12/3.12-slim/ site/Dockerfile", "docker build -q -t site:2 site"]
        draws: python
      - lines: ["printf 'FROM nginx:1.27\\nCOPY --from=0 /src/dist /usr/share/nginx/html\\n' >> site/Dockerfile", "docker build -q -t site:2 site"]
        draws: too-big
      - lines: ["echo 'FROM nginx:1.27-alpine' >> site/Dockerfile", "docker build -q -t site:2 site"]
        draws: no-page
      - lines: ["printf 'FROM nginx:1.27-alpine\\nRUN echo hats, scarves, gloves > /usr/share/nginx/html/index.html\\n' > site/Dockerfile", "docker build -q -t site:2 site"]
        draws: not-generated
      - lines: "printf 'FROM nginx:1.27-alpine\\nCOPY --from=0 /src/dist /usr/share/nginx/html\\n' >> site/Dockerfile"
        draws: rebuild
    proves:
      - {output: "docker save -o site.tar site:2; docker rmi site:2; docker load -i site.tar", contains: "Loaded image: site:2"}

  - id: summary
    kind: text
    picture: image/site:*
