import Cluster
import Messages
import Snapshots
import Typography

/// `basics`: defines node, pod, ReplicaSet and Service, and draws them in a separate small cluster.
struct BasicsVerb: ConsoleVerb {
  let names = ["basics"]
  let onlyLooks = true
  let summary = Text(
    "introduce pods, nodes, ReplicaSets and Services", "一分钟了解 Pod、节点、ReplicaSet 和 Service")
  let usage = Text(
    "basics\nExplains pods, nodes, ReplicaSets and Services on a separate cluster. Your cluster is not affected.",
    "basics\n用另一个小集群解释这四个词；你的集群保持不变。")

  private static let words: [(word: String, meaning: Text)] = [
    ("node", Text("A machine.", "一台机器，中文叫节点。")),
    (
      "pod",
      Text(
        "One or more containers that run together on one node and share an IP address.",
        "一个容器，或几个必须在一起的容器。它运行在一个节点上，有自己的地址。")
    ),
    (
      "ReplicaSet",
      Text(
        "Keeps a set number of identical pods running, and replaces any that disappear.",
        "维持指定数量的相同 Pod。少了一个，就再创建一个。")
    ),
    (
      "Service",
      Text(
        "A stable address for pods that come and go. It selects them by label, such as app=web.",
        "为来来去去的 Pod 提供一个固定的地址，按标签（例如 app=web）找到它们。")
    ),
  ]

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let language = console.language
    var text = paragraph(
      Text(
        "A container is a program packaged with its files. Kubernetes runs containers on many machines and keeps them running. Start with these four terms:",
        "容器是一个程序连同它所需的文件。Kubernetes 在许多机器上运行容器，并让它们一直运行下去。先认识四个词："), console)
    let rows = Self.words.map { ($0.word, $0.meaning[language]) }
    text +=
      Definitions.lines(rows, width: console.settings.columns).map { $0 + "\n" }.joined() + "\n"
    text += paragraph(
      Text(
        "Here they are in a separate, small cluster. You usually create a Deployment, and it creates the ReplicaSet.",
        "下面是另一个小集群里的实际情形。人们创建的是 Deployment，ReplicaSet 由它创建。"), console)
    text += example(console) + "\n"
    text += paragraph(
      Text(
        "Type map to draw your own cluster this way. In a lesson, glossary explains more terms.",
        "map 为你的集群画出这样的图；在课程里，glossary 解释更多术语。"), console)
    return Outcome(out: text)
  }

  private func paragraph(_ text: Text, _ console: Console) -> String {
    text[console.language].wrapped(width: min(console.settings.columns, 96)).map { $0 + "\n" }
      .joined()
  }

  private func example(_ console: Console) -> String {
    var other = Console(.numbered(2), language: console.language)
    other.settings.columns = console.settings.columns
    other.settings.isAccessible = console.settings.isAccessible
    var text = ""
    for line in [
      "kubectl create deployment web --image=nginx --replicas=2",
      "kubectl expose deployment web --port=80", "map",
    ] {
      text = other.run(line) { _ in (nil, "") }.out
    }
    return text
  }
}
