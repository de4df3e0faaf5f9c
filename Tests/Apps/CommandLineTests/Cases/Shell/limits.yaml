- id: brace-expansion
  source: bash(1), Brace Expansion
  steps:
    - {run: 'for i in {1..20000}; do last=$i; done; echo $last', out: '\A20000\n\Z'}
    - {run: 'echo {1..120}{1..120} | wc -w', out: '\A14400\n\Z'}
    - {run: 'echo {1000000000..1000000002}', out: '\A1000000000 1000000001 1000000002\n\Z'}
    - {run: 'echo {9223372036854775806..9223372036854775807}', out: '\A9223372036854775806 9223372036854775807\n\Z'}
    - {run: 'echo {1..100000000} | wc -w', exit: 137, out: '\A\Z', err: 'limit is [\d,]+ steps'}
- id: readers-that-stop-end-an-endless-stream
  source: yes(1), head(1) and pipe(7). The writer runs until its reader closes the pipe
  steps:
    - {run: yes | head -n 20000 | wc -l, out: '\A20000\n\Z'}
    - {run: yes | head -c 100000 > f; stat -c %s f, out: '\A100000\n\Z'}
    - {run: 'yes ab | tr -d ''\n'' | head -c 30001 | tail -c 3', out: '\Aaba\Z'}
    - {run: 'yes | cat -n | sed ''s/$/!/'' | head -n 11000 | tail -n 1', out: '\A 11000\ty!\n\Z'}
    - {run: yes | sed 11000q | wc -l, out: '\A11000\n\Z'}
    - {run: 'yes | awk ''NR == 11000 {print NR; exit}''', out: '\A11000\n\Z'}
    - {run: yes | grep -m 2 y, out: '\Ay\ny\n\Z'}
    - {run: yes | dd bs=1k count=30 status=none | wc -c, out: '\A30720\n\Z'}
    - {run: '{ echo first; yes; echo never; } | head -n 3', out: '\Afirst\ny\ny\n\Z'}
    - {run: 'yes 0123456789 | { for i in {1..500}; do read line; done; echo $line; }', out: '\A0123456789\n\Z'}
    - {run: yes | ssh node-1 head -n 11000 | wc -l, out: '\A11000\n\Z'}
    - {run: 'set -o pipefail; yes | head -n 1', exit: 141, out: '\Ay\n\Z'}
- id: commands-that-ignore-an-endless-input
  source: apt-get(8) reads one answer, and grep(1) reads standard input only without files
  steps:
    - {run: 'docker run debian sh -c ''apt-get update && yes | apt-get install curl''', out: Setting up curl}
    - {run: 'echo a > f; yes | { grep a f | wc -l; jq -n 2; }', out: '\A1\n2\n\Z'}
- id: a-whole-endless-stream-is-refused
  source: docs/reference/simulation.md, Size limits
  steps:
    - {run: yes | wc -l, exit: 2, out: '\A\Z', err: &endless '\Ayes: kubestep''s limit is 4 MiB of endless output\n\Z'}
    - {run: yes > f, exit: 2, err: *endless}
    - {run: yes | tr y n | sort 2>/dev/null | head -n 1, exit: 2, out: '\A\Z', err: *endless}
    - {run: 'echo "$(yes)" more', exit: 2, out: '\A\Z', err: *endless}
    - {run: yes | xargs, exit: 2, err: *endless}
    - {run: yes | tee f, exit: 2, err: *endless}
    - {run: yes | ssh node-1 wc -l, exit: 2, err: *endless}
    - {run: yes | docker run -i alpine wc -l, exit: 2, err: *endless}
    - {run: cat /dev/zero | md5sum, exit: 2, err: '/dev/zero: kubestep''s limit is 4 MiB'}
- id: devices
  source: zero(4) and random(4)
  steps:
    - {run: cat /dev/zero | head -c 100000 | wc -c, out: '\A100000\n\Z'}
    - {run: head -c 5 < /dev/zero | wc -c, out: '\A5\n\Z'}
    - {run: tr -dc a-z < /dev/urandom | head -c 12, out: '\A[a-z]{12}\Z'}
    - {run: 'head -c 70000 /dev/urandom | tr -d ''\0'' | wc -c', out: '\A69\d{3}\n\Z'}
    - {run: 'for f in a b; do dd if=/dev/urandom of=$f bs=1M count=1 status=none; done; stat -c %s a; cmp -s a b', exit: 1, out: '\A1048576\n\Z'}
    - {run: head -c 10M /dev/zero > f; stat -c %s f, out: '\A10485760\n\Z'}
