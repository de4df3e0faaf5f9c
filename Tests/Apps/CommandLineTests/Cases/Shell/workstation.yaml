- id: own-system-files
  source: hosts(5), resolv.conf(5), passwd(5), os-release(5)
  steps:
  - {run: cat /etc/hosts, out: '^127\.0\.0\.1 localhost$'}
  - {run: cat /etc/resolv.conf, out: '\Anameserver 192\.168\.56\.1\n\Z'}
  - {run: grep "^$(whoami):" /etc/passwd, out: ':1000:1000:.*:/home/learner:'}
  - {run: . /etc/os-release; echo $ID, out: ^debian$}
  - {run: "test -x /bin/bash && /bin/sh -c 'bash -c \"echo ran\"'", out: ^ran$}
  - {run: ls /dev, out: urandom}
  - {run: ping -c 1 example.com, out: 1 received, exit: 0}
  - {run: echo '127.0.0.1 shop.test' | sudo tee -a /etc/hosts}
  - {run: ping -c 1 shop.test, out: 127\.0\.0\.1, exit: 0}
  - {run: cat /etc/hosts, out: localhost}

- id: name-server-without-a-cluster
  source: resolv.conf(5)
  world: docker
  steps:
  - {run: ping -c 1 example.com, out: 1 received, exit: 0}

- id: system-change-without-sudo
  source: open(2), EACCES
  steps:
  - {run: mkdir -p site/css /tmp/a /var/tmp/a; echo a > /tmp/a/b; echo a > /dev/null, exit: 0}
  - {run: sudo mkdir /data; sudo chown learner /data; echo a > /data/b, exit: 0}
  - {run: echo '10.0.0.1 db' >> /etc/hosts, exit: 0, notes: Permission denied.*sudo}
  - {run: tail -1 /etc/hosts, out: 10\.0\.0\.1 db}

- id: removal-without-sudo
  source: unlink(2), EACCES
  steps:
  - {run: rm /etc/resolv.conf, notes: sudo}

- id: recursive-copy-continues-after-a-refusal
  source: GNU cp reports each unreadable file, copies the rest and exits with 1. What a walk leaves out is not an error
  files: {app/.env: A=1, app/.npmrc: token, app/main.py: pass}
  steps:
  - mkdir named; cp -r app copy
  - {run: cp app/.npmrc app/main.py named, err: "app/\\.npmrc' for reading", exit: 1}
  - {run: ls -A named, out: '\Amain\.py\n\Z'}
  - {run: ls -A copy, out: '\Amain\.py\n\Z'}
- id: which-finds-only-installed-tools
  source: which(1)
  world: single
  steps:
  - {run: which pip npm flask apk apt-get, out: '\A/usr/bin/apt-get\n\Z', exit: 1}
  - {run: "docker run --rm python:3.12 sh -c 'which flask; pip install flask >&2; which pip flask' | wc -l", out: ^2$}
