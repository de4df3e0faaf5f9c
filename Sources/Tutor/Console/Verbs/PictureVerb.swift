import Messages
import Narration
import Pictures
import Snapshots

/// `picture [SUBJECT…] [FACT…]`: draws a card for each subject, with the requested details.
struct PictureVerb: ConsoleVerb {
  let names: [String] = ["picture"]
  let onlyLooks: Bool = true
  let summary = Text("draw some things with their details", "画出指定对象及其细节")
  let usage = Text(
    "picture [SUBJECT…] [FACT…]\nDraws subjects such as deploy/web, pod/web-*, nodes, container/db, image/shop:1, etcd, release/blog, selector, rules/web, balancer, request, traffic or cause. Facts are containers, mounts, labels, images, addresses, requests, scores, tolerations, metrics, memory, layers, a field such as .spec.replicas, or a container's /PATH or $VARIABLE. Without arguments, draws the lesson's picture or what changed last.",
    "picture [对象…] [细节…]\n画出指定的对象，例如 deploy/web、pod/web-*、nodes、container/db、image/shop:1、etcd、release/blog、selector、rules/web、balancer、request、traffic 或 cause。细节可以是 containers、mounts、labels、images、addresses、requests、scores、tolerations、metrics、memory、layers、.spec.replicas 这样的字段，或容器中的 /路径 和 $变量。不带参数时，画出课程当前的图示或最近变化的对象。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let framing = Framing(words: arguments)
    let illustrator = Illustrator(
      console.snapshot,
      arguments.isEmpty ? console.focus.at(console.snapshot.steppedChange) : Focus(framing))
    if let word = framing.subjects.first(where: { !illustrator.finds($0) })?.word {
      let problem = Text("Nothing to draw for \(word).\n", "没有与 \(word) 对应的内容可画。\n")
      return .refused(problem[console.language] + usage[console.language])
    }
    let text: TintedText = CardText(illustrator.cards, for: console.snapshot).text(rows: .max)
    guard text.isEmpty else { return Outcome(picture: text) }
    return Outcome(out: Text("There is nothing to draw yet.\n", "还没有可以画的对象。\n")[console.language])
  }
}