- id: files-keep-all-output
  source: bash(1), Redirecting Output, and docs/reference/simulation.md, Size limits
  steps:
    - seq 200000 > f
    - {run: head -n 1 f; tail -c 7 f, out: '\A1\n200000\n\Z'}
    - {run: seq 3000000 > f, exit: 137, err: 'limit is [\d,]+ steps'}
    - {run: echo $?, out: '\A137\n\Z'}
    - {run: truncate -s 1073741824 f, exit: 2, err: 'truncate: kubestep''s limit is 32 MiB in a file'}
    - head -c 20M /dev/zero > f
    - {run: head -c 20M /dev/zero >> f, exit: 137, err: limit is 32 MiB in a file}
- id: awk-computes-with-doubles
  source: POSIX.1-2017, awk, Expressions in awk
  steps:
    - {run: 'awk ''BEGIN {print 4000000 * 4000000, 9000000000000 + 9000000000000, 1e3, 1e30}''', out: '\A16000000000000 18000000000000 1000 1e\+30\n\Z'}
    - {run: 'awk ''BEGIN {print 1 / 3000000 * 3000000, 1 / 81000, 0.1 + 0.2, 1234567.8, -7.5 % 2}''', out: '\A1 1.23457e-05 0.3 1.23457e\+06 -1.5\n\Z'}
    - {run: 'awk ''BEGIN {printf "%d %.2f %.2f %.20f\n", 3.7, 1234567.891, 2.675, 0.1}''', out: '\A3 1234567.89 2.67 0.10000000000000000555\n\Z'}
    - {run: 'echo 1700000000000000 | awk ''{print $1 / 1e6, int($1 / 7)}''', out: '\A1700000000 242857142857142\n\Z'}
    - {run: 'echo a | awk ''{$1000 = "x"; print NF}''', out: '\A1000\n\Z'}
- id: jq-computes-with-doubles
  source: jq 1.6
  steps:
    - {run: 'echo ''[1e30,1e40,1e-40,1e35]'' | jq -c ''[.[0] * 1e20, .[1] + 0, .[2] + 0, .[1] > .[3], 1e-20 / 1e20]''', out: '\A\[1e\+50,1e\+40,1e-40,true,1e-40\]\n\Z'}
    - {run: 'jq -n ''1e30 % 7''', exit: 2, err: limit is 64 bits}
    - {run: 'jq -n ''.[200000] = 1''', exit: 2, err: 'limit is 100,000 elements'}
- id: widths
  source: coreutils 9.1, and Go's fmt
  steps:
    - {run: 'printf ''%600000s\n'' a b c > f; stat -c %s f', out: '\A1800003\n\Z'}
    - {run: printf %.300f 1 | wc -c, out: '\A302\n\Z'}
    - {run: 'printf -v x %70000s a; echo ${#x}', out: '\A70000\n\Z'}
    - {run: echo a | nl -w 200 | wc -c, out: '\A203\n\Z'}
    - {run: stat -c %2000s f | wc -c, out: '\A2001\n\Z'}
    - {run: 'mktemp ./$(printf X%.0s {1..40})', out: '\A\./\w{40}\n\Z'}
    - {run: 'kubectl get node node-1 -o go-template=''{{printf "%2000s" .kind}}'' | wc -c', out: '\A2000\n\Z'}
    - {run: 'docker version -f ''{{pad "a" 2000 0}}'' | wc -c', out: '\A2002\n\Z'}
- id: large-numbers
  source: coreutils 9.1 and findutils 4.9
  steps:
    - {run: shuf -i 1-1000000 -n 1, out: '\A[1-9]\d{0,6}\n\Z'}
    - {run: 'for i in 1 2 3 4; do shuf -i 1-1000000000 -n 1; done > r; sort -u r | wc -l', out: '\A4\n\Z'}
    - {run: shuf -i 1-500 | sort -un | wc -l, out: '\A500\n\Z'}
    - {run: seq 1099511627776 1099511627777, out: '\A1099511627776\n1099511627777\n\Z'}
    - {run: echo a | head -n 9223372036854775807, out: '\Aa\n\Z'}
    - {run: echo a | nl -v 2000000000000, out: '\A2000000000000\ta\n\Z'}
    - {run: seq 6000 | xargs | wc -l, out: '\A1\n\Z'}
    - {run: seq 30000 | xargs | cut -d ' ' -f 1, out: '\A1\n23696\n\Z'}
    - {run: 'mkdir s; seq 700 | split -l 1 - s/x; cat s/xyz s/xzaaa', out: '\A650\n651\n\Z'}
    - {run: find /etc/hosts -size -1073741824c, out: '\A/etc/hosts\n\Z'}
    - {run: find . -size +-9223372036854775808G, exit: 1, err: invalid argument}
    - {run: timeout 1 sleep 100000000000, exit: 124, err: '\A\Z'}
    - {run: openssl rand -hex 70000 | wc -c, out: '\A140001\n\Z'}
    - {run: date -d @1700000000000, exit: 2, err: 'limit is 9,999 years'}
    - {run: 'openssl req -x509 -newkey rsa:2048 -nodes -days 2910000 -subj /CN=a -keyout k -out c', exit: 2, err: 'limit is 2,900,000 days'}
