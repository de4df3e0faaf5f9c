import CourseFormat
import Foundation

/// Questions and tasks small enough to read in a test: one of each kind.
enum SmallPractice {
  static let index = """
    format: 1
    topics:
      - {id: pods, name: {en: Pods, zh-Hans: Pod}}
    questions: [small/questions.yaml]
    tasks: [small/tasks.yaml]
    """

  static let questions = """
    format: 1
    lesson: workloads
    worlds:
      trio: {nodes: 1, age: 5, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]}
    questions:
      - id: scaled
        world: trio
        vars: {app: [shop, cart], copies: [2, 3], more: <copies> + 2}
        form: number
        ask: {en: "<app> has <copies> pods. How many after scaling to <more>?", zh-Hans: "<app> 有 <copies> 个 Pod，扩到 <more> 之后有几个？"}
        run: kubectl scale deployment <app> --replicas=<more>
        answer: {count: kubectl get pods -o name}
        wrong:
          - answer: <copies>
            because: {en: That was before., zh-Hans: 那是之前的数目。}
        hints: [{en: Add two., zh-Hans: 加二。}]
        explain: {en: "Now {{count kubectl get pods -o name}} run.", zh-Hans: "现在有 {{count kubectl get pods -o name}} 个。"}
      - id: which-command
        world: trio
        vars: {app: [shop, cart], copies: [2, 3]}
        form: choice
        ask: {en: "Which command leaves <app> without pods?", zh-Hans: 哪条命令会让 <app> 没有 Pod？}
        reach: [{count: pods, equals: 0}]
        choices:
          - {run: kubectl scale deployment <app> --replicas=0, right: true}
          - {run: kubectl delete pods --all}
          - {run: kubectl cordon node-1}
        explain: {en: The others change nothing that lasts., zh-Hans: 其余命令的效果不会持久。}
      - id: order-of-birth
        world: {nodes: 1, age: 5}
        form: order
        ask: {en: "What is created first?", zh-Hans: 先创建什么？}
        run: kubectl create deployment shop --image=nginx:1.27
        items:
          - {text: Deployment, event: {does: creates, kind: deployment}}
          - {text: ReplicaSet, event: {does: creates, kind: rs}}
          - {text: Pod, event: {does: creates, kind: pod}}
        explain: {en: Each makes the next., zh-Hans: 前一个产生后一个。}
      - id: pairs
        source: https://kubernetes.io/docs/concepts/architecture/
        form: match
        ask: {en: "Who does what?", zh-Hans: 各负责什么？}
        pairs:
          - {left: kube-scheduler, right: {en: chooses, zh-Hans: 选择}}
          - {left: etcd, right: {en: remembers, zh-Hans: 保存}}
          - {left: kubelet, right: {en: carries out, zh-Hans: 执行}}
        explain: {en: In one word each., zh-Hans: 各用一个词概括。}
      - id: make-a-pod
        world: {nodes: 1, age: 5}
        ask: {en: Create a pod named web., zh-Hans: 创建名为 web 的 Pod。}
        marks:
          - {words: {en: It is there, zh-Hans: Pod 已创建}, when: [{object: pod/web}]}
          - {words: {en: It runs, zh-Hans: 正在运行}, when: [{object: pod/web, path: .status.phase, equals: Running}]}
        solution: kubectl run web --image=nginx:1.27
        attempts: [{lines: "kubectl run web --image=nginx:nope", earns: 50}]
        explain: {en: That was all., zh-Hans: 就这么简单。}

    """

  static let tasks = """
    format: 1
    topic: pods
    lesson: workloads
    tasks:
      - id: labelled
        weight: 4
        vars: {pod: [ann, bob]}
        world: {nodes: 1, age: 5}
        title: {en: Create a pod, zh-Hans: 创建 Pod}
        ask: {en: "Create a pod `<pod>` with `app=<pod>`.", zh-Hans: "创建带有 `app=<pod>` 的 Pod `<pod>`。"}
        marks:
          - {points: 3, words: {en: It runs, zh-Hans: 正在运行}, when: [{object: pod/<pod>, path: .status.phase, equals: Running}]}
          - {words: {en: It has the label, zh-Hans: 带有标签}, when: [{count: pods, selector: app=<pod>, equals: 1}]}
        solution: kubectl run <pod> --image=nginx:1.27 --labels=app=<pod>
        others: [["kubectl run <pod> --image=nginx:1.27", kubectl label pod <pod> app=<pod>]]
        attempts: [{lines: "kubectl run <pod> --image=nginx:1.27", earns: 75}, {lines: kubectl get pods, earns: 0}]
      - id: second
        weight: 2
        world: {nodes: 1, age: 5}
        title: {en: Create a namespace, zh-Hans: 创建命名空间}
        ask: {en: "Create a namespace `test`.", zh-Hans: "创建命名空间 `test`。"}
        marks:
          - {words: {en: It is there, zh-Hans: 已创建}, when: [{object: ns/test}]}
        solution: kubectl create namespace test
        others: [kubectl create ns test]
        attempts: [{lines: kubectl get namespaces, earns: 0}, {lines: kubectl create ns other, earns: 0}]

    """

  static func files(_ changes: [String: String] = [:]) -> LessonFiles {
    let all = [
      "practice.yaml": index, "small/questions.yaml": questions, "small/tasks.yaml": tasks,
    ].merging(changes) { $1 }
    return LessonFiles { path in
      // The course and its claims are the repository's own.
      if ["course.yaml", "claims.yaml"].contains(path) {
        return try? SmallLesson.course.text(path)
      }
      return all[path]
    }
  }
}
