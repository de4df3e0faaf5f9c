import Cluster
import Narration
import Resources
import Simulation
import Snapshots
import Tree
import Typography
import Why

// Builds the card of one API object: the box in a picture that shows its `outline` and its *facts*
// (detail lines). The `framing` holds the picture's subjects and the facts that it asks for. If the
// picture highlights a change, `change` is its kind, and `current` and `previous` are the object
// after and before it. `snapshot.hidesCauses` is set while the learner must find a fault unaided.
extension Illustrator {
  /// True if a card should show a fact: the framing names it, or the framing names no facts and
  /// `isSuggested` is true.
  func wants(_ fact: Framing.Fact, or isSuggested: Bool = false) -> Bool {
    framing.facts.isEmpty ? isSuggested : framing.facts.contains(fact)
  }

  func isSubject(_ record: any Record) -> Bool { record.uid == current?.uid }

  /// - Parameter isRolling: true during a rollout, which suggests images.
  func card(of record: any Record, isOnNode: Bool = false, isRolling: Bool = false) -> Card {
    var card: Card = outline(of: record)
    let tree: Value = record.tree
    let pod: Object<Pod>? = record as? Object<Pod>
    if let pod { describe(pod, on: &card, isOnNode: isOnNode) } else { describe(record, on: &card) }
    if record.isBeingDeleted { card.note("finalizers:", tree.words(".metadata.finalizers")) }
    if change == .rejected, isSubject(record) {
      card.note("", say("request refused", "请求被拒绝"), tone: .mismatch)
    }
    if wants(.images, or: isRolling || [.pulling, .waiting].contains(change)), card.parts.isEmpty {
      card.facts +=
        (tree.list(at: ".spec.containers") + tree.list(at: ".spec.template.spec.containers"))
        .map { Card.Fact(image: $0.text(at: ".image")) }
    }
    addDetails(of: record, to: &card)
    let isAboutLabels: Bool = ["NetworkPolicy", "Namespace"].contains(card.kind)
    if wants(.labels, or: isAboutLabels || [.labeled, .adopted, .released].contains(change)) {
      card.facts += labels(of: record)
    }
    for path in framing.fields
      + (Self.fields[card.kind] ?? []).filter({ !framing.fields.contains($0) })
    {
      // An annotation of a Secret can hold a copy of its data.
      let text: String = card.kind == "Secret" && path != ".type" ? "" : tree.text(at: path)
      let keys: [Substring] = path.split(separator: ".")
      let isVague: Bool = ["name", "cpu", "memory"].contains(keys.last)
      // Label `requests.storage` as `requests`, because storage is a volume's only resource.
      let named: [Substring] = keys.last == "storage" ? keys.dropLast() : keys
      card.note(named.suffix(isVague ? 2 : 1).joined(separator: ".") + ":", text)
    }
    return card
  }

  /// The fields that every card of a kind shows.
  private static let fields: [String: [String]] = [
    "Job": [".status.failed"], "CronJob": [".spec.schedule"], "PriorityClass": [".value"],
    "PodDisruptionBudget": [
      ".spec.minAvailable", ".spec.maxUnavailable", ".status.disruptionsAllowed",
    ],
    "StorageClass": [".volumeBindingMode"],
  ]

