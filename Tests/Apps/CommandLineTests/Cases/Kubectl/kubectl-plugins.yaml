- id: lookup-and-list
  source: kubectl 1.34.3
  files:
    bin/kubectl-team: &echo
      executable: true
      text: |
        #!/bin/sh
        echo "$(basename "$0") [$*] $#"
    bin/kubectl-team-add: *echo
    bin/kubectl-on_call: *echo
    bin/kubectl-create-team: *echo
    bin/kubectl-version: *echo
    bin/kubectl-draft: echo draft
    relay: |
      #!/bin/bash
      echo "$COLOR/$HIDDEN in $PWD: $(cat)"
      kubectl get namespace default -o name
      exit 7
  steps:
  - {run: kubectl team, err: unknown command "team", exit: 1}
  - export PATH=$PATH:$HOME/bin
  - {run: kubectl team add 'a b' -n x, out: '^kubectl-team-add \[a b -n x\] 3$'}
  - {run: kubectl team --help add, out: '^kubectl-team \[--help add\] 2$'}
  - {run: kubectl on-call, out: ^kubectl-on_call}
  - {run: kubectl create team red, out: '^kubectl-create-team \[red\] 1$'}
  - {run: kubectl version, out: Client Version, lacks: kubectl-version}
  - {run: kubectl draft, err: unknown command "draft", exit: 1}
  - {run: kubectl -n x team, err: '^Error: flags cannot be placed before plugin name: -n$', exit: 1}
  - chmod +x relay; sudo cp relay /usr/local/bin/kubectl-team
  - run: export COLOR=red; HIDDEN=1; cd /tmp; echo text | kubectl team
    out: ['^red/ in /tmp: text$', ^namespace/default$]
    exit: 7
  - run: PATH=$PATH:/opt/none kubectl plugin list
    out: '\AThe following compatible plugins are available:\n\n/usr/local/bin/kubectl-team\n/home/learner/bin/kubectl-create-team$'
    err:
    - ^Unable to read directory "/opt/none"
    - kubectl-draft identified as a kubectl plugin, but it is not executable$
    - 'bin/kubectl-team is overshadowed by a similarly named plugin: /usr/local/bin/kubectl-team$'
    - 'kubectl-version overwrites existing command: "kubectl version"$'
    - '^error: 4 plugin warnings were found$'
    exit: 1
  - {run: PATH=/usr/local/bin:/usr/bin kubectl plugin list --name-only, out: ^kubectl-team$}
  - {run: "echo 'kubectl loop' > kubectl-loop; chmod +x kubectl-loop; PATH=$PATH:/tmp kubectl loop || echo stopped", err: .}
