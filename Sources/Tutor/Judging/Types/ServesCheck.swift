import Cluster
import Console
import CourseFormat
import Messages
import Tree
import Why

/// `serves`: every request for a URL succeeds, whichever objects serve it.
struct ServesCheck: CheckType {
  static let keys: [String] = ["serves"]

  private let url: WebAddress
  /// Nil for the outermost client that can reach the URL.
  private var customer: Customer?
  private var texts: [String] = []
  /// Empty for any status below 400.
  private var statuses: Set<Int> = []
  private var words: Set<Substring> = []
  private var disruption: Disruption?

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    try entry.only(key, "contains", "despite")
    url = try entry.required(key).webAddress()
    texts = try entry["contains"].mapping { text throws(LessonProblem) in [try text.word()] } ?? []
    disruption = try entry["despite"]?.choice(Disruption.self)
  }

  /// Requires what all of the replies have in common, except what names the pod that replied.
  fileprivate init(_ customer: Customer, like replies: [Reply], _ path: RequestPath) {
    url = customer.url
    self.customer = customer
    statuses = Set(replies.compactMap(\.status))
    let identities: [String] =
      path.pods.flatMap { [$0.name, $0.uid, $0.status.podIP] }
      + path.nodes
    let bodies: [Set<Substring>] = replies.map(\.words)
    words = bodies.reduce(bodies.first ?? []) { $0.intersection($1) }.filter { word in
      !identities.contains { !$0.isEmpty && word.contains($0) }
    }
  }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    guard let customer = client(in: judged.console),
      customer.reply(in: judged.console).map(isExpected) == true
    else { return false }
    let replies: [Reply] = customer.sample(in: judged.console)
    guard replies.allSatisfy(isExpected) else { return false }
    return disruption?.failure(
      of: customer, RequestPath(of: replies, in: judged.console), in: judged)
      == nil
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    guard let customer = client(in: judged.console) else { return [] }
    let line: String = customer.line(in: judged.console)
    let replies: [Reply] = customer.sample(in: judged.console)
    if let wrong = replies.first(where: { !isExpected($0) }) {
      let missing: String? = wrong.isServed ? texts.first : nil
      return [difference(line, wrong, missing.map { Text("expected: " + $0, "期望：" + $0) })]
    }
    let path = RequestPath(of: replies, in: judged.console)
    guard let failure = disruption?.failure(of: customer, path, in: judged) else { return [] }
    return [difference(line, failure.reply, failure.moment)]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    switch disruption {
    case nil: Text("\(url.text) answers every request.", "\(url.text) 能正常响应每个请求。")
    case .rollout: Text("No request fails during a rollout.", "滚动更新期间没有请求失败。")
    case .nodeLoss:
      Text("A minute after any node is lost, no request fails.", "任一节点宕机一分钟后，没有请求失败。")
    }
  }

  func cause(in judged: JudgedState, line: String?) -> CheckCause? {
    guard let customer = client(in: judged.console) else { return nil }
    let replies: [Reply] = customer.sample(in: judged.console)
    guard replies.allSatisfy(\.isServed) else {
      return judged.cause(ofLine: customer.line(in: judged.console), mayBlameIt: true)
    }
    let path = RequestPath(of: replies, in: judged.console)
    guard let failure = disruption?.failure(of: customer, path, in: judged),
      let answer = failure.console.snapshot.answer(about: failure.reply.request), answer.isCause
    else { return nil }
    return CheckCause(text: answer.report(judged.console.language), answer: answer)
  }

  func requestLines(in judged: JudgedState) -> [String] {
    guard disruption == nil, let customer = client(in: judged.console) else { return [] }
    return [customer.line(in: judged.console)]
  }

  private func client(in console: Console) -> Customer? {
    customer ?? console.servedCustomer(of: url) ?? console.customers(of: url).first
  }

  private func isExpected(_ reply: Reply) -> Bool {
    reply.isServed && (statuses.isEmpty || statuses.contains(reply.status ?? 0))
      && texts.allSatisfy { reply.body.contains($0) } && words.isSubset(of: reply.words)
  }

  private func difference(_ line: String, _ reply: Reply, _ remark: Text?) -> Difference {
    let lines: [String] = reply.body.split(separator: "\n").prefix(3).map { String($0.prefix(200)) }
    let result: [String] = reply.isServed ? lines : [reply.summary]
    var difference = Difference(
      .command(line), expected: remark ?? Text("the usual response", "正常的响应"),
      found: Text(verbatim: result.joined(separator: " ")))
    difference.observed = .command(line, result: result, remark: remark)
    return difference
  }
}

extension Check {
  /// A check that a customer gets the same responses again.
  package init(_ customer: Customer, like replies: [Reply], _ path: RequestPath) {
    self.init(
      ServesCheck(customer, like: replies, path), source: ["serves": .string(customer.url.text)])
  }
}

extension Reply {
  fileprivate var words: Set<Substring> { Set(body.split(whereSeparator: \.isWhitespace)) }
}

extension Entry {
  package func webAddress() throws(LessonProblem) -> WebAddress {
    guard let url = WebAddress(try string()) else {
      throw problem("expected an HTTP URL, such as http://shop.example/cart")
    }
    return url
  }
}
