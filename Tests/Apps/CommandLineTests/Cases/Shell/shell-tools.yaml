- id: sed
  source: The output of GNU sed 4.9.
  steps:
  - run: echo 'web api' | sed -E 's/(\w+) (\w+)/\U\1\E \u\2/'
    out: \AWEB Api\n\Z
    exit: 0
  - run: seq 3 | sed ':a;N;$!ba;s/\n/+/g'
    out: \A1\+2\+3\n\Z
    exit: 0
  - run: printf 'x\nx\n' | sed '0,/x/s//y/'
    out: \Ay\nx\n\Z
    exit: 0
  - run: seq 3 | sed 2Q
    out: \A1\n\Z
    exit: 0
  - run: seq 3 | sed '$!N;P;D'
    out: \A1\n2\n3\n\Z
    exit: 0
  - run: echo 1234567 | sed -E ':x;s/([0-9])([0-9]{3})($|,)/\1,\2\3/;tx'
    out: \A1,234,567\n\Z
    exit: 0
  - run: printf 'a/b\r\n' | sed 's/\r$//;s/[/]/\x2c/'
    out: \Aa,b\n\Z
    exit: 0
  - run: printf 'a\nb' | sed -n 1p
    out: \Aa\n\Z
    exit: 0
  - run: printf a > f; sed --in-place=.old s/a/b/ f; cat f f.old
    out: \Aba\Z
    exit: 0
  - run: seq 2 | sed '1r f'
    notes:
    - sed command r
    exit: 1
  - run: echo aa | sed 's/\(a\)\1/b/'
    notes:
    - back-references
    exit: 1
- id: grep
  source: The output of GNU grep 3.8.
  steps:
  - run: mkdir -p d/e; cd d; echo k > e/a.yml; echo k > b.txt; grep -r k . | sort; grep -rl k | sort; grep -rh k e; grep -r k b.txt; grep -r --include='*.yml' k .; grep -r --exclude-dir=e k .
    out: \A\./b\.txt:k\n\./e/a\.yml:k\nb\.txt\ne/a\.yml\nk\nk\n\./e/a\.yml:k\n\./b\.txt:k\n\Z
    exit: 0
  - run: printf 'a\nb\nc\n' | egrep 'a|c'
    out: \Aa\nc\n\Z
    exit: 0
  - run: printf 'a.\nab\n' | fgrep a.
    out: \Aa\.\n\Z
    exit: 0
  - run: echo port 8080 | grep -oP '\d+'
    out: \A8080\n\Z
    exit: 0
  - run: grep -s x missing
    out: \A\Z
    err: \A\Z
    exit: 2
  - run: echo a1 | grep -oP 'a\K\d'
    notes:
    - grep -P
    exit: 2
