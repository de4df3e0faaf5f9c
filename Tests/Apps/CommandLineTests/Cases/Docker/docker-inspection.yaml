- id: nil-slices-have-a-length
  source: https://github.com/docker/cli/blob/master/cli/command/inspect/inspector.go
  world: single
  steps:
  - docker create --name box busybox
  - {run: "docker inspect -f '{{len .HostConfig.Binds}}' box", out: ^0$}
  - {run: "docker inspect -f '{{json .HostConfig.Binds}}' box", out: ^null$}
- id: virtual-ips
  source: https://docs.docker.com/engine/swarm/networking/
  world: docker
  steps:
  - ssh server-1
  - docker swarm init && docker service create -q --name web -p 80:80 nginx:1.27
  - {run: "docker inspect -f '{{.Spec.Name}}' web", out: ^web$}
  - {run: docker service inspect web, notes: virtual IP}
- id: upstream-starts-later
  source: https://docs.docker.com/compose/how-tos/startup-order/
  world: single
  files:
    site.conf: "server { location / { proxy_pass http://shop:80; } }"
    compose.yaml: |
      services:
        front: {image: "nginx:1.27", volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]}
        shop: {image: "nginx:1.27"}
  steps:
  - {run: docker compose up -d, notes: depends_on}
- id: members-of-the-host-network
  source: https://docs.docker.com/reference/cli/docker/network/inspect/
  world: single
  steps:
  - docker run -d --name web --network host nginx
  - {run: "docker network inspect -f '{{range .Containers}}{{.Name}}={{.IPv4Address}}{{end}}' host", out: ^web=$}
- id: info-names-the-engine-host
  source: https://docs.docker.com/reference/cli/docker/system/info/
  world: docker
  steps:
  - {run: "docker -H ssh://server-1 info -f '{{.Name}}'", out: ^server-1$}
  - {run: "docker -H ssh://server-1 info", out: '^ Name: server-1$'}
  - {run: "docker info -f '{{.Name}}'", out: ^workstation$}
