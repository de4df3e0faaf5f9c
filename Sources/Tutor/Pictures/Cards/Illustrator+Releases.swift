import Helm
import Narration
import Resources
import Tree

extension Illustrator {
  /// Returns Helm releases with their revisions, latest first. Each revision lists its values,
  /// changed ones first.
  func releaseCards(in namespace: String?, where matches: (String) -> Bool) -> [Card] {
    let secrets = world.api.store.tables[Catalog.secrets]
      .sorted(namespace: namespace) { $0.releaseName.map(matches) ?? false }
    var cards: [Card] = []
    var earlier: Set<String> = []
    for secret in secrets.sorted(by: { $0.order < $1.order }) {
      guard let record = Helm.record(in: secret.tree) else { continue }
      let release = Card("release", record.text(at: ".name"), id: "Release " + secret.order.0)
      if cards.last?.id != release.id {
        cards = cards + [release]
        earlier = []
      }
      let name = say("revision ", "修订版本 ")
      let state = record.text(at: ".info.status")
      var card = Card("", name + record.text(at: ".version"), id: sceneID(of: secret), state: state)
      card.iconOverride = "Revision"
      card.health = state.hasPrefix("pend") ? .pending : ["deployed": .ok, "failed": .down][state]
      card.note(record.text(at: ".chart.metadata.name"), record.text(at: ".chart.metadata.version"))
      card.note("", record.text(at: ".info.description").truncated(to: 60))
      let values: [String] = Self.settings(record["config"] ?? [:], at: "")
      card.tag(values.filter { !earlier.contains($0) } + values.filter(earlier.contains))
      cards[cards.count - 1].parts.insert(card, at: 0)
      earlier = Set(values)
    }
    return cards
  }

  /// Values as `--set` takes them. Lists and likely credentials are masked.
  private static func settings(_ value: Value, at path: String) -> [String] {
    let text: String = path.namesSecret || value.array != nil ? "…" : value.brief.truncated(to: 30)
    return value.object?.flatMap { settings($0.value, at: path + "." + $0.key) }
      ?? [path.dropFirst() + "=" + text]
  }
}

extension Record {
  /// The Helm release that a Secret records; nil for any other object.
  var releaseName: String? { Helm.releases(amongSecrets: [name]).first }
  /// Sorts a release's Secrets by revision. Comparing lengths puts `.v10` after `.v9`, and the
  /// stable sort keeps names of equal length in order.
  fileprivate var order: (String, Int) { (namespace + "/" + (releaseName ?? ""), name.count) }
}
