- id: commands-and-flags
  source: docker 28.2 --help
  steps:
  - {run: docker events, exit: 1, notes: docker events}
  - {run: docker manifest inspect nginx, exit: 1, notes: docker manifest inspect}
  - {run: docker scout cves nginx, exit: 1, notes: docker scout}
  - {run: docker secret, exit: 1, notes: docker secret}
  - {run: docker manifest frob, exit: 1, err: "unknown command: docker manifest frob"}
  - {run: docker run --gpu all alpine true, exit: 125, err: "unknown flag: --gpu"}
  - {run: docker run --gpus all alpine echo ran, exit: 0, out: ^ran$, notes: --gpus}
  - {run: docker run --platform linux/amd64 alpine true, exit: 0}
  - {run: docker run --platform linux/arm64 alpine true, notes: linux/arm64}
  - {run: docker swarm init --autolock, exit: 0, notes: --autolock}
  - {run: docker service create -d --reserve-cpu 1 --update-order start-first nginx, notes: [--reserve-cpu, --update-order]}
- id: init
  source: https://docs.docker.com/reference/cli/docker/container/run/#init
  steps:
  - docker run -d --init --name with alpine sleep 300
  - docker run -d --name without alpine sleep 300
  - {run: docker exec with ps, out: [' 1 root .* /sbin/docker-init -- sleep 300$', ' 7 root .* sleep 300$']}
  - docker stop with without
  - {run: "docker inspect -f '{{.State.ExitCode}}' with without", out: ^143\n137}
- id: bind-mounts-of-files-on-disk
  source: https://docs.docker.com/engine/storage/bind-mounts/
  files:
    www/index.html: "first\n"
    www/css/a.css: "nested\n"
    tool.sh: {text: "#!/bin/sh\necho tool ran\n", executable: true}
  steps:
  - docker run -d --name web -p 8080:80 -v ./www:/usr/share/nginx/html:ro nginx
  - sleep 2
  - {run: curl -s localhost:8080; curl -s localhost:8080/css/a.css, out: first\nnested}
  - {run: echo second > www/index.html; curl -s localhost:8080, out: ^second$}
  - {run: rm www/css/a.css; curl -s localhost:8080/css/a.css, out: "404"}
  - {run: docker exec web touch /usr/share/nginx/html/x, err: Read-only file system, exit: 1}
  - {run: docker run --rm -v ./tool.sh:/t.sh alpine /t.sh, out: ^tool ran$}
  - {run: "docker run --rm --mount type=bind,src=./www,dst=/w alpine sh -c 'echo back > /w/new'; cat www/new", out: ^back$}
  - {run: "docker run --mount type=bind,src=./absent,dst=/w alpine true", exit: 125, err: "bind source path does not exist: /.*/absent$"}
  - {run: "docker run --rm -v ./absent:/w alpine true; ls -ld absent", out: ^d.* (root|0) }
  - {run: "docker run -v ./typo.conf:/etc/nginx/nginx.conf nginx", err: mount a directory onto a file, exit: 125}
  - {run: "docker run -v www/css:/w alpine true", exit: 125, err: includes invalid characters for a local volume name}
  - {run: "docker run -v ./www:w alpine true", exit: 125, err: mount path must be absolute}
  - {run: "docker run -v ./www:/w:readonly alpine true", exit: 125, err: "invalid mode: readonly"}
- id: volumes-are-filled-once
  source: https://docs.docker.com/engine/storage/volumes/#mounting-a-volume-over-existing-data
  files:
    Dockerfile: |
      FROM alpine
      RUN mkdir /data && echo seed > /data/f && chown -R 70:70 /data && chmod 600 /data/f
  steps:
  - docker build -q -t seeded .
  - docker create --name one -v kept:/data seeded
  - {run: "docker run --rm -v kept:/v alpine stat -c '%u %a %n' /v /v/f", out: 70 755 /v\n70 600 /v/f}
  - {run: "docker run --rm -v kept:/etc/nginx nginx ls /etc/nginx", out: ^f$, lacks: nginx.conf}
  - {run: "docker run --rm -v bare:/data:nocopy seeded ls /data", exit: 0, lacks: f}
  - {run: "docker run --rm -v ./empty:/data seeded ls /data", exit: 0, lacks: f}
  - {run: "docker run --rm -v /data seeded cat /data/f", out: seed}
  - {run: "docker run --rm --volumes-from one:ro alpine sh -c 'cat /data/f; rm /data/f'", out: seed, err: Read-only, exit: 1}
  - docker rm one; docker volume rm kept
  - {run: "docker run --rm -v kept:/v alpine ls /v", exit: 0, lacks: f}
