# docs/authoring.md in the kubestep manual lists every field.
format: 1
id: "own"
version: 1
title: Scale a Deployment
summary: Change the number of replicas and watch the pods follow.
minutes: 5
hostedDNS: true

# The cluster that the learner starts with.
world:
  nodes: 2
  lines:
    - kubectl create deployment web --image=nginx:1.27 --replicas=2

# Each step has a "## ID: Title" section in en.md.
steps:
  - id: intro
    kind: text

  # kubestep runs the experiment to find the answer. If `needs` fails, it restores the cluster first.
  - id: delete-pods
    kind: predict
    needs:
      - {object: deployment/web, path: .spec.replicas, equals: 2}
      - {count: pods, selector: app=web, equals: 2}
    form: number
    experiment: kubectl delete pods -l app=web
    answer: {count: kubectl get pods -l app=web -o name}
    wrong: [0]

  # Any commands that make the checks pass solve the task. `done` lists the goals.
  - id: scale
    kind: task
    world: fresh
    checks:
      - goal: "`web` has three ready replicas."
        when:
          - {object: deployment/web, path: .status.readyReplicas, equals: 3}
    hints:
      - {id: command, free: true}
    solution: kubectl scale deployment web --replicas=3

  - id: summary
    kind: text
