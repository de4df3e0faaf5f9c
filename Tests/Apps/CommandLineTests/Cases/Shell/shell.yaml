- id: pwd-at-start
  source: POSIX.1-2017, Shell Command Language 2.5.3
  steps:
  - {run: echo $PWD, out: ^/home/learner$}
  - {run: on node-1 'echo $PWD', out: ^/root$}
  - {run: "docker run --rm -w /tmp alpine:3.20 sh -c 'echo $PWD; printenv PWD'", out: ^/tmp\n/tmp$}
- id: proc-links
  source: proc(5); symlink(7), Magic links
  steps:
  - docker run -d --name box busybox:1.36 sleep 999
  - {run: docker exec box find / -name passwd, out: \A/etc/passwd\n\Z}
  - {run: "docker exec box readlink /proc/1/root /proc/1/exe", out: ^/\n/bin/sleep$}
  - {run: docker exec box readlink /proc/self, out: ^\d+$}
  - {run: "docker exec box sh -c 'echo inside > /mark; cat /proc/1/root/mark'", out: ^inside$}
  - {run: "cat /proc/$(docker inspect -f '{{.State.Pid}}' box)/root/mark", out: ^inside$}
  - {run: on node-1 find / -name passwd, out: \A/etc/passwd\n\Z}
- id: walks-do-not-follow-links
  source: GNU coreutils manual, Traversing symlinks; grep(1), -r
  steps:
  - mkdir d && echo word > d/f && ln -s . d/a && ln -s . d/b
  - {run: grep -r word d, out: \Ad/f:word\n\Z}
  - {run: chmod -R go-r d, exit: 0}
  - {run: cp -r d e && readlink e/a, out: ^\.$}
  - {run: mkdir g && cp -r d/. g && cat g/f, out: ^word$}
  - {run: rm -r d e g && ls d, exit: 2}
- id: missing-commands
  source: the file lists of debian:12-slim and alpine:3.20
  steps:
  - {run: helmfile version, exit: 127, lacks: did you mean, notes: helmfile}
  - {run: on node-1 ipvsadm -Ln, exit: 127, notes: ipvsadm}
  - {run: kubeclt get pods, exit: 127, err: did you mean}
  - docker run -d --name box alpine:3.20 sleep 999
  - {run: docker exec box sh -c 'od /etc/passwd', exit: 127, notes: command od}
  - {run: docker exec box sh -c 'curl x; bash; perl -v; strace ls', exit: 127, err: ['curl: not found', 'bash: not found', 'perl: not found']}
- id: options
  source: ls --help and grep --help of Debian 12 and BusyBox
  steps:
  - {run: ls -X, exit: 2, notes: ls -X}
  - {run: ls -j, exit: 2, err: invalid option -- 'j'}
  - {run: ls -F, exit: 0, notes: ls -F}
  - {run: ls --color=auto --reverse /etc, exit: 0}
  - {run: echo a | grep -b a, exit: 2, notes: grep -b}
  - {run: docker run --rm alpine:3.20 grep -P a /etc/passwd, err: invalid option, exit: 2}
  - {run: 'find . -exec ls {} \;', exit: 1, notes: xargs}
  - {run: find . -nmae x, exit: 1, err: unknown predicate}
  - {run: "echo '{}' | jq 'def f: 1; f'", exit: 3, notes: jq def}
  - {run: "echo a | awk '{n[$1]++; delete n}'", exit: 2, notes: awk}
- id: subcommands
  source: systemctl(1), service(8), crictl 1.32, git(1), openssl(1)
  steps:
  - {run: on node-1 systemctl mask kubelet, exit: 1, notes: systemctl mask}
  - {run: on node-1 systemctl restrat kubelet, exit: 1, err: Unknown command verb}
  - {run: on node-1 systemctl --failed, out: ^0 loaded units}
  - {run: on node-1 service kubelet stop, exit: 0}
  - {run: on node-1 systemctl is-active kubelet, out: ^inactive$, exit: 3}
  - {run: on node-1 service kubelet restart && on node-1 systemctl is-active kubelet, out: ^active$}
  - {run: on node-1 crictl pull nginx, exit: 1, notes: crictl pull}
  - {run: git status, exit: 1, notes: git status}
  - {run: git stauts, exit: 1, err: is not a git command}
  - {run: openssl ecparam -genkey, exit: 1, notes: openssl ecparam}
