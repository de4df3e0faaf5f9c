- id: tildes-and-splitting
  source: https://www.gnu.org/software/bash/manual/html_node/Tilde-Expansion.html, and bash 5.2
  world: single
  steps:
  - {run: 'export A=~/one:~/two:x~:~; printenv A', out: '\A/home/learner/one:/home/learner/two:x~:/home/learner$'}
  - {run: 'B=$A:~/three; echo ${B##*:}', out: '\A/home/learner/three$'}
  - {run: 'export C="~/a":\~/b D=~"/c"; echo $C $D', out: '\A~/a:~/b ~/c$'}
  - {run: 'env E=~/e printenv E; echo --flag=~/f', out: '\A/home/learner/e\n--flag=~/f$'}
  - {run: 'export F=$(echo "two  words *"); echo "$F"', out: '\Atwo  words \*$'}
  - {run: 'f() { local G=$F H=~; declare I=~/i; echo "$G|$H|$I"; }; f', out: '\Atwo  words \*\|/home/learner\|/home/learner/i$'}
  - {run: 'readonly J=~/j; echo $J', out: '\A/home/learner/j$'}
  - {run: J=2, exit: 1, err: 'J: readonly variable'}
  - {run: unset J, exit: 1, err: readonly variable}
  - {run: 'cp ~/.kube/config ~/copy.conf; export KUBECONFIG=~/copy.conf; kubectl get namespace default -o name', out: namespace/default}

- id: history
  source: https://www.gnu.org/software/bash/manual/html_node/Bash-History-Builtins.html
  world: single
  steps:
  - echo red
  - echo green
  - {run: history 2, out: '\A    2  echo green\n    3  history 2\n\Z'}
  - {run: 'history | grep re[d]', out: '\A    1  echo red\n\Z'}
  - {run: history|head -1, out: '\A    1  echo red\n\Z'}
  - {run: 'true; history 1', out: '\A    6  true; history 1\n\Z'}
  - {run: history 1 && echo next, out: '\A    7  history 1 && echo next\nnext\n\Z'}
  - history -c
  - {run: history, out: '\A    1  history\n\Z'}

- id: history-expansion-gets-a-note
  source: bash(1), History Expansion
  steps:
    - {run: '!!', exit: 127, notes: previous command}