- id: regular-expressions
  source: POSIX.1-2017, 9.4.6, with glibc's RE_DUP_MAX of 32767
  steps:
    - {run: 'printf %300s | grep -cE ''^ {300}$''', out: '\A1\n\Z'}
    - {run: 'echo a,b | awk -F'',{1,300}'' ''{print NF}''', out: '\A2\n\Z'}
    - {run: 'echo a | grep -E ''(a{200}){200}'' | wc -l', exit: 2, out: '\A\Z', err: &parts 'limit is 20,000 parts'}
    - {run: 'awk ''BEGIN {r = "(a{200}){200}"; print ("a" ~ r)}''', exit: 2, out: '\A\Z', err: *parts}
    - {run: 'docker ps -f ''name=(a{200}){200}''', exit: 2, err: *parts}
    - {run: 'x=$(printf %600000s); expr "$x" : ''.*''', exit: 137, out: '\A\Z', err: 'limit is [\d,]+ steps'}
- id: nesting-and-lists
  source: bash(1), and docs/reference/simulation.md, Size limits
  steps:
    - {run: 'x=$(printf ''1+%.0s'' {1..120})1; echo $((x))', out: '\A121\n\Z'}
    - {run: 'a=1+1; echo $(($(printf ''a+%.0s'' {1..30})0))', out: '\A60\n\Z'}
    - {run: 'test $(printf ''a -a %.0s'' {1..300}) a && echo true', out: '\Atrue\n\Z'}
    - {run: 'mkdir b; echo ''echo found'' > b/foo; chmod +x b/foo; PATH=$(seq -s: 70):$PWD/b:$PATH foo', out: '\Afound\n\Z'}
    - {run: 'mkdir -p t/$(printf ''d/%.0s'' {1..45}); tar cf a.tar t; tar tf a.tar | wc -l', out: '\A46\n\Z'}
    - {run: 'mkdir -p $(printf ''d/%.0s'' {1..130})', exit: 1, err: limit is 128 levels}
    - {run: 'f() { [ $1 -gt 0 ] && f $(($1 - 1)); }; f 60', exit: 2, err: limit is 50 levels of nesting}
- id: followers-get-every-line
  source: docker-logs(1) and kubectl logs --help
  steps:
    - {run: 'docker run alpine sh -c ''seq 12000 | grep .; sleep 7; echo end'' | wc -l', out: '\A12001\n\Z'}
    - docker run -d --name cc alpine sh -c 'for n in 1 2 3 4; do sleep 20; seq 4000 | grep .; done; sleep 20; echo end'
    - {run: timeout 200 docker logs -f cc > f; wc -l < f; tail -n 1 f, out: '\A16001\nend\n\Z'}
    - {run: docker logs cc | wc -l, out: '\A[5-9]\d{3}\n\Z'}
- id: kubectl-follows-after-a-minute
  source: kubectl logs --help
  steps:
    - kubectl run p --image=busybox -- sh -c 'i=0; while :; do echo $((i += 1)); sleep 10; done'
    - kubectl logs -f p > job &
    - {run: 'timeout 200 kubectl logs -f p > f; kubectl logs p | cmp - f && cmp f job && wc -l < f', out: '\A2\d\n\Z'}
- id: compose-follows-every-container
  source: https://docs.docker.com/reference/cli/docker/compose/logs/
  files:
    compose.yaml: |
      services:
        a: {image: alpine, command: sleep 1000}
        b: {image: alpine, command: "sh -c 'sleep 100; echo late; sleep 1000'"}
  steps:
    - docker compose up -d
    - {run: timeout 200 docker compose logs -f, exit: 124, out: 'b-1 +\| late'}