- id: kernel-modules
  source: modprobe(8), lsmod(8)
  steps:
  - {run: on node-1 lsmod, out: ^br_netfilter, lacks: ip_vs}
  - {run: on node-1 modprobe -- ip_vs_rr && on node-1 lsmod, out: '^ip_vs +\d+ +1 ip_vs_rr$'}
  - {run: on node-2 lsmod, lacks: ip_vs}
  - {run: on node-1 modprobe -r ip_vs, exit: 1, err: is in use}
  - {run: on node-1 modprobe nf_conntrack_ipv4, exit: 1, err: 'FATAL: Module nf_conntrack_ipv4 not found in directory'}
- id: apt
  source: apt-get(8); apt-private/private-install.cc
  steps:
  - docker run -d --name box debian:12 sleep 999
  - {run: docker exec box apt-get install -y curl, exit: 100, err: Unable to locate package curl}
  - docker exec box apt-get update
  - {run: docker exec box apt-get install curl, exit: 1, out: Abort\.$}
  - {run: docker exec box sh -c 'curl -V', exit: 127}
  - {run: docker exec box apt-get install less, exit: 0}
  - {run: docker exec box apt-get install -y curl ca-certificates, exit: 0}
  - {run: docker exec box apt-get install -y crul, exit: 100}
  - {run: docker exec box apt-get install -y build-base, exit: 100}
  - {run: docker exec box apt-get install -y apache2-utils, exit: 0, notes: apache2-utils}
  - {run: docker exec box sh -c 'ab -n 1 http://web/', exit: 127, notes: command ab}
  - {run: docker exec box sh -c 'rm -rf /var/lib/apt/lists/*; apt-get install -y jq', exit: 100}
  - {run: on node-1 apt-get install -y nfs-common, exit: 0, notes: nfs-common}
