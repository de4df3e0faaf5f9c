import Cluster
import Console
import Judging
import LessonContent
import Messages
import Why

extension Page {
  /// The most links of the causal chain that a postmortem lists.
  private static let mostLinks: Int = 5

  /// What an engineer on call is told: the symptom, and nothing else.
  mutating func announce(_ incident: Incident) {
    let url: String = incident.customer.url.text
    say(.wrong, Text("ALERT: every request for \(url) fails.", "告警：对 \(url) 的请求全部失败。")[language])
    commandLine(incident.customer.line(in: incident.broken))
    output(incident.symptom.summary)
  }

  mutating func show(hint: Text) { say(.text, Message(marked: hint)) }

  mutating func showPostmortem(of incident: Incident) {
    let fault: IncidentFault = incident.fault
    blank()
    say(.emphasis, Text("Postmortem (\(fault.id))", "故障复盘（\(fault.id)）")[language])
    let cause = Text("Cause: " + fault.cause.english, "原因：" + fault.cause.chinese)
    say(.text, Message(marked: cause))
    if fault.replacesPods {
      say(
        .text,
        Message(
          "The old pods would have kept serving, but they were deleted too.",
          "旧 Pod 本可以继续提供服务，但也被删除了。"))
    }
    if let answer = incident.explanation {
      say(.text, Text("How it spread:", "影响如何扩散：")[language])
      for (number, link) in zip(1..., answer.spread(language, atMost: Self.mostLinks)) {
        paragraph([.text(link)], first: "  \(number). ", rest: "     ")
      }
      if !answer.evidence.isEmpty {
        say(.text, Text("Commands that show it:", "能发现问题的命令：")[language])
      }
      for evidence in answer.evidence { commandLine(evidence.command) }
    }
    say(.text, Text("The full repair:", "完整的修复命令：")[language])
    for line in fault.repair { commandLine(line) }
    let study: String = "open " + fault.step
    say(
      .note,
      Message("To study it, type \(unbroken: study).", "要学习相关内容，请输入 \(unbroken: study)。"))
  }

  mutating func explain(_ obstacle: Incident.Obstacle) {
    say(.error, obstacle.message[language].plain)
    guard case .severalApplications(let urls) = obstacle else { return }
    for url in urls { commandLine("incident " + url.text) }
  }
}

extension Incident.Obstacle {
  fileprivate var message: Message {
    switch self {
    case .tooManyPods(let limit):
      Message(
        "An incident needs a cluster with at most \(limit) pods.", "故障演练要求集群中的 Pod 不超过 \(limit) 个。")
    case .noApplication:
      Message(
        "An incident needs an application to break, but no Service answers HTTP requests. Deploy one and expose it, as in \(unbroken: "kubectl create deployment web --image=nginx") and \(unbroken: "kubectl expose deployment web --port=80").",
        "故障演练需要一个正在运行的应用，但目前没有 Service 能响应 HTTP 请求。请先部署并暴露一个应用，例如 \(unbroken: "kubectl create deployment web --image=nginx") 和 \(unbroken: "kubectl expose deployment web --port=80")。"
      )
    case .severalApplications:
      Message("Several applications answer. Choose one:", "有多个应用能正常响应，请选择一个：")
    case .unanswered(let url):
      Message(
        "An incident needs a URL that works, but requests for \(url.text) fail now or within a minute. Send one with `curl`, and then type `why`.",
        "故障演练需要一个能正常访问的 URL，但对 \(url.text) 的请求现在或一分钟内会失败。请用 `curl` 发一个请求，再输入 `why` 查看原因。")
    case .noFault(let url):
      Message(
        "No fault both breaks \(url.text) and can be repaired. An incident needs an application that runs in pods, behind a Service.",
        "没有哪种故障既能让 \(url.text) 不可用，又能被修复。故障演练要求应用运行在 Pod 中，并通过 Service 访问。")
    }
  }
}

extension Message {
  /// A text of the course, with its commands in backticks.
  fileprivate init(marked text: Text) {
    self.init(Words(stringLiteral: text.english), Words(stringLiteral: text.chinese))
  }
}
