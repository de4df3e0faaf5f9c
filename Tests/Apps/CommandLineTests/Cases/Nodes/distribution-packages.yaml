- id: python-from-apt
  source: https://peps.python.org/pep-0668/ and Debian 12's packages
  world: single
  steps:
  - docker run -d --name box debian:12 sleep infinity
  - docker exec box sh -c 'apt-get update && apt-get install -y python3'
  - {run: docker exec box python3 -V, out: ^Python 3\.11\.2$}
  - {run: docker exec box sh -c 'python -V || pip -V', exit: 127, err: ['python: not found', 'pip: not found']}
  - {run: docker exec box python3 -m venv /env, exit: 1, out: python3.11-venv}
  - docker exec box apt-get install -y python3-pip python3-venv python-is-python3 python3-redis
  - {run: docker exec box python -c 'import redis; print(1)', out: ^1$}
  - {run: docker exec box pip install flask, exit: 1, err: externally-managed-environment}
  - {run: docker exec box sh -c 'python -m venv /env && . /env/bin/activate && pip install flask && python -c "import flask"', lacks: WARNING}
  - {run: docker exec box python -c 'import flask', exit: 1, err: ModuleNotFoundError}
  - {run: docker exec box /env/bin/python -c 'import redis', exit: 1, err: ModuleNotFoundError}
  - {run: docker exec box sh -c 'python3 -m pip install --break-system-packages flask && python -c "import flask"', out: Successfully}
- id: virtual-environment-in-an-image
  source: https://docs.python.org/3/library/venv.html
  world: single
  files:
    app.py: |
      from flask import Flask
      app = Flask(__name__)
      @app.route("/")
      def home():
          return "from the venv"
    Dockerfile: |
      FROM alpine:3.21
      RUN apk add --no-cache python3 && python3 -m venv /opt/env && test ! -e /.dockerenv
      ENV PATH=/opt/env/bin:$PATH
      RUN pip install flask
      COPY app.py .
      CMD ["flask", "run", "--host", "0.0.0.0"]
  steps:
  - docker build -q -t site . && docker run -d -p 5000:5000 site
  - {run: curl -sS localhost:5000, out: from the venv}
- id: releases
  source: The package indexes of Ubuntu 20.04, Debian 11 and Alpine 3.18
  world: single
  steps:
  - run: docker run --rm ubuntu:20.04 sh -c 'apt-get update && apt-get install -y nodejs && node -v && nodejs -p 1+1 && npm -v'
    out: [focal-security InRelease, ^v10\.19\.0$, ^2$]
    err: 'npm: not found'
    exit: 127
  - run: docker run --rm debian:11 sh -c 'apt-get update && apt-get install -y python3-pip && pip3 install flask'
    out: [bullseye InRelease, Successfully installed flask]
    lacks: bookworm
  - {run: docker run --rm alpine:3.18 sh -c 'apk add --no-cache npm && node -v && npm -v', out: [alpine/v3\.18/main, ^v18\., ^9\.]}
  - {run: docker run --rm alpine:3.18 sh -c 'apk add py3-pip && pip -V', out: ^pip 23\.1\.2 from /usr/lib/python3\.11/site-packages/pip}
  - {run: docker run --rm alpine:3.18 ls /.dockerenv /etc/mtab /sbin/apk /etc/ssl/certs/ca-certificates.crt, out: dockerenv}
- id: python-on-a-machine
  source: Debian 12's packages
  world: single
  files:
    sum.py: print(20 + 3)
  steps:
  - sudo apt-get install -y python3
  - {run: python3 sum.py, out: ^23$}
  - {run: echo 'print("piped")' | python3, out: ^piped$}
  - {run: python3 -m http.server, exit: 1, notes: outside a container}