  /// Returns an object's selector if it has one, and otherwise its labels, each marked by whether
  /// it matches the picture's selector.
  private func labels(of record: any Record) -> [Card.Fact] {
    // `typedSelector` is the `-l` selector of the last command.
    let rules: [LabelRequirement] =
      (typedSelector ?? selecting(record)?.podSelector)?.requirements ?? []
    let hash: String = "pod-template-hash"
    let hidden: [String] = rules.contains { $0.key == hash } ? [] : [hash]
    // An object that was just relabeled shows its labels even if it has a selector.
    if let selector = record.podSelector, change != .labeled || !isSubject(record) {
      let text: String = selector.isEmpty ? say("all pods", "所有 Pod") : selector.text
      return selector.requirements.contains { hidden.contains($0.key) }
        ? [] : [Card.Fact(label: say("selector", "选择器"), text: text, isTag: true)]
    }
    let labels: StringMap = record.metadata.labels
    let tests: [LabelRequirement] = record is Object<Pod> ? rules : []
    let keys: [String] = Set(labels.keys + tests.map(\.key)).sorted { $0.precedes($1) }
    return keys.compactMap { key in
      let test = Selector(tests.filter { $0.key == key })
      let isNoise = (hidden + ["kubernetes.io/", "beta.", "batch.", "controller-"]).contains(
        where: key.hasPrefix)
      guard !test.isEmpty || !isNoise else { return nil }
      let tone: Card.Fact.Tone = test.matches(labels) ? .match : .mismatch
      return Card.Fact(
        text: labels[key].map { key + "=" + $0 } ?? say("no \(key)", "没有 \(key)"),
        tone: test.isEmpty ? nil : tone, isTag: true)
    }
  }

  /// Returns the object whose selector a record's labels are compared with. It prefers a framed
  /// subject that owns the record, then any framed subject, then the changed object or its owner.
  private func selecting(_ record: any Record) -> (any Record)? {
    let named = framing.subjects.filter { snapshot.kind($0.kind) != Catalog.pods }
      .flatMap(records(named:))
    let nearest = named.filter { $0.uid == record.metadata.controller?.uid }
    let changed: [(any Record)?] = [current, current.flatMap(owner), previous.flatMap(owner)]
    return (nearest + named + changed.compactMap { $0 }).first { $0.podSelector != nil }
  }

  /// True if the network plugin enforces policies for a ready pod that this one selects, or for any
  /// pod if it selects none.
  private func isEnforced(_ policy: Object<NetworkPolicy>) -> Bool {
    let selected: [Object<Pod>] = world.api.store.pods(of: policy).filter(\.isReady)
    return selected.isEmpty
      ? Investigation(snapshot).all(Pod.self).contains(where: world.enforcesPolicies)
      : selected.contains(where: world.enforcesPolicies)
  }

  /// Describes a NetworkPolicy rule. Both selectors of one peer must match (`+`), and any peer may
  /// match (`or`).
  private func text(of peers: [NetworkPolicyPeer], _ ports: [NetworkPolicyPort]) -> String {
    let names: [String] = peers.map { peer in
      let selectors = [("Pod", peer.podSelector), ("Namespace", peer.namespaceSelector)]
      let parts: [String] = selectors.compactMap { kind, selector in
        selector.map { kind + " " + ($0.requirements?.isEmpty == true ? "*" : $0.text) }
      }
      let except: String = peer.tree.words(".ipBlock.except")
      return parts.joined(separator: " + ") + peer.tree.text(at: ".ipBlock.cidr")
        + (except.isEmpty ? "" : say(" except ", " 除 ") + except)
    }
    let numbers: [String] = ports.map(\.tree).map { port in
      [port.text(at: ".port"), port.text(at: ".endPort")].filter { !$0.isEmpty }.joined(
        separator: "-")
        + "/" + port.text(at: ".protocol")
    }
    return (names.isEmpty ? say("anywhere", "任意位置") : names.joined(separator: say(" or ", " 或 ")))
      + (numbers.isEmpty ? "" : say(" on ", "，端口 ") + numbers.joined(separator: ", "))
  }

