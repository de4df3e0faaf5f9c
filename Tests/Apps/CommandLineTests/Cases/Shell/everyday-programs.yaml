- id: an-unknown-image-runs-as-a-known-one
  source: The reference of the placeholder command.
  steps:
  - {run: placeholder --all, out: No image}
  - {run: kubectl run web --image=myschool/nginx:1.27, notes: ['placeholder myschool/nginx:1.27 --as nginx:1.27']}
  - {run: placeholder myschool/nginx:1.27 --as nothing, exit: 1, err: cannot be pulled}
  - placeholder myschool/nginx:1.27 --as nginx:1.27
  - {run: kubectl exec web -- curl -s localhost, out: Welcome to nginx}
  - placeholder myschool/nginx:1.27 --as alpine
  - {run: docker run --rm myschool/nginx:1.27 cat /etc/os-release, out: Alpine}
- id: an-ingress-limits-uploads-to-one-mebibyte
  source: nginx's default for client_max_body_size.
  world: minikube
  steps:
  - minikube addons enable ingress
  - kubectl create deploy web --image=nginx; kubectl expose deploy web --port 80
  - kubectl create ingress web --class nginx --rule 'a.test/*=web:80'
  - head -c 1025K /dev/zero > big
  - {run: "curl -s -m 5 -o /dev/null -w '%{http_code}' -H 'Host: a.test' --data-binary @big $(minikube ip)", out: '^413$'}
- id: tcpdump-decodes-dns
  source: tcpdump's manual, on name server requests and responses.
  world: kubeadm
  steps:
  - kubectl run client --image=busybox --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep 999
  - ssh node-1
  - tcpdump -l -nn -i cni0 port 53 > /tmp/out &
  - kubectl exec client -- nslookup kubernetes.default.svc.cluster.local
  - run: cat /tmp/out
    out: ['\d+\+ A\? kubernetes\.default\.svc\.cluster\.local\. \(54\)', '\d+\*-? 1/0/0 A 10\.96\.0\.1 \(\d+\)']
- id: programs-of-a-node
  source: symlink(7), and the manual of apt-get.
  world: kubeadm
  steps:
  - ssh node-1
  - {run: 'ln -s "$(which kubectl)" /usr/local/bin/kc; kc version --client', out: Client Version}
  - {run: apt-get purge -y kubeadm, notes: [remove kubeadm.*stay installed]}
- id: a-repacked-archive-loads
  source: Moby's image/tarexport/load.go, which unpacks the archive first.
  steps:
  - docker pull alpine; docker save alpine -o a.tar; mkdir x; tar xf a.tar -C x; tar cf b.tar -C x .; docker rmi alpine
  - {run: docker load -i b.tar, out: Loaded image}
- id: another-loopback-address
  source: Docker's documentation of published ports.
  steps:
  - docker run -d -p 127.0.0.2:8080:80 nginx
  - {run: curl -s 127.0.0.2:8080, out: Welcome}
  - {run: curl -s 127.0.0.1:8080, exit: 7}
- id: java-images
  source: The Dockerfiles of the official images.
  steps:
  - {run: docker run --rm eclipse-temurin:21 env, out: [JAVA_HOME=/opt/java/openjdk, LANG=en_US.UTF-8]}
  - {run: docker run --rm openjdk:17 env, out: [JAVA_HOME=/usr/java/openjdk-17, LANG=C.UTF-8]}
- id: colors-and-other-process-substitutions
  source: The manuals of tput and bash.
  steps:
  - {run: 'echo "$(tput setaf 1)red$(tput sgr0)"', out: '^red$'}
  - {run: 'echo a > >(sort)', exit: 2, notes: ['>\(…\)']}
  - {run: 'test "$(head -c 8 /dev/urandom | base64)" != "$(head -c 8 /dev/urandom | base64)"'}
- id: scripts-with-any-line-ending
  source: Run with Python 3.11 and Node.js 20.
  files:
    a.py: "# count\rif 1:\r\r  print(len('''a\r\nb'''))\r"
    a.js: "// count\rconsole.log(`a\r\nb`.length)\r"
  steps:
  - {run: 'docker run --rm -v $PWD:/a python:3.12 python /a/a.py', out: ^3$}
  - {run: 'docker run --rm -v $PWD:/a node:20 node /a/a.js', out: ^3$}

- id: python-try-else
  source: https://docs.python.org/3/reference/compound_stmts.html#else-clause
  world: docker
  files:
    else.py: |
      try:
          try:
              print("body")
          except ValueError:
              print("inner")
          else:
              int("x")
          finally:
              print("finally")
      except ValueError:
          print("outer")
      for text in ["1", "x", "2"]:
          try:
              int(text)
          except ValueError:
              print("bad")
          else:
              print(text)
  steps:
  - {run: docker run -i python:3.12 python < else.py, out: '^body\nfinally\nouter\n1\nbad\n2$'}
