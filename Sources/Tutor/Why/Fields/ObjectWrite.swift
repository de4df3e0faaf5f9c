import Cluster
import Resources
import Snapshots
import Store
import Timeline
import Tree

/// One version of an object, with the request that wrote it.
struct ObjectWrite {
  let new: any Record
  /// Nil for the creation.
  let old: (any Record)?
  let revision: Int64
  /// Nil if no request made the change, or the journal has dropped it.
  let request: Request?
  /// The event's number in the journal, or -1 if it is unknown.
  let event: Int
  /// True if the write precedes the timeline's start, as a task's setup does. The command of such a
  /// write is never shown.
  let isHidden: Bool

  var source: RequestSource? { request?.source }
  var layers: [ManifestLayer] { source?.layers ?? [] }
  /// The object as the command's files define it.
  var manifest: Value? { layers.last?.tree }
  var isByComponent: Bool { request?.client.isClusterComponent == true }

  var body: Value? {
    switch request?.body {
    case .tree(let tree)?: tree
    case .record(let record)?: record.tree
    default: nil
    }
  }

  /// Returns the command line that made the write. A long one is shortened to its first words and
  /// the argument that contains `value`.
  func command(showing value: Value?) -> String? {
    guard let words = source?.words, !isHidden else { return nil }
    let quoted: [String] = words.map(shellQuoted)
    let whole: String = quoted.joined(separator: " ")
    if whole.count <= 72 { return whole }
    let start: ArraySlice<String> = quoted.prefix(4)
    let argument: String? = value.flatMap { value in
      quoted.dropFirst(4).first { $0.count <= 48 && $0.contains(value.plainText) }
    }
    return start.joined(separator: " ").prefix(72) + " …" + (argument.map { " " + $0 } ?? "")
  }
}

extension Investigation {
  /// The most versions of one object that are searched.
  private static let maxVersions: Int = 5_000

  /// Returns the writes that led to this version of an object, newest first.
  func writes(of record: any Record, includingStatus: Bool = false) -> [ObjectWrite] {
    var writes: [ObjectWrite] = []
    var version: (any Record)? = record
    for _ in 0..<Self.maxVersions {
      guard let revision = version.flatMap({ Int64($0.metadata.resourceVersion) }),
        let change = world.api.store.change(revision), let new = change.new, new.uid == record.uid
      else { break }
      version = change.old
      let event: Int = change.cause.flatMap { world.journal.number(of: $0) } ?? -1
      var request: Request?
      if case .request(let sent, _)? = world.journal[event]?.signal.body, sent.kind == change.kind {
        request = sent
      }
      guard includingStatus || request?.subresource != "status" else { continue }
      writes.append(
        ObjectWrite(
          new: new, old: change.old, revision: revision, request: request, event: event,
          isHidden: event < snapshot.timeline.start))
    }
    return writes
  }
}