- id: env-file
  source: docker/cli pkg/kvfile/kvfile.go
  files:
    windows.env: "\uFEFFA=1\r\n\t# comment\r\n\tB=\"two\" \r\nFROM_SHELL\r\nUNSET\r\n"
    wide.env: {text: "A=1\r\n", encoding: utf-16}
    export.env: "export A=1\n"
  steps:
  - export FROM_SHELL=yes
  - {run: docker run --rm --env-file windows.env alpine env, out: [^A=1$, '^B="two" $', ^FROM_SHELL=yes$], lacks: UNSET}
  - {run: docker run --env-file wide.env alpine env, exit: 125, err: 'invalid env file \(wide.env\): invalid utf8 bytes at line 1: \[255 254 65 0'}
  - {run: docker run --env-file export.env alpine env, exit: 125, err: variable 'export A' contains whitespaces}
  - docker run -d --name box alpine sleep 100
  - {run: docker exec --env-file windows.env box printenv A, out: ^1$}
- id: network-modes
  source: https://docs.docker.com/engine/network/
  steps:
  - docker run -d --name web -p 8080:80 nginx
  - sleep 2
  - {run: "docker run --rm --network container:web alpine wget -qO- 127.0.0.1", out: Welcome to nginx}
  - {run: "docker run --network container:web -p 81:80 alpine true", exit: 125, err: conflicting options}
  - {run: "docker run --rm --add-host host.docker.internal:host-gateway alpine wget -qO- host.docker.internal:8080", out: Welcome to nginx}
  - {run: "docker run --rm --network none alpine ip -o link", out: "lo:", lacks: eth0}
  - docker run -d --network host nginx
  - {run: sleep 2; curl -s localhost, out: Welcome to nginx}
- id: subnets
  source: moby daemon/container_operations.go, validateEndpointSettings
  steps:
  - docker network create --subnet 10.5.0.0/24 --ip-range 10.5.0.128/25 --gateway 10.5.0.1 fixed
  - docker network create --internal closed
  - {run: docker run --rm --network fixed --ip 10.5.0.9 alpine hostname -i, out: ^10.5.0.9$}
  - {run: docker run --rm --network fixed alpine hostname -i, out: ^10.5.0.128$}
  - {run: docker run --network fixed --ip 10.6.0.9 alpine true, exit: 125, err: no configured subnet}
  - {run: docker run --ip 172.17.0.9 alpine true, exit: 125, err: user defined networks only}
  - {run: docker run --rm --network closed alpine ip route, lacks: default}
  - {run: docker run --rm --network closed --network fixed alpine ip route, out: default via 10.5.0.1}
  - docker run -d --name hidden --network closed -p 8080:80 nginx
  - {run: sleep 2; curl -s localhost:8080, exit: 7}
- id: sizes
  source: docker/go-units size.go, RAMInBytes
  steps:
  - {run: docker run --rm -m 1.5g alpine cat /sys/fs/cgroup/memory.max, out: ^1610612736$}
  - {run: docker run --rm -m 64MiB alpine cat /sys/fs/cgroup/memory.max, out: ^67108864$}
  - {run: docker run -m 512Mi alpine true, exit: 125, err: "invalid suffix: 'mi'"}
  - {run: docker run -m 512 alpine true, exit: 125, err: Minimum memory limit allowed is 6MB}
- id: published-ports
  source: https://docs.docker.com/engine/network/#published-ports
  steps:
  - docker run -d -p 127.0.0.1:8081:80 nginx; sleep 2
  - {run: curl -s localhost:8081, out: Welcome to nginx}
  - {run: docker run --rm alpine wget -qO- 172.17.0.1:8081, exit: 1, err: refused}
  - {run: docker run -d -p 80:80 -p 80:81 nginx, exit: 125, err: port is already allocated}
  - {run: docker run -d -p 7000-7002:7000-7002 nginx; docker ps -l, out: "0.0.0.0:7000-7002->7000-7002/tcp"}
