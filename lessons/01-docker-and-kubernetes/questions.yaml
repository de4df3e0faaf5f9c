format: 1
lesson: docker-and-kubernetes

worlds:
  # The images are pulled in advance to keep download progress out of the answers.
  bare: {nodes: 1, age: 5, lines: ["docker pull -q nginx:1.27", "docker pull -q busybox:1.36"]}

questions:
  - id: restart-policy
    step: crash
    world: bare
    vars: {name: [shop, cart, mail], many: [2, 3, 4], left: <many> - 1}
    before: ["for i in $(seq <many>); do docker run -d --name <name>-$i nginx:1.27; done"]
    form: number
    ask:
      en: "You started <many> containers with `docker run -d` and no restart policy. How many are running a minute after `docker kill <name>-1`?"
      zh-Hans: "你用 `docker run -d` 启动了 <many> 个容器，没有设置重启策略。执行 `docker kill <name>-1` 一分钟后，还有几个在运行？"
    run: [docker kill <name>-1, sleep 60]
    answer: {count: docker ps -q}
    wrong: [{answer: <many>, because: {en: Docker doesn't restart containers by default., zh-Hans: 没有设置重启策略，所以不会自动重启。}}]
    explain:
      en: "A killed container stays stopped until you start it again. The others aren't affected."
      zh-Hans: "被杀掉的容器会保持停止状态，直到你再次启动；其他容器不受影响。"

  - id: replaced
    step: delete-pod
    vars: {name: [shop, cart, mail], many: [2, 3, 4], left: <many> - 1}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <name> --image=nginx:1.27 --replicas=<many>"]}
    form: number
    ask:
      en: "The Deployment <name> has <many> pods. You delete one. How many pods does it have a minute later?"
      zh-Hans: "Deployment <name> 有 <many> 个 Pod，删除其中一个。一分钟后有几个？"
    run: ["kubectl delete $(kubectl get pods -o name | head -1)", sleep 60]
    answer: {count: kubectl get pods -o name}
    wrong: [{answer: <left>, because: {en: Deleting a pod doesn't change the desired state., zh-Hans: 删除 Pod 不会改变期望状态。}}]
    explain:
      en: "The desired state is still <many> replicas, so a controller creates a replacement. That's self-healing."
      zh-Hans: "Deployment 期望的副本数仍是 <many>，控制器会补建一个，这就是自愈。"

  - id: image-not-container
    step: image-and-container
    world: {nodes: 1, age: 5, files: [{path: Dockerfile, text: "FROM busybox:1.36\nCMD [\"sleep\", \"3600\"]\n"}], lines: ["docker pull -q busybox:1.36"]}
    vars: {name: [tool, app, demo], many: [2, 3, 4]}
    form: number
    ask:
      en: "You build an image named <name> for a long-running program, then run `docker run -d <name>` <many> times. How many containers are running?"
      zh-Hans: "镜像 <name> 里是一个常驻程序。构建之后，执行 <many> 次 `docker run -d <name>`。有几个容器在运行？"
    run: [docker build -q -t <name> ., "for i in $(seq <many>); do docker run -d <name>; done"]
    answer: {count: docker ps -q}
    wrong: [{answer: 0, because: {en: "The build starts nothing, but each `docker run` does.", zh-Hans: "镜像本身不运行，但 `docker run` 会启动容器。"}}]
    explain:
      en: "Each `docker run` creates a new container from the same image."
      zh-Hans: "镜像只有一个，每启动一次就多一个容器。"

  - id: published-port
    step: run
    world: bare
    vars: {port: [8080, 8081, 9000]}
    form: choice
    ask:
      en: "nginx listens on port 80 in its container. Which command lets `curl localhost:<port>` reach it?"
      zh-Hans: "nginx 在容器里监听 80 端口。哪条命令能让 `curl localhost:<port>` 访问到它？"
    reach: [{output: "curl -s localhost:<port>", contains: Welcome to nginx}]
    choices:
      - {run: "docker run -d -p <port>:80 nginx:1.27", right: true, synonyms: ["<port>:80", host port first]}
      - {run: "docker run -d -p 80:<port> nginx:1.27", synonyms: ["80:<port>", container port first]}
      - {run: "docker run -d --expose <port> nginx:1.27", synonyms: [expose]}
    explain:
      en: "The host port comes first, then the container port. `--expose` documents a port without publishing it."
      zh-Hans: "宿主机端口在前，容器端口在后。`--expose` 只是声明端口，不做端口映射。"

  - id: names-on-networks
    step: talking-without
    world: bare
    vars: {net: [shop, team, lab]}
    before: [docker network create <net>, docker run -d --name web --network <net> nginx:1.27]
    form: choice
    fails:
      - docker run --name far busybox:1.36 wget -T 2 -qO- http://web
    ask:
      en: "A container named `web` runs on the Docker network `<net>`. Which containers can reach it by name?"
      zh-Hans: "容器 `web` 连接在网络 `<net>` 上。哪些容器能用名字访问 `web`？"
    run:
      - docker run --name near --network <net> busybox:1.36 wget -T 2 -qO- http://web
      - docker run --name far busybox:1.36 wget -T 2 -qO- http://web
    choices:
      - text: {en: "containers on `<net>`", zh-Hans: "`<net>` 网络上的容器"}
        when: [{output: docker logs near, contains: Welcome to nginx}]
        right: true
        synonyms: [same network, "<net>", that network, user-defined network, 自定义网络]
      - text: {en: "all containers on the host", zh-Hans: 宿主机上的所有容器}
        when: [{output: docker logs far, contains: Welcome to nginx}]
        synonyms: [all containers, any container on the same host, host]
    explain:
      en: "Docker's DNS server resolves a container's name only for containers on the same user-defined network."
      zh-Hans: "只有在同一个自定义网络里，Docker 的 DNS 才会解析容器名。"

  - id: layer-gone
    step: own-layer
    world: bare
    vars: {word: [SALE, NEW, HELLO]}
    before: [docker run -d --name web -p 8080:80 nginx:1.27]
    form: choice
    ask:
      en: "You overwrite the home page in a running nginx container with <word>. Then you remove the container and start a new one from the same image. What does the page show?"
      zh-Hans: "你把运行中的 nginx 容器的网页改成 <word>。删除这个容器，再用同一镜像启动新容器，网页显示什么？"
    run:
      - docker exec web sh -c 'echo <word> > /usr/share/nginx/html/index.html'
      - docker rm -f web
      - docker run -d --name web -p 8080:80 nginx:1.27
    choices:
      - {text: <word>, when: [{output: "curl -s localhost:8080", contains: <word>}], synonyms: ["<word>", the changed page]}
      - {text: {en: the original page from the image, zh-Hans: 镜像里原来的网页}, when: [{output: "curl -s localhost:8080", contains: Welcome to nginx}], right: true, synonyms: [original, default page, welcome page, nginx page, 欢迎页, change is lost, "<word> is gone"]}
    explain:
      en: "The change was in the container's writable layer, which was deleted with the container."
      zh-Hans: "改动保存在容器自己的可写层里，随容器一起删除。"

  - id: runtime
    step: who-runs-it
    world: bare
    form: choice
    ask: {en: "Which container runtime does this cluster's node use?", zh-Hans: 这个集群的节点使用哪种容器运行时？}
    choices:
      - {text: containerd, when: [{output: kubectl get nodes -o wide, contains: "containerd://"}], right: true, synonyms: [containerd]}
      - {text: Docker, when: [{output: kubectl get nodes -o wide, contains: "docker://"}], synonyms: [docker engine, dockerd]}
    explain:
      en: "`kubectl get nodes -o wide` shows the runtime. Kubernetes 1.24 removed dockershim, its built-in adapter for Docker."
      zh-Hans: "`kubectl get nodes -o wide` 会显示运行时。Kubernetes 1.24 移除了对接 Docker 的内置适配层 dockershim。"

  - id: port-taken
    step: run
    study: false
    world: bare
    vars: {port: [8080, 8081, 9000]}
    before: ["docker run -d --name one -p <port>:80 nginx:1.27"]
    form: number
    fails:
      - docker run -d --name two -p <port>:80 nginx:1.27
    ask:
      en: "One container is running with `-p <port>:80`. You try to start a second one with the same flag. How many are running afterward?"
      zh-Hans: "一个容器已经映射了宿主机的 <port> 端口。再用同样的 `-p <port>:80` 启动第二个，之后有几个在运行？"
    run: "docker run -d --name two -p <port>:80 nginx:1.27"
    answer: {count: docker ps -q}
    wrong: [{answer: 2, because: {en: "The port is already allocated.", zh-Hans: 端口已被占用。}}]
    explain:
      en: "Two containers can't publish the same port on the same host address. Both can listen on container port 80 if you choose different host ports."
      zh-Hans: "宿主机同一地址上的同一个端口只能映射给一个容器。只要宿主机端口不同，两个容器都可以监听自己的 80 端口。"

  - id: which-tag
    step: image-and-container
    world: {nodes: 1, age: 5, files: [{path: Dockerfile, text: "FROM busybox:1.36\nCMD [\"sleep\", \"3600\"]\n"}], lines: ["docker pull -q busybox:1.36"]}
    vars: {name: [tool, app, demo]}
    form: word
    ask:
      en: |
        You build an image with `docker build -t <name> .` and don't specify a tag.

        ? Which tag does it get?
      zh-Hans: |
        用 `docker build -t <name> .` 构建了一个镜像，没有指定标签。

        ? 这个镜像的标签（tag）是什么？
    run: docker build -q -t <name> .
    answer: {output: "docker images <name> --format '{{.Tag}}'"}
    synonyms: ["<name>:latest"]
    wrong: ["1.0", none, v1, stable, <name>]
    explain:
      en: "`latest` is just the default tag. It isn't necessarily the newest image, so use an explicit version in your manifests."
      zh-Hans: "`latest` 只是没写标签时的默认标签，不一定是最新的镜像，也不会自动更新。清单里应写明版本。"

  - id: what-stays
    step: own-layer
    world: bare
    vars: {word: [sale, new, hello], volume: [pages, data, files]}
    form: choices
    fails:
      - docker exec one cat /tmp/b
    ask:
      en: |
        An nginx:1.27 container has the volume <volume> mounted at `/data`. You write `<word>` to `/data/a` and `/tmp/b`. Then you remove the container and start another with the same command.

        ? Which of these still exist?
      zh-Hans: |
        一个 nginx:1.27 容器把数据卷 <volume> 挂载在 `/data`。先把 `<word>` 写入 `/data/a` 和 `/tmp/b`，然后删除这个容器，再用同样的命令启动一个新容器。

        ? 哪些还在？
    run:
      - docker run -d --name one -v <volume>:/data nginx:1.27
      - docker exec one sh -c 'echo <word> > /data/a; echo <word> > /tmp/b'
      - docker rm -f one
      - docker run -d --name one -v <volume>:/data nginx:1.27
    choices:
      - {text: /data/a, right: true, when: [{output: docker exec one cat /data/a, equals: <word>}], synonyms: [volume, file in the volume, "/data"]}
      - {text: /tmp/b, when: [{output: docker exec one cat /tmp/b, equals: <word>}], synonyms: ["/tmp"]}
      - {text: {en: the image nginx:1.27, zh-Hans: 镜像 nginx:1.27}, right: true, when: [{output: docker images, contains: nginx}], synonyms: [image]}
    explain:
      en: Removing a container deletes its writable layer. The image and any named volumes remain.
      zh-Hans: 删除容器会删掉可写层，镜像和命名的数据卷都会保留。

  - id: ways-to-end
    lesson: images-and-containers
    step: writable-layer
    source:
      - https://docs.docker.com/reference/cli/docker/container/stop/
      - https://docs.docker.com/reference/cli/docker/container/kill/
      - https://docs.docker.com/reference/cli/docker/container/pause/
    form: match
    ask:
      en: What does each command do to the container's main process?
      zh-Hans: 这些命令分别对容器的主进程做什么？
    pairs:
      - left: docker stop
        right: {en: "asks it to exit, and kills it if it hasn't after 10 seconds", zh-Hans: 通知进程退出，10 秒后仍未退出则强制终止}
      - left: docker kill
        right: {en: kills it immediately, zh-Hans: 立即强制终止}
      - left: docker pause
        right: {en: suspends it, zh-Hans: 暂停进程}
      - left: docker restart
        right: {en: "stops it, then starts it again in the same container", zh-Hans: 停止后在同一容器中重新启动}
    explain:
      en: "`docker stop` first sends a stop signal, SIGTERM by default, so the program can finish its requests. Kubernetes stops pods the same way, with a default grace period of 30 seconds."
      zh-Hans: "`docker stop` 先发送停止信号（默认是 SIGTERM），让程序有机会处理完请求。Kubernetes 停止 Pod 的方式相同，默认宽限期是 30 秒。"

  - id: serve-a-page
    lesson: images-and-containers
    step: volumes
    world: {nodes: 1, age: 5, files: [{path: site/index.html, text: "<h1><word></h1>\n"}], lines: ["docker pull -q nginx:1.27"]}
    vars: {word: [hello, welcome, open], port: [8080, 8081, 9000]}
    ask:
      en: |
        The directory `site` contains a web page. Serve it at `http://localhost:<port>` from an nginx:1.27 container, without building an image. nginx serves the files in `/usr/share/nginx/html`, and `-v ./DIRECTORY:PATH` mounts a host directory in a container.
      zh-Hans: |
        目录 `site` 中有一个网页。请不要构建镜像，直接用 nginx:1.27 容器在 `http://localhost:<port>` 提供这个网页。nginx 的网页目录是 `/usr/share/nginx/html`，`-v ./目录:容器内路径` 可以把宿主机目录挂载到容器里。
    marks:
      - words: {en: "A container responds on port <port>", zh-Hans: "有容器在 <port> 端口响应"}
        lesson: docker-and-kubernetes
        step: run
        when: [{output: "curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:<port>", equals: "200"}]
      - words: {en: "It serves the page, without a new image", zh-Hans: 显示的是该网页，且没有使用新镜像}
        when:
          - {output: "curl -s -m 2 localhost:<port>", contains: "<h1><word></h1>"}
          - not:
              - output: docker run --rm $(docker ps | awk '/:<port>-/ { print $2 }') cat /usr/share/nginx/html/index.html
                contains: "<h1><word></h1>"
    solution: "docker run -d -p <port>:80 -v ./site:/usr/share/nginx/html nginx:1.27"
    others:
      - ["docker run -d --name web -p <port>:80 nginx:1.27", "docker cp site/index.html web:/usr/share/nginx/html/index.html"]
    attempts:
      - {lines: "docker run -d -p <port>:80 nginx:1.27", earns: 50}
      - lines:
          - printf 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/\n' > site/Dockerfile
          - docker run -d -p <port>:80 $(docker build -q site)
        earns: 50
      - {lines: "docker run -d -p 80:<port> -v ./site:/usr/share/nginx/html nginx:1.27", earns: 0}
    explain:
      en: With a bind mount, the container reads the host directory directly, so your edits show up without a rebuild.
      zh-Hans: 用 `-v` 挂载后，容器直接使用这个目录。修改文件，网页立即变化，不用重新构建。