- id: language-packages
  source: pip install and npm install
  steps:
  - {run: docker run --rm python:3.12-slim pip install -i https://pypi.org/simple flask, exit: 0, lacks: Collecting https}
  - {run: docker run --rm python:3.12-slim pip install flask pandas, notes: package pandas\.}
  - {run: docker run --rm node:22-alpine npm install lodash, notes: lodash}
- id: addresses
  source: the addresses exist on the internet
  steps:
  - {run: curl -fsSL https://raw.githubusercontent.com/helm/helm/main/README.md, exit: 1, lacks: '404', notes: helm/helm/main/README.md}
  - {run: wget https://github.com/mikefarah/yq/releases/latest, exit: 1, notes: mikefarah/yq}
  - {run: git clone --depth 1 https://github.com/docker/awesome-compose.git, exit: 128, notes: awesome-compose}
- id: interpreter-line
  source: execve(2); the messages of bash 5.2, dash 0.5.12 and BusyBox ash
  files:
    crlf.sh: {text: "#!/bin/sh\r\necho started\r\n", executable: true}
    plain.sh: "#!/bin/sh\necho started\n"
    good.sh: {text: "#!/usr/bin/env bash\necho started\n", executable: true}
    blank.sh: "echo one\r\n\r\necho two\r\n"
  steps:
  - {run: ./crlf.sh, exit: 127, err: 'cannot execute: required file not found', lacks: started}
  - {run: ./plain.sh, exit: 126, err: Permission denied}
  - {run: chmod +x plain.sh && ./plain.sh, out: ^started$}
  - {run: ./good.sh, out: ^started$}
  - {run: bash blank.sh, err: "blank.sh: line 2: \\$'\\\\r': command not found"}
  - docker run -d --name box alpine:3.20 sleep 999
  - docker cp good.sh box:/usr/local/bin/good.sh
  - {run: docker exec box sh -c good.sh, exit: 127, err: "env: can't execute 'bash'"}
  - {run: docker exec box sh -c 'apk add bash && good.sh', out: ^started$}
- id: dialects
  source: dash(1), bash(1)
  steps:
  - {run: diff <(echo a) <(echo b), exit: 1, out: ^< a$}
  - {run: while read x; do echo got $x; done < <(seq 2), out: ^got 2$}
  - {run: "function f { echo $'a\\tb'; }; f |& cat", out: "^a\\tb$"}
  - {run: bash -c 'set -euo pipefail; false | true; echo on', exit: 1, lacks: 'on'}
  - {run: x=1; bash -c 'echo "<$x>"', out: ^<>$}
  - {run: "echo ${HOME^^}", out: ^/HOME/LEARNER$}
  - {run: shopt -s extglob, exit: 127, notes: shopt}
  - {run: sh -c 'cat <(echo a)', exit: 2, err: 'Syntax error: "\(" unexpected'}
  - {run: sh -c 'source /dev/null', exit: 127, err: 'sh: 1: source: not found'}
  - {run: sh -c 'set -o pipefail; echo on', exit: 2, err: Illegal option -o pipefail}
  - {run: "sh -c '[[ a = a ]]'", exit: 127}
  - {run: "sh -c '[ a == a ]'", exit: 2, err: unexpected operator}
  - {run: sh -c 'echo -e a', out: ^-e a$}
- id: folders-on-the-real-disk
  source: POSIX.1-2017, cp, cd and test
  files:
    site/page.txt: "page\n"
    extra.txt: "extra\n"
  steps:
  - {run: test -d site && ls site, out: ^page.txt$}
  - {run: cp extra.txt site && cp -r site copy && cat copy/extra.txt copy/page.txt, out: ^extra\npage$}
  - {run: cd site && cat page.txt, out: ^page$}
- id: common-options
  source: sed(1), tar(1), env(1), grep(1)
  steps:
  - {run: echo a > f && sed -i.bak s/a/b/ f && cat f f.bak, out: ^b\na$}
  - {run: mkdir -p top/in out && cp f top/in && tar cf t.tar top && tar xf t.tar -C out --strip-components=1 && cat out/in/f, out: ^b$}
  - {run: env -u HOME printenv HOME, exit: 1}
  - {run: docker run --rm busybox:1.36 grep -r word /dev, exit: 1}
- id: declared-arrays
  source: The output of bash 5.2 and GNU sort 9.1.
  steps:
  - {run: 'export A=(x "y z") B=1; echo ${A[1]} ${#A[@]}; printenv A B', out: \Ay z 2\n1\n\Z, exit: 1}
  - {run: 'f() { local -r A=("${A[@]}" w); declare -ga G=(1 2); echo ${A[@]}; }; f; f; echo ${A[@]} ${G[1]}', out: \A(x y z w\n)+x y z 2$}
  - {run: 'export A+=(v) B+=2; echo ${A[2]} $B', out: \Av 12$}
  - {run: 'readonly R=(a b); R[1]=c', err: 'R: readonly variable', exit: 1}
  - {run: 'echo ${R[@]}', out: \Aa b$}
  - {run: 'M=([2]=x)', notes: KEY, exit: 2}
  - {run: 'g() { for i in 1 2 3; do sleep 1; done; echo $V; }; V=old; V=new g; echo $V', out: \Anew\nold$}
  - {run: printf 'a\nc\nb\n' | sort -c, err: '^sort: -:3: disorder: b$', exit: 1}
  - {run: printf 'a\na\n' | sort -Cu, lacks: ., exit: 1}
- id: relative-program-paths
  source: POSIX.1-2017, Shell Command Language 2.9.1.1
  steps:
  - {run: "docker run --rm -w /tmp alpine ../bin/sh -c 'cd /bin; ./echo here'", out: ^here$}
  - {run: "docker run --rm ubuntu bin/bash -c 'usr/bin/id -u'", out: ^0$}
  - {run: docker run --rm -w /tmp alpine bin/sh, exit: 127}
  - kubectl run p --image=busybox --restart=Never -- bin/sh -c 'echo pod'
  - {run: kubectl logs p, out: ^pod$}