- id: filters-and-templates
  source: https://docs.docker.com/reference/cli/docker/container/ls/#filter
  steps:
  - docker run -d --name web -l tier=front nginx; docker run -d --name web2 nginx; docker run -d --name db redis
  - {run: "docker ps -f 'name=^web$' -f name=db --format '{{.Names}}'", out: \Adb\nweb\n\Z}
  - {run: "docker ps -f label=tier --format '{{.Label \"tier\"}}'", out: \Afront\n\Z}
  - {run: docker volume ls -f colour=red, exit: 1, err: invalid filter 'colour'}
  - {run: docker network ls -q -f label=absent, lacks: .}
  - {run: "docker inspect -f '{{.GraphDriver.Name}}' web", exit: 1, notes: GraphDriver}
  - {run: "docker inspect -f '{{.Graphdriver.Name}}' web", exit: 1, err: no entry for key}
  - {run: docker rm -f absent, exit: 0}
- id: standard-streams
  source: docker/cli cli/streams/in.go, cli/command/container/start.go
  steps:
  - docker run -d --name box alpine sleep 100
  - {run: printf abc | docker exec -i box cat, out: \Aabc\Z}
  - {run: echo abc | docker exec -it box cat, exit: 1, err: the input device is not a TTY}
  - docker run --name once alpine echo hello
  - {run: docker start -a once, out: \Ahello\n\Z}
- id: daemon-settings
  source: https://docs.docker.com/reference/cli/dockerd/#daemon-configuration-file
  steps:
  - "echo '{\"registry-mirrors\": [\"https://mirror.example\"]}' | sudo tee /etc/docker/daemon.json"
  - {run: sudo systemctl restart docker, notes: registry-mirrors}
- id: resolver
  source: https://docs.docker.com/engine/network/#dns-services
  steps:
  - docker network create own; docker run -d --name web --network own nginx
  - docker run -d --name box alpine sleep 100
  - {run: docker exec box cat /etc/resolv.conf, out: ^nameserver, lacks: 127.0.0.11}
  - {run: docker exec box nslookup example.com, exit: 0}
  - {run: docker exec box ping -c1 web, exit: 1, err: bad address}
  - docker network connect own box
  - {run: docker exec box cat /etc/resolv.conf, out: ^nameserver 127.0.0.11$}
  - {run: docker exec box ping -c1 web, exit: 0}
  - {run: docker run --rm --dns 1.1.1.1 --dns-search corp.test alpine cat /etc/resolv.conf, out: ^nameserver 1.1.1.1\nsearch corp.test$}
- id: attach-and-follow
  source: https://docs.docker.com/reference/cli/docker/container/attach/
  steps:
  - docker pull -q alpine
  - {run: "docker run -d --name one alpine sh -c 'echo old; sleep 3; echo new'; sleep 1; docker attach one", out: ^new$, lacks: ^old$}
  - {run: "docker start one; sleep 1; docker logs -f one", out: \Aone\nold\nnew\nold\nnew\n\Z}
  - docker run -d --name owner alpine sleep 100; docker run -d --name guest --network container:owner alpine sleep 100
  - {run: docker kill owner; docker restart -t 0 guest, exit: 1, err: non running container}
- id: commit-with-volumes
  source: https://docs.docker.com/reference/cli/docker/container/commit/
  steps:
  - docker run --name box -v one:/orders -v two:/srv/shop/cache -v three:/tmp alpine touch /orders/a /srv/shop/cache/b /tmp/c
  - docker commit box saved
  - {run: docker run --rm saved find /orders /srv/shop /tmp, out: \A/orders\n/srv/shop\n/srv/shop/cache\n/tmp\n\Z}
  - {run: docker run --rm saved ls -ld /tmp, out: ^drwxrwxrwt}
- id: daemon-shutdown
  source: https://docs.docker.com/engine/daemon/live-restore/
  steps:
  - docker run -d --name web nginx; docker run -d --name box alpine sleep 1000
  - sudo systemctl restart docker
  - {run: changes, out: [web exited with code 0, SIGKILL to container box], lacks: SIGKILL to container web}
- id: pull-brings-one-name
  source: https://docs.docker.com/reference/cli/docker/image/pull/
  world: docker
  steps:
  - docker run --name box alpine touch /note; docker commit box draft
  - docker tag draft registry.example.com/box:1; docker push registry.example.com/box:1
  - docker -H ssh://server-1 pull registry.example.com/box:1
  - {run: docker -H ssh://server-1 images, out: registry.example.com/box, lacks: draft}