- id: jq
  source: The output of jq 1.6.
  steps:
  - run: echo '{"b":[1,{"z":"\"","y":null}],"a":-1.5}' | jq -c
    out: \A\{"b":\[1,\{"z":"\\"","y":null\}\],"a":-1\.5\}\n\Z
    exit: 0
  - run: echo '{"user":"YWRtaW4"}' | jq -c 'map_values(@base64d)'
    out: \A\{"user":"admin"\}\n\Z
    exit: 0
  - run: echo '"v12"' | jq 'test("^v\\d+$")'
    out: \Atrue\n\Z
    exit: 0
  - run: echo '"a"' | jq 'test("A";"i")'
    notes:
    - jq test
    exit: 3
- id: date
  source: The output of GNU coreutils 9.1.
  steps:
  - run: date -u -d '2023-01-31 +1 month' +%F
    out: \A2023-03-03\n\Z
    exit: 0
  - run: date -u --date='2025-06-01T08:30:00+08:00' -Iminutes
    out: \A2025-06-01T00:30\+00:00\n\Z
    exit: 0
  - run: date -ud 'Jun 1 10:00:00 2025 GMT 90 minutes ago' --rfc-3339=seconds
    out: \A2025-06-01 08:30:00\+00:00\n\Z
    exit: 0
  - run: date -u -d '2025-06-01 10:00 -1 day'
    out: \AMon Jun  2 11:00:00 UTC 2025\n\Z
    exit: 0
  - run: date -d 2025-02-30
    err: '\Adate: invalid date ‘2025-02-30’\n\Z'
    exit: 1
  - run: date -d 'next monday'
    notes:
    - next monday
    exit: 1
  - run: TZ=Asia/Shanghai date
    notes:
    - TZ=
  - run: docker run --rm alpine date -d yesterday
    err: invalid date
    exit: 1
- id: other-filters
  source: The output of GNU coreutils 9.1 and findutils 4.9.
  steps:
  - run: 'echo a:b:c | cut -d: --complement -f2 --output-delimiter=-'
    out: \Aa-c\n\Z
    exit: 0
  - run: printf 'a b\nc d\n' | xargs -L1 echo x
    out: \Ax a b\nx c d\n\Z
    exit: 0
  - run: printf 'a\tb\r\n' | cat -A
    out: \Aa\^Ib\^M\$\n\Z
    exit: 0
  - run: echo YWI | base64 -d
    out: \Aab\Z
    err: '\Abase64: invalid input\n\Z'
    exit: 1
  - run: echo a | cat /dev/stdin
    out: \Aa\n\Z
    exit: 0
  - run: seq 2 | sort --rev
    out: \A2\n1\n\Z
    exit: 0
  - run: seq 2 | awk 'function f(x){return 1}{print f($1)}'
    notes:
    - awk function
    exit: 2
  - run: seq 2 | awk '{print FNR}'
    notes:
    - FNR
    exit: 2
- id: bash
  source: The output of bash 5.2.
  steps:
  - run: echo $((3**2**2)) $((16#1f)) $((10#09))
    out: \A81 31 9\n\Z
    exit: 0
  - run: 'x=0; echo $((x && x++)) $x $((x ? 1/x : 7))'
    out: \A0 0 7\n\Z
    exit: 0
  - run: a=1+2; b=a; ((b<<=1)); echo $b
    out: \A6\n\Z
    exit: 0
  - run: f() { local v=$1; [ $1 = 0 ] || f 0; echo $v; }; v=top; f 1; echo $v
    out: \A0\n1\ntop\n\Z
    exit: 0
  - run: p=1 q=$p; echo $q
    out: \A1\n\Z
    exit: 0
  - run: echo text >& f; echo $(<f)
    out: \Atext\n\Z
    exit: 0
  - run: printf -v n %03d 7; [[ -v n ]] && echo $n
    out: \A007\n\Z
    exit: 0
  - run: (IFS=,; set -- a b; echo "$*")
    out: \Aa,b\n\Z
    exit: 0
  - run: docker run --rm -u 7 debian:12 bash -c 'echo id $EUID'
    out: ^id 7$
  - run: sh -c 'echo $((2**3))'
    err: expecting primary
    exit: 2
  - run: sh -c 'echo [$SECONDS]'
    out: ^\[\]$
  - run: true | false; echo ${PIPESTATUS[1]}
    notes:
    - PIPESTATUS
  - run: SECONDS=0; echo $((SECONDS + 1))
    notes:
    - SECONDS
  - run: test "$HOSTNAME" = "$(hostname)"
    exit: 0
  - run: echo $BASH_VERSION
    notes:
    - BASH_VERSION
  - run: cat < /dev/tcp/web/80
    notes:
    - /dev/tcp
    exit: 1
  - run: echo $[1+1]
    notes:
    - \$\[
    exit: 2
- id: real-options-get-notes
  source: The --help output of each program on Debian 12.
  steps:
  - run: sleep --help
    notes:
    - sleep --help
    exit: 1
  - run: whoami --version
    notes:
    - whoami --version
    exit: 1
  - run: dd --version
    notes:
    - dd --version
    exit: 1
  - run: useradd --help
    notes:
    - useradd --help
    exit: 1
  - run: dirname -z x
    notes:
    - dirname -z
    exit: 1
  - run: pkill --echo x
    notes:
    - pkill --echo
    exit: 2
  - run: env --chdir=/tmp
    notes:
    - env --chdir
    exit: 125
  - run: type -t x
    notes:
    - type -t
    exit: 1
  - run: sort --no-such-option
    err: unrecognized option
    exit: 2
- id: nsenter-namespace-file
  source: nsenter(1).
  steps:
  - run: docker run -d --name web nginx
    exit: 0
  - run: sudo nsenter -n/proc/$(docker inspect -f '{{.State.Pid}}' web)/ns/net ip addr
    out: 172\.17\.0\.2
  - run: sudo nsenter --net=/run/netns/blue ip addr
    err: cannot open /run/netns/blue
    exit: 1
- id: apt-questions-and-quiet-levels
  source: apt-get(8), and the dependencies in the package index of Debian 12.
  steps:
  - run: docker run --rm debian:12 sh -c 'apt-get -q=2 update; apt-get install zip'
    out: Abort
    lacks: Get:1
    exit: 1
  - run: docker run --rm debian:12 sh -c 'apt-get update; apt-get install --no-install-recommends zip pv'
    notes:
    - zip, pv
    exit: 0
  - run: docker run --rm debian:12 sh -c 'apt-get update -q -q; apt-get install -qq curl'
    out: Setting up curl
    lacks: Reading
    exit: 0
- id: inspect-prints-go-values
  source: cli/command/inspect/inspector.go of docker/cli, and the structs in moby's api/types.
  steps:
  - run: docker run -d --name web --restart always -p 127.0.0.1:81:80 -v /srv:/data nginx
    exit: 0
  - run: docker inspect -f '{{.NetworkSettings.Ports}} {{.HostConfig.RestartPolicy}} {{.HostConfig.CapAdd}} {{.Config.Volumes}}' web
    out: ^map\[80/tcp:\[\{127.0.0.1 81\}\]\] \{always 0\} \[\] map\[\]$
  - run: docker inspect -f '{{range .Mounts}}{{println .}}{{end}}' web
    out: ^\{bind  /srv /data   true rprivate\}$
  - run: docker inspect -f '{{index .NetworkSettings.Ports "80/tcp"}}' web
    out: ^\[\{127.0.0.1 81\}\]$
  - run: docker inspect -f '{{.State}} {{.NetworkSettings.Networks}}' web
    out: ^\{running true false .* <nil>\} map\[bridge:0xc000\w{6}\]$
  - run: docker inspect -f '{{.Id}} {{.Config.ExposedPorts}}' web
    out: ' map\[80/tcp:map\[\]\]$'
  - run: docker network inspect -f '{{.IPAM.Config}}' bridge
    out: ^\[\{172.17.0.0/16  172.17.0.1 map\[\]\}\]$
  - run: docker inspect -f '{{.Config}}' web
    notes:
    - without json
