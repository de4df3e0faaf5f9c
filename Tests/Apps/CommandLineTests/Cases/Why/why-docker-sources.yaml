- id: compose-variables
  source: https://docs.docker.com/compose/how-tos/environment-variables/envvars-precedence/
  files:
    .env: "COLOR=red\nREGION=north\n"
    site.env: "LEVEL=info\nTHEME=dark\n"
    compose.yaml: |
      services:
        site:
          image: nginx:1.27
          env_file: site.env
          ports: ["8080:80"]
          environment:
            - COLOR=${COLOR}
            - LEVEL=debug
  steps:
    - docker compose up -d
    - {run: docker compose exec site printenv REGION, exit: 1}
    - {run: why, out: ['Cause: REGION is set in line 2 of .env, .*only for interpolation', services.site.environment in compose.yaml]}
    - docker compose exec site printenv LEVEL
    - {run: why, out: 'line 8 of compose.yaml overrides line 1 of site.env'}
    - sed -i s/dark/light/ site.env; docker compose restart
    - {run: why, out: 'Cause: In site.env, THEME changed from dark to light'}
    - docker compose up -d
    - {run: why, out: 're-created container learner-site-1 because THEME changed', lacks: "Cause:"}
    - echo '# A comment changes nothing.' >> compose.yaml
    - {run: why site, lacks: "Cause:"}
    - sed -i s/8080:80/9090:80/ compose.yaml
    - {run: "curl -sS localhost:9090", exit: 7}
    - {run: why, out: 'Cause: In compose.yaml, ports changed from 8080:80 to 9090:80'}
    - sed -i s/9090:80/8080:81/ compose.yaml
    - {run: why site, out: 'ports changed from 8080:80 to 8080:81'}
    - COLOR=blue docker compose up -d
    - {run: why site, out: 'Put 8080:80 under services.site.ports in compose.yaml'}
    - docker compose exec site printenv COLOR
    - {run: why, out: 'COLOR=blue from the shell, which overrides line 1 of .env'}

- id: build-variables
  source: https://docs.docker.com/build/building/variables/
  files:
    Dockerfile: |
      FROM alpine:3.20 AS first
      ENV STAGE=one
      FROM alpine:3.20
      ARG RELEASE=1
      RUN date > /built
      CMD echo release $RELEASE
    run.env: "GREETING=\"hello\"\n"
  steps:
    - docker build -t job .
    - docker build -t job .
    - {run: why, out: 'RUN date > /built came from the cache'}
    - docker run --rm job
    - {run: why, out: 'has no RELEASE, because an ARG exists only during the build'}
    - {run: docker run --rm job printenv STAGE, exit: 1}
    - {run: why, out: 'has no STAGE, because its ENV is in another stage'}
    - docker run --rm --env-file run.env job printenv GREETING
    - {run: why, out: 'GREETING="hello" with the quotes'}
    - docker run -d --name idle --restart always job sleep 999
    - {run: docker exec idle -it sh, exit: 127}
    - {run: why, out: Put the options before}
    - docker stop idle
    - {run: why, out: "Note: dockerd waited 10s .* didn't exit on SIGTERM"}
    - {run: why idle, out: stopped by hand}
    - docker run -d --name cycle --restart always job sleep 20; sleep 30
    - {run: why cycle, out: 'Note: dockerd restarted .* policy is always'}
    - {run: docker run --rm -u ada job, exit: 125}
    - {run: why, out: 'no user or group ada'}
    - {run: "docker run --rm -v site/pages:/pages job", exit: 125}
    - {run: why, out: 'takes site/pages for a volume name'}
    - docker run --rm -e CITY=Oslo job echo $CITY
    - {run: why, out: 'Your own shell expanded'}
    - docker run --rm -e CITY=Oslo job echo '$CITY'
    - {run: why, out: 'without a shell'}

- id: databases
  source: https://hub.docker.com/_/postgres
  files:
    compose.yaml: |
      services:
        store:
          image: postgres:17
          environment: {POSTGRES_HOST_AUTH_METHOD: trust}
          volumes: ["./sql:/docker-entrypoint-initdb.d"]
        report:
          image: postgres:17
          command: psql -h store -U postgres -c "select 1"
          depends_on: [store]
    sql/1.sql: "create table books (id int);\n"
  steps:
    - docker compose up -d; sleep 10
    - {run: why, out: ['Cause: A start race: report connected before store', service_healthy]}
    - docker compose up -d
    - {run: why store, lacks: "Cause:|skipped"}
    - echo 'create table loans (id int);' > sql/2.sql; docker compose restart store
    - {run: why store, out: 'skipped the new /docker-entrypoint-initdb.d/2.sql'}
    - {run: "docker compose exec store psql -U postgres -c 'select * from loans'", exit: 1}
    - {run: why, out: 'Cause: .*skipped /docker-entrypoint-initdb.d/2.sql'}
    - docker compose down -v; docker compose up -d store; sleep 10
    - {run: why store, lacks: "Cause:|skipped"}

- id: start-order
  source: https://docs.docker.com/compose/how-tos/startup-order/
  files:
    proxy.conf: "server { location / { proxy_pass http://store; } }\n"
    compose.yaml: |
      services:
        front: {image: "nginx:1.27", volumes: ["./proxy.conf:/etc/nginx/conf.d/default.conf"]}
        store: {image: "nginx:1.27"}
  steps:
    - {run: docker compose up -d, notes: concurrent start}
    - {run: why, out: ['Cause: A start race: front looked up store', services.front.depends_on]}
