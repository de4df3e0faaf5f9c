- id: containers
  source: https://docs.docker.com/engine/containers/run/
  steps:
    - docker run -d --name web -p 8080:80 nginx:1.27
    - docker run --name once nginx:1.27 true
    - {run: why web, out: No problem found, lacks: "Cause:|Also:"}
    - {run: "docker run -d --name twin -p 8080:80 nginx:1.27", exit: 125}
    - {run: why, out: "Cause: Container web already publishes host port 8080"}
    - {run: why twin, out: "Cause: Container web already publishes"}
    - {run: "docker run -d --name web nginx:1.27", exit: 125}
    - {run: why, out: "Cause: Container web already exists"}
    - {run: "docker rmi nginx:1.27", exit: 1}
    - {run: why, out: 'Cause: Container web \(running\) still uses nginx:1.27'}
    - {run: docker exec web "ls /", exit: 127}
    - {run: why, out: 'has no program named "ls /"'}
    - docker rm twin
    - docker stop web
    - {run: why web, lacks: "Cause:"}
    - {run: docker exec web ls, exit: 1}
    - {run: why, out: docker start web}
    - docker run -d --name swapped -p 80:8080 nginx:1.27
    - {run: why swapped, out: "listens on port 80, but 80:8080 publishes its port 8080"}
    - docker run -d --name blank -v ./htlm:/usr/share/nginx/html nginx:1.27
    - {run: why blank, out: "empty directory ~/htlm"}
    - docker run -d --name short nginx:1.27 echo ready
    - {run: why short, out: "Cause: .*echo ready"}
    - {run: "docker run --rm --name late nginx:1.27 -p 81:80", exit: 127}
    - {run: why, out: "-p comes after the image", lacks: docker inspect late}
    - mkdir www; echo hello > www/index.html
    - docker run -d --name stray -v ./www:/var/www/html nginx:1.27
    - {run: why stray, out: "Cause: .*/var/www/html/index.html.*only in /usr/share/nginx/html"}
    - {run: docker logs stary, exit: 1}
    - {run: why, out: "No container is named stary; the nearest name is stray"}
    - docker network create shop_back
    - {run: "docker run -d --network back nginx:1.27", exit: 125}
    - {run: why, out: "Network back doesn't exist; the nearest name is shop_back"}
    - {run: "docker run --rm -v ./typo.conf:/etc/nginx/nginx.conf nginx:1.27", exit: 125}
    - {run: why, out: mounts a directory at /etc/nginx/nginx.conf, lacks: --help}
    - {run: "docker push nginx:1.27", exit: 1}
    - {run: why, out: ACCOUNT/NAME}

- id: builds
  source: https://docs.docker.com/build/cache/invalidation/
  files:
    Dockerfile: |
      FROM python:3.12-alpine
      WORKDIR /code
      COPY requirements.txt job.py ./
      RUN pip install -r requirements.txt
      ARG MODE=a
      RUN echo $MODE > mode
    requirements.txt: "flask\n"
    job.py: "print(1)\n"
    .dockerignore: "*.env\n"
    prod.env: "A=1\n"
  steps:
    - docker build -t task .
    - {run: why task, out: No problem found}
    - docker build -t task --build-arg MODE=b .
    - {run: why, out: 'Note: .*\$MODE changed'}
    - echo 'print(2)' > job.py
    - {run: why task, out: "job.py changed after image task was built"}
    - docker build -t task .
    - {run: why, out: ["Cause: RUN pip install.*/code/job.py changed", "Fix: Copy only"]}
    - echo redis >> requirements.txt
    - docker build -t task .
    - {run: why image/task, out: "Note: .*requirements.txt changed"}
    - {run: "printf 'FROM task\\nCOPY prod.env /\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: 'line \*.env of .dockerignore'}
    - {run: "printf 'FROM task\\nCOPY jbo.py /\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: nearest name is /job.py}
    - {run: "printf 'FROM task AS base\\nFROM task\\nCOPY --from=bsae /code /\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: "No stage is named bsae.*base"}
    - {run: "printf 'FROM task\\nRUN apt-get update\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: installs packages with apk add}
    - {run: "printf 'FROM task\\nUSER nobody\\nRUN apk add curl\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: USER nobody}
    - {run: "printf 'FROM task\\nRUN cd /etc\\nRUN cat passwd\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: Use WORKDIR instead}
    - {run: "printf 'ARG DIR=/x\\nFROM task\\nRUN mkdir $DIR\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: '\$DIR is empty in line 3'}
    - {run: "printf 'FROM task\\nRUN curl -V\\n' > B; docker build -f B .", exit: 1}
    - {run: why, out: "Cause: The RUN step needs curl"}

- id: compose
  full: true
  source: https://docs.docker.com/reference/compose-file/services/
  files:
    Dockerfile: |
      FROM nginx:1.27
      COPY page.txt /srv/
    page.txt: "one\n"
    compose.yaml: |
      services:
        setup:
          image: nginx:1.27
          command: "true"
        task:
          image: nginx:1.27
          command: echo done
        site:
          build: .
          volumes: ["pages:/srv"]
          depends_on:
            setup: {condition: service_completed_successfully}
      volumes:
        pages:
    sick.yaml: |
      name: sick
      services:
        store:
          image: nginx:1.27
          healthcheck: {test: pg_isready, interval: 1s, retries: 1}
        client:
          image: nginx:1.27
          environment: {TOKEN: $TOKEN}
          depends_on:
            store: {condition: service_healthy}
  steps:
    - docker compose up -d
    - {run: why, lacks: "Cause:|Also:"}
    - echo two > page.txt
    - docker compose up -d
    - {run: why site, out: ["Cause: .*page.txt changed after", "--build"]}
    - docker compose build
    - {run: why site, out: was created from image}
    - docker compose up -d
    - {run: why site, out: older volume over the image's /srv/page.txt}
    - {run: docker compose -f sick.yaml up -d, exit: 1}
    - {run: why, out: "Cause: Container sick-store-1 needs pg_isready"}
    - {run: why client, out: ["Cause: .*pg_isready", waits for store, '\$TOKEN is not set']}
    - {run: "sed -i s/volumes:.\\\\[/volume:\\ [/ compose.yaml; docker compose config", exit: 1}
    - {run: why, out: "no key services.site.volume; the nearest name is volumes"}

- id: errors-in-the-log
  source: https://docs.docker.com/engine/network/
  steps:
    - docker run -d --name store redis:7
    - docker run -d --name poller redis:7 sh -c 'while true; do redis-cli -h store ping; sleep 10; done'
    - sleep 15
    - {run: why, out: ['^Cause: .*default bridge', 'Container poller fails']}
    - docker run -d --name script python:3.12-alpine python -c 'import flask'
    - {run: why script, out: '^Cause: Container script imports flask, which is not installed'}
