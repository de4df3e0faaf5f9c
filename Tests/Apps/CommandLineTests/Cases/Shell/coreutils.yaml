- id: gnu
  source: GNU coreutils 9.1
  world: single
  steps:
  - mkdir -p w/logs/old w/bin; cd w; echo 12345 > big; touch empty logs/today; ln -s logs current; ln -s big same; ln -s gone broken
  - {run: ls logs empty bin big, out: '\Abig\nempty\n\nbin:\n\nlogs:\nold\ntoday\n\Z'}
  - {run: ls -dr bin logs, out: '\Alogs\nbin\n\Z'}
  - {run: ls -Sr big empty, out: '\Aempty\nbig\n\Z'}
  - {run: ls -d */, out: '\Abin/\ncurrent/\nlogs/\n\Z'}
  - {run: ls bin nothing, exit: 2, out: '\Abin:\n\Z'}
  - {run: ls -l current, out: '\Al.* current -> logs$'}
  - {run: ls -lH current, out: ' today$'}
  - {run: ls -lLh, out: ['\Atotal \d+K', '^-rw.* 6 .* same$'], lacks: 'same ->', err: broken}
  - {run: ls big/, exit: 2, err: Not a directory}
  - {run: "stat -c '%4s|%-5n|%04a|%h' big logs", out: '\A   6\|big  \|0644\|1\n4096\|logs \|0755\|3\n\Z'}
  - {run: readlink -f broken current/new, out: '\A/home/learner/w/gone\n/home/learner/w/logs/new\n\Z'}
  - {run: readlink -e broken, exit: 1}
  - {run: readlink -n same, out: '\Abig\Z'}
  - {run: (cd current; pwd -P), out: /w/logs$}
  - {run: 'ln -s ../big ../empty bin/; ls bin', out: '\Abig\nempty\n\Z'}
  - {run: ln big hard, notes: copy}
  - {run: cp big nowhere/, exit: 1, err: Not a directory}
  - {run: cp -r logs big, exit: 1, err: cannot overwrite non-directory}
  - {run: 'chmod 600 empty; chmod 777 big; cp big empty; cp big new; cp -p big kept; stat -c %a empty new kept', out: '\A600\n755\n777\n\Z'}
  - {run: cp -rv logs bin/, out: "^'logs/today' -> 'bin/logs/today'$"}
  - {run: mv logs bin, exit: 1, err: Directory not empty}
  - {run: mv logs/. bin, exit: 1, err: busy}
  - {run: rm -rf ., exit: 1, err: refusing}
  - {run: rm -rv logs, out: ["^removed 'logs/today'$", "^removed directory 'logs'\\n\\Z"]}
  - {run: dirname a/b c/d, out: '\Aa\nc\n\Z'}

- id: busybox
  source: BusyBox 1.35
  world: docker
  steps:
  - docker run -d --name box busybox:1.36 sleep 9999
  - {run: docker exec box rm /nothing, exit: 1, err: "rm: can't remove '/nothing'"}
  - {run: docker exec box mkdir /etc, exit: 1, err: "mkdir: can't create directory '/etc': File exists"}
  - {run: "docker exec box sh -c 'echo a b | wc'", out: '\A {8}1 {9}2 {9}4$'}
  - {run: "docker exec box sh -c 'echo a > a; echo b > b; diff a b'", exit: 1, out: '^-a\n\+b$'}

- id: find-mtime-counts-whole-days
  source: GNU find, which discards the fraction of a day
  steps:
  - touch a
  - sleep 130
  - {run: find a -mtime 0, out: '\Aa$'}
  - {run: find a -mtime +0, lacks: a}
  - {run: find a -mmin +1, out: '\Aa$'}
