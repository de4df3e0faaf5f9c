- id: docker-near-misses
  source: Docker's documentation of image references (a name without a tag means latest)
  steps:
  - docker pull nginx:1.27
  - docker tag nginx:1.27 store/front:3
  - {run: docker run -d store/front, exit: 125, notes: 'no image store/front:latest. A name without a tag means :latest. You have store/front:3'}
  - {run: 'docker run -d store/front:4', exit: 125, notes: 'no image store/front:4. You have store/front:3'}
  - {run: 'docker run -d front:3', exit: 125, notes: 'You have store/front:3'}
  - {run: 'docker run -d store/fornt:3', exit: 125, notes: 'You have store/front:3'}
  - {run: docker push store/front, exit: 1, notes: 'You have store/front:3; docker tag'}
  - {run: 'docker tag store/front:5 other:1', exit: 1, notes: 'You have store/front:3'}
  - {run: 'docker run -d bitnami/kafka:3.7', exit: 125, notes: 'not simulated: the image bitnami/kafka'}
  - {run: 'docker run -d store/front:3', exit: 0}

- id: build-from-own-image
  source: Dockerfile reference, FROM (the tag defaults to latest)
  files:
    good/Dockerfile: "FROM store/base:3\n"
    bad/Dockerfile: "FROM store/base\n"
  steps:
  - docker pull nginx:1.27
  - docker tag nginx:1.27 store/base:3
  - {run: docker build -t good good, exit: 0}
  - {run: docker build -t bad bad, exit: 1, notes: 'You have store/base:3'}

- id: kubernetes-near-misses
  source: kubernetes.io/docs/concepts/containers/images (nodes pull from registries)
  steps:
  - docker pull nginx:1.27
  - docker tag nginx:1.27 store/front:3
  - {run: 'kubectl run a --image=store/front:3; sleep 10', notes: 'store/front:3 exists only in a Docker engine and was never pushed'}
  - {run: 'kubectl run b --image=store/front; sleep 10', notes: 'You have store/front:3, in Docker only'}
  - kubectl delete pod a b
  - docker run -d -p 5000:5000 registry:2
  - docker tag store/front:3 localhost:5000/store/front:3
  - {run: 'docker push localhost:5000/store/front:3', exit: 0}
  - {run: 'kubectl run c --image=localhost:5000/store/front:4; sleep 10', notes: 'The registry has localhost:5000/store/front:3'}
  - {run: why pod/c, out: 'The\s+registry\s+has', lacks: simulat}
- id: nginx-options-without-the-program
  source: nginx's docker-entrypoint.sh under dash and ash; moby, container/view.go
  steps:
  - kubectl run a --image=nginx --restart=Never -- -g 'daemon off;'
  - {run: kubectl logs a, out: '^/docker-entrypoint.sh: 47: exec: -g: not found$'}
  - {run: kubectl describe pod a, out: 'Exit Code: +127', lacks: StartError}
  - {run: "docker run nginx:alpine -g 'daemon off;'", err: 'exec: line 47: illegal option -g$', exit: 2}
  - {run: why, out: '^Cause: .*option -g in place of a program'}
  - {run: docker ps -a --no-trunc, out: "\"/docker-entrypoint.sh -g 'daemon off;'\""}

- id: image-on-another-docker-host
  source: https://docs.docker.com/reference/cli/docker/container/run/#pull
  world: docker
  steps:
  - docker pull nginx:1.27
  - docker tag nginx:1.27 shop:1
  - {run: 'docker -H ssh://server-1 run -d shop:1', err: pull access denied, exit: 125, notes: Other machines pull from registries}

- id: ubuntu-tags-are-dates
  source: https://hub.docker.com/_/ubuntu
  world: single
  steps:
  - docker pull ubuntu:20.04 && docker pull ubuntu:jammy
  - {run: 'docker pull ubuntu:20.4', exit: 1, err: not found}
  - {run: 'docker pull ubuntu:22.03', exit: 1, err: not found}
  - {run: 'docker pull ubuntu:22', exit: 1, err: not found}

- id: mysql-cannot-downgrade
  source: https://dev.mysql.com/doc/refman/8.0/en/downgrading.html
  world: single
  steps:
  - docker run -d --name old -v data:/var/lib/mysql -e MYSQL_ROOT_PASSWORD=a mysql:5.7
  - docker stop old
  - docker run -d --name new -v data:/var/lib/mysql mysql:8.0
  - {run: 'docker exec new mysql -pa -e "select version()"', out: '8\.0'}
  - docker stop new && docker start old
  - {run: docker ps -a -f name=old, out: Exited}
  - {run: docker logs old, err: 'flags in file ./ibdata1 are 0x4800'}
  - {run: why old, out: 'MySQL\s+8.0'}

- id: a-tuple-is-immutable
  source: https://docs.python.org/3/library/stdtypes.html#tuples
  world: single
  steps:
  - {run: 'docker run --rm python:3.12 python -c "t = (1, 2); t[0] = 3"', exit: 1, err: "TypeError: 'tuple' object does not support item assignment"}
  - {run: 'docker run --rm python:3.12 python -c "t = (1, 2); t.append(3)"', exit: 1, err: "AttributeError: 'tuple' object has no attribute 'append'"}
  - {run: 'docker run --rm python:3.12 python -c "a = [1]; a[1] = 3"', exit: 1, err: IndexError}
  - {run: 'docker run --rm python:3.12 python -c "t = (1, [2]); t[1][0] = 3; print(t, t.index(1))"', out: '^\(1, \[3\]\) 0$'}
