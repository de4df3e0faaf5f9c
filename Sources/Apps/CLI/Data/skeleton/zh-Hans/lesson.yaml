# 全部字段见 kubestep 手册的 docs/reference/fields.md。
format: 1
id: "my-lesson"
version: 1
title: 为 Deployment 扩容
summary: 修改副本数，观察 Pod 如何随之变化。
minutes: 5
kubernetes: "1.36"
# 每个任务还会拒绝这些做法：Pod 重建后就失效的修复、多余的权限、对其他对象的破坏。
guards: true

# 课程开始时的集群。
world:
  base: default
  nodes: 2
  commands:
    - kubectl create deployment web --image=nginx:1.27 --replicas=2

# 每个步骤对应 zh-Hans.md 中的一节“## ID: 标题”。
steps:
  - id: intro
    kind: text

  # kubestep 运行 experiment 得出答案。needs 不成立时，会先恢复集群。
  - id: delete-pods
    kind: predict
    needs:
      - {object: deployment/web, path: .spec.replicas, equals: 2}
      - {count: pods, selector: app=web, equals: 2}
    form: number
    experiment: kubectl delete pods -l app=web
    answer: {count: kubectl get pods -l app=web -o name}
    wrong: [0]

  # 无论使用什么命令，只要 checks 全部成立，任务就算完成。done 会列出各个 goal。
  - id: scale
    kind: task
    world: fresh
    checks:
      - goal: "`web` 有三个就绪的副本。"
        when:
          - {object: deployment/web, path: .status.readyReplicas, equals: 3}
    hints:
      - {id: command, free: true}
    solution: kubectl scale deployment web --replicas=3

  # walk 会让时间停在每个 event 处。要查找 event，可在沙箱中运行命令，再输入 changes。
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
