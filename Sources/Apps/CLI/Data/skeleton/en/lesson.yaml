# docs/reference/fields.md in the kubestep manual lists every field.
format: 1
id: "my-lesson"
version: 1
title: Scale a Deployment
summary: Change the number of replicas and watch the pods follow.
minutes: 5
kubernetes: "1.36"
# Every task also refuses a fix that dies with its pods, extra permissions, and damage to other objects.
guards: true

# The cluster that the learner starts with.
world:
  base: default
  nodes: 2
  commands:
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

  # A walk stops time at each event. To find events, run a command in the sandbox and type `changes`.
  - id: scale-down
    kind: walk
    world: fresh
    picture: deploy/web rs pods
    run: kubectl scale deployment web --replicas=1
    pauses:
      - id: scaled
        event: {change: scaled, kind: replicaset}
      - id: terminating
        event: {change: terminating, kind: pod, name: web-*}

  - id: summary
    kind: text
