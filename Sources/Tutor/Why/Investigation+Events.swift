import Cluster
import Messages
import Narration
import Resources

// Falls back on Kubernetes Events, as `kubectl describe` shows them, when no component explains a
// problem.
extension Investigation {
  /// An object's events, the latest first.
  func events(of record: any Record) -> [ClusterEvent] {
    let uid: String = record.uid
    let namespace: String = record.namespace
    let events: [ClusterEvent] = world.api.store.tables[Catalog.events].records.compactMap {
      guard namespace.isEmpty || $0.namespace == namespace else { return nil }
      return ($0 as? Object<ClusterEvent>).flatMap {
        $0.body.involvedObject.uid == uid ? $0.body : nil
      }
    }
    return events.reversed().sorted {
      $0.lastTimestamp?.unixSeconds ?? 0 > $1.lastTimestamp?.unixSeconds ?? 0
    }
  }

  /// Extends an unexplained symptom with the latest warning of the object where the chain ends.
  func withWarnings(of record: any Record, _ answers: [Answer]) -> [Answer] {
    guard var answer = answers.first, answer.root.isSymptom,
      let warning = warning(of: self.record(of: answer.root.subject) ?? record)
    else { return answers }
    answer.chain.append(warning)
    return [answer] + answers.dropFirst()
  }

  func warning(of record: any Record) -> Reason? {
    guard let event = events(of: record).first(where: { $0.type == "Warning" }) else { return nil }
    let message = String(event.message.oneLine.prefix(200))
    return Reason(
      .init(record), .symptom,
      Text(
        "The latest warning about \(record.title) is \(event.reason): \(message)",
        "\(record.title) 最近的警告是 \(event.reason)：\(message)"),
      evidence: [.describe(record, shows: event.reason)])
  }
}
