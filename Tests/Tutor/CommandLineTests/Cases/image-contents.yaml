- id: programs-are-files
  source: execvp(3); runc looks up the program after it has mounted the volumes
  steps:
    - {run: "docker run -q --rm --tmpfs /usr/local/bin redis:7", err: executable file not found, exit: 127}
    - {run: "docker run -q --rm --tmpfs /usr/sbin nginx:1.27", err: "nginx: not found", exit: 127}
    - docker run -qd --name web nginx:1.27
    - {run: docker exec web which nginx, out: /usr/sbin/nginx}
    - docker exec web rm /usr/bin/cat
    # The real client prints this error on stdout.
    - {run: docker exec web cat /etc/issue 2>&1, out: executable file not found, exit: 127}
    - {run: "docker exec web sh -c 'cat /etc/issue'", err: not found, exit: 127}
    - {run: "docker exec web sh -c 'PATH=/opt; ls'", err: not found, exit: 127}

- id: redis-persistence
  source: https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
  steps:
    - docker run -qd --name rdb redis:7 --save 20 1
    - docker run -d --name aof redis:7 --save '' --appendonly yes
    - docker run -d --name none redis:7 --save ''
    - for c in rdb aof none; do docker exec $c redis-cli set a early; done
    - sleep 30
    - docker exec rdb redis-cli set a second
    - docker kill rdb aof; docker stop none; docker start rdb aof none
    - {run: docker exec rdb redis-cli get a, out: early}
    - {run: docker exec aof redis-cli get a, out: early}
    - {run: docker exec none redis-cli get a, lacks: early}
    # The container's exit kills the client.
    - {run: docker exec rdb redis-cli shutdown, lacks: Could not, exit: 137}

- id: postgres-18-refuses-the-old-mount
  source: https://github.com/docker-library/postgres/blob/master/docker-entrypoint.sh
  steps:
    - run: docker run -q -e POSTGRES_PASSWORD=x -v old:/var/lib/postgresql/data postgres:18
      err: unused mount/volume
      exit: 1

- id: files-and-versions-follow-the-tag
  source: The official images' Dockerfiles and sources.list(5)
  steps:
    - {run: "docker run -q --rm python:3.11-slim-bullseye cat /etc/apt/sources.list", out: debian bullseye main}
    - {run: "docker run -q --rm node:20-alpine3.19 cat /etc/apk/repositories", out: v3\.19/main}
    - {run: "docker run -q --rm redis:6 redis-cli --version", out: redis-cli 6\.2}
    - {run: "docker run -q --rm postgres:14 psql --version", out: '\) 14\.'}

- id: an-imported-image-gets-the-default-path
  source: CreateDaemonEnvironment in moby's container/container.go
  steps:
    - docker run -q -d --name web nginx:1.27
    - docker export web > web.tar; docker import web.tar flat:1
    - {run: "docker run --rm flat:1 env", out: "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