- id: a-container-whose-result-is-awaited
  source: timeout(1), and docs/reference/simulation.md, Chained commands and scripts
  steps:
    - docker run alpine sh -c 'sleep 200; echo hi' > f
    - {run: cat f, out: '\Ahi\n\Z'}
    - {run: timeout 800 docker run alpine sh -c 'sleep 700; exit 3', exit: 3}
    - {run: docker run alpine sleep 700; echo done, exit: 124, out: '\A\Z', err: limit is 10 simulated minutes}
    - {run: echo $?, out: '\A124\n\Z'}
    - {run: docker run alpine sleep 700, err: Here it runs on while you type, lacks: limit}
- id: watch
  source: watch(1)
  steps:
    - {run: watch -n 100 true, out: 'Every 100\.0s'}
    - {run: watch -g true && echo changed, exit: 2, err: limit is 60 seconds without a change, lacks: changed}
    - {run: '(sleep 150; touch new) & timeout 300 watch -g ls', out: '^new$'}
- id: processes
  source: top(1) and stress(1)
  steps:
    - {run: 'docker run alpine sh -c ''for i in $(seq 30); do sleep 99 & done; top -bn1 | grep -c "sleep 99$"''', out: '\A30\n\Z'}
    - {run: docker run -m 1g polinux/stress stress --vm 1 --vm-bytes 2147483648 -t 1, exit: 137}
- id: swarm-waits-while-an-update-progresses
  source: https://docs.docker.com/engine/swarm/swarm-tutorial/rolling-update/
  steps:
    - docker swarm init
    - docker service create --name web --replicas 3 --update-delay 100s nginx:1.25
    - {run: docker service update --image nginx:1.27 web, out: converged}
    - {run: docker service create --name stuck --constraint node.labels.a==b nginx, exit: 2, err: limit is 120 seconds}
- id: scripts-format-nested-values
  source: Python 3.12 and Node.js 22
  steps:
    - {run: 'docker run python python -c ''a = [1]; a.append(a); print([[[[[1]]]]], a, [[[[[1]]]]] == [[[[[2]]]]])''', out: '\A\[\[\[\[\[1\]\]\]\]\] \[1, \[\.\.\.\]\] False\n\Z'}
    - {run: 'docker run node node -e ''console.log([[[[1]]]])''', out: '\A\[ \[ \[ \[Array\] \] \] \]\n\Z'}
    - run: docker run node node -e 'let a = []; for (let i = 0; i < 22; i++) a = [a]; console.log(JSON.stringify(a))'
      exit: 1
      out: '\A\Z'
      notes: more than 20 levels
- id: requests-of-a-script
  source: redis-py, and docs/reference/simulation.md, Size limits
  files:
    Dockerfile: "FROM python\nRUN pip install redis\nCOPY count.py .\nENTRYPOINT [\"python\", \"count.py\"]\n"
    count.py: |
      import os, redis
      r = redis.Redis(host="db")
      for i in range(int(os.environ["N"])):
          last = r.incr("a")
      print(last)
  steps:
    - docker network create n; docker run -d --name db --network n redis; docker build -q -t count .
    - {run: docker run --network n -e N=120 count, out: '\A120\n\Z'}
    - {run: docker run --network n -e N=300 count, exit: 1, err: limit is 200 requests}
    - {run: docker exec db redis-cli set b 1 px 2000000000000, out: OK}
- id: iptables-refuses-a-loop
  source: nft_chain_validate in Linux's net/netfilter/nf_tables_api.c, which returns EMLINK
  steps:
    - ssh node-1 'iptables -N A; iptables -N B; iptables -A A -j B; iptables -A INPUT -j A'
    - {run: ssh node-1 iptables -A B -j A, exit: 4, err: 'Too many links: kubestep''s limit is 64 nested chains'}
- id: helm-stores-a-large-chart-whole
  source: encodeRelease in Helm's pkg/storage/driver/util.go
  files:
    big/Chart.yaml: "{apiVersion: v2, name: big, version: 1.0.0}\n"
  steps:
    - yes 0123456789 | head -c 600000 > big/data.txt
    - helm install big ./big
    - kubectl get secret sh.helm.release.v1.big.v1 -o jsonpath='{.data.release}' | base64 -d | base64 -d | gunzip > record
    - {run: 'jq ''.chart.files[0].data | length'' record', out: '\A800000\n\Z'}