  /// Adds the kind-specific facts of any object other than a pod.
  private func describe(_ record: any Record, on card: inout Card) {
    let tree: Value = record.tree
    switch card.kind {
    case "Service":
      let endpoint: String = record.statusSummary
      card.note(endpoint.hasPrefix("NodePort") ? "" : "LoadBalancer", endpoint)
      for port in tree.list(at: ".spec.ports") where wants(.addresses) {
        card.note("port", port.text(at: ".port"))
        card.note("targetPort", port.text(at: ".targetPort"))
      }
    case "Ingress", "Gateway": card.parts = listenerCards(of: record)
    case "HTTPRoute": break
    case "ClusterRole" where wants(.plain) && tree.list(at: ".rules").count > 7:
      card.state = "\(tree.list(at: ".rules").count)" + say(" rules", " 条规则")
    case "Role", "ClusterRole":
      for rule in tree.list(at: ".rules") {
        let targets: [String] = [".resources", ".nonResourceURLs", ".resourceNames"].map(rule.words)
        let text: String = targets.filter { !$0.isEmpty }.joined(separator: " ")
        card.note(
          rule.words(".verbs") + ":", (targets[1].isEmpty ? "" : "URL ") + text.truncated(to: 48))
      }
    case "ConfigMap", "Secret":
      for (key, value) in tree["data"]?.object ?? Fields() {
        let text: String = card.kind == "Secret" ? "" : "=" + value.brief.oneLine.truncated(to: 24)
        card.facts.append(Card.Fact(text: key + text, isTag: true))
      }
    case "ResourceQuota":
      for (name, hard) in tree["spec"]?["hard"]?.object ?? Fields() {
        let used: String = tree["status"]?["used"]?[name]?.brief ?? "?"
        card.note(name, used + "/" + hard.brief)
      }
    case "HorizontalPodAutoscaler":
      let source =
        tree.text(at: ".spec.metrics[0].type") == "Resource" ? "resource" : "containerResource"
      let metric: Value = tree.value(at: ".spec.metrics[0].\(source)") ?? .null
      guard let target = metric.value(at: ".target.averageUtilization")?.int, target > 0,
        !wants(.plain)
      else {
        break
      }
      let now = tree.value(at: ".status.currentMetrics[0].\(source).current.averageUtilization")?
        .int
      let text = "\(now?.description ?? "?")%/\(target)%"
      let share = Int((now ?? 0).percent(of: target))
      card.facts.append(Card.Fact(label: metric.text(at: ".name"), text: text, meter: [share]))
    case "PersistentVolume":
      card.note("reclaim", tree.text(at: ".spec.persistentVolumeReclaimPolicy"))
      let terms: String = ".spec.nodeAffinity.required.nodeSelectorTerms"
      card.note(say("only on", "仅限"), tree.words(terms + "[0].matchExpressions[0].values"))
    case "NetworkPolicy":
      guard let policy = record as? Object<NetworkPolicy> else { break }
      let spec = policy.body.spec
      if !snapshot.hidesCauses, !isEnforced(policy) {
        card.note("", say("not enforced by the network plugin", "网络插件不执行此策略"), tone: .mismatch)
      }
      for rule in spec.ingress { card.note(say("from", "来自"), text(of: rule.from, rule.ports)) }
      for rule in spec.egress { card.note(say("to", "发往"), text(of: rule.to, rule.ports)) }
      if spec.policyTypes.contains("Ingress"), spec.ingress.isEmpty {
        card.note("", say("allows no ingress", "不允许任何入站流量"))
      }
      if spec.policyTypes.contains("Egress"), spec.egress.isEmpty {
        card.note("", say("allows no egress", "不允许任何出站流量"))
      }
    case _ where record is CustomObject:
      for (key, value) in (tree["spec"]?.object ?? Fields()).prefix(4)
      where value.array == nil && value.object == nil { card.note(key + ":", value.brief) }
    default: break
    }
    // A card has room for seven facts. A longer list shows six and the number of the rest.
    let more = Card.Fact(text: "+\(card.facts.count - 6)")
    if card.facts.count > 7 { card.facts = card.facts.prefix(6) + [more] }
  }
}

extension Card {
  /// Adds a fact, unless its text is empty.
  mutating func note(_ label: String, _ text: String, tone: Fact.Tone? = nil) {
    if !text.isEmpty { facts.append(Fact(label: label, text: text.oneLine, tone: tone)) }
  }
}

extension Card.Fact {
  /// Creates a tag for an image, without its registry and path.
  init(image: String) {
    self.init(text: String(image.split(separator: "/").last ?? "").truncated(to: 40), isTag: true)
  }
}

extension Value {
  func words(_ path: String) -> String { list(at: path).map(\.brief).joined(separator: ", ") }
}
