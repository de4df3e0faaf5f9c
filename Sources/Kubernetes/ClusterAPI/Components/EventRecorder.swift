import Resources
import Simulation
import Store
import Tree

/// Records Kubernetes Events as client-go's recorder does, with deduplication and rate limiting.
///
/// Follows `k8s.io/client-go/tools/record/events_cache.go`. A repeated event increases the count of
/// the existing Event. More than ten events within ten minutes that differ only in their message
/// are combined into one. Each object gets a burst of 25 events, then one every five minutes.
public struct EventRecorder: Sendable {
  /// An Event object that was created, and how many times its event has occurred.
  private struct Seen: Sendable {
    let key: Fingerprint
    let name: String
    var count: Int32
  }

  /// Events about one object with one reason.
  private struct Stream: Sendable {
    let isWarning: Bool
    let reason: String
    var last: Instant
    var messages = ShortList<Fingerprint>()
    var seen = ShortList<Seen>()

    /// Counts an occurrence, and generates a name if it needs a new Event object.
    mutating func note(_ draft: EventDraft, _ now: Instant, _ sequence: inout UInt64) -> Outcome {
      let message = Fingerprint(draft.message)
      let isAggregate = aggregates(message, now)
      // Combined events share one key, whatever the latest message is.
      let key = isAggregate ? Fingerprint() : message
      if let index = seen.firstIndex(where: { $0.key == key }) {
        seen[index].count += 1
        return .again(name: seen[index].name, count: seen[index].count, isAggregate: isAggregate)
      }
      sequence += 1
      let name = EventRecorder.name(draft, now, sequence)
      if seen.count > 32 { seen.removeFirst() }
      seen.append(Seen(key: key, name: name, count: 1))
      return .first(name: name, isAggregate: isAggregate)
    }

    /// True when there have been so many different messages that they are aggregated into one event.
    private mutating func aggregates(_ message: Fingerprint, _ now: Instant) -> Bool {
      if now - last > .seconds(600) { messages = ShortList() }
      last = now
      if messages.firstIndex(where: { $0 == message }) == nil { messages.append(message) }
      guard messages.count > 10 else { return false }
      messages.removeFirst()
      return true
    }
  }

  /// The events about one object, and the token bucket that limits their rate.
  private struct Subject: Sendable {
    var tokens: Int64 = 25
    var last: Instant
    var streams: [Stream] = []

    mutating func note(_ draft: EventDraft, _ now: Instant, _ sequence: inout UInt64) -> Outcome {
      guard takeToken(now) else { return .dropped }
      let existing = streams.firstIndex {
        $0.reason == draft.reason && $0.isWarning == draft.isWarning
      }
      let index = existing ?? streams.count
      if existing == nil {
        // A container usually has three reasons: Pulled, Created and Started.
        if streams.count == 1 { streams.reserveCapacity(3) }
        streams.append(Stream(isWarning: draft.isWarning, reason: draft.reason, last: now))
      }
      return streams[index].note(draft, now, &sequence)
    }

    private mutating func takeToken(_ now: Instant) -> Bool {
      let interval: Int64 = 300_000  // Five minutes, in milliseconds.
      let earned = (now - last).count / interval
      if earned > 0 {
        tokens = min(25, tokens + earned)
        last = last + Milliseconds(earned * interval)
      }
      guard tokens > 0 else { return false }
      tokens -= 1
      return true
    }
  }

  /// The result of recording an event.
  private enum Outcome {
    case dropped
    case first(name: String, isAggregate: Bool)
    case again(name: String, count: Int32, isAggregate: Bool)
  }

  /// The capacity of `recent` (`maxLruCacheEntries`). When it is full, it replaces `older`, which
  /// approximates an LRU cache.
  private static let limit = 4096

  private let component: String
  private let host: String
  private var recent = PagedDictionary<Fingerprint, Subject>()
  private var older = PagedDictionary<Fingerprint, Subject>()
  private var sequence: UInt64 = 0

  public init(component: String, host: String = "") {
    self.component = component
    self.host = host
  }

  /// Sends the request that creates or updates the Event, unless the rate limit drops it. `source`
  /// overrides the recorder's component name.
  public mutating func record(
    _ draft: EventDraft, from source: String? = nil, _ effects: inout Effects
  ) {
    let now = effects.now
    let component = source ?? component
    let key = Fingerprint(component, draft.object, draft.fieldPath)
    if recent.count >= Self.limit, !recent.contains(key) {
      older = recent
      recent = PagedDictionary()
    }
    let existing = older.isEmpty ? nil : older[key]
    // Mutate in place, because taking the subject out would copy its streams.
    let outcome = recent[key, default: existing ?? Subject(last: now)].note(draft, now, &sequence)
    switch outcome {
    case .dropped: break
    case .first(let name, let isAggregate):
      effects.send(
        create(draft, name, message(draft, isAggregate), component, now), Ticket(0))
    case .again(let name, let count, let isAggregate):
      effects.send(patch(name, count, draft, message(draft, isAggregate), now), Ticket(0))
    }
  }

  private func message(_ draft: EventDraft, _ isAggregate: Bool) -> String {
    isAggregate ? "(combined from similar events): " + draft.message : draft.message
  }

  /// An Event's name: the object's name and the time in nanoseconds, plus `sequence` for
  /// uniqueness.
  private static func name(_ draft: EventDraft, _ now: Instant, _ sequence: UInt64) -> String {
    let stamp =
      UInt64(bitPattern: now.unixSeconds &* 1_000_000_000) &+ UInt64(now.microseconds % 1_000_000)
      &* 1000 &+ sequence
    return hexadecimal(stamp, after: draft.object.name)
  }

  private func patch(
    _ name: String, _ count: Int32, _ draft: EventDraft, _ message: String, _ now: Instant
  ) -> Request {
    var request = Request(
      .patch, Catalog.events, namespace: draft.object.eventNamespace, name: name)
    request.body = .tree([
      "count": .int(Int64(count)), "lastTimestamp": Time(now).tree,
      "message": .string(message),
    ])
    request.manager = component
    request.rationale = draft.rationale
    return request
  }

  private func create(
    _ draft: EventDraft, _ name: String, _ message: String, _ component: String, _ now: Instant
  ) -> Request {
    let metadata = Metadata(name: name, namespace: draft.object.eventNamespace)
    var request = Request(.create, Catalog.events, namespace: metadata.namespace)
    request.body = .record(
      Object(
        metadata,
        ClusterEvent(
          about: draft.object, fieldPath: draft.fieldPath, reason: draft.reason, message: message,
          type: draft.isWarning ? "Warning" : "Normal", at: Time(now), from: component, host: host))
    )
    request.manager = component
    request.rationale = draft.rationale
    return request
  }
}

extension Record {
  /// The namespace of this object's Events, which is `default` for a cluster-scoped object.
  public var eventNamespace: String { namespace.isEmpty ? "default" : namespace }
}

/// A 128-bit hash that replaces strings that are only compared for equality. Collisions do not
/// occur in practice.
private struct Fingerprint: Hashable, Sendable {
  private var low: UInt64 = 0xCBF2_9CE4_8422_2325
  private var high: UInt64 = 0x6C62_272E_07BB_0142

  init() {}

  init(_ text: String) { mix(text) }

  /// Identifies a reporting component together with the object and field that it reports on.
  init(_ component: String, _ object: any Record, _ fieldPath: String) {
    mix(component)
    let uid = object.uid
    if uid.isEmpty {
      mix(object.resource.kind)
      mix(object.namespace)
      mix(object.name)
    } else {
      mix(uid)
    }
    mix(fieldPath)
  }

  private mutating func mix(_ text: String) { text.forEachWord { mix($0) } }

  func _rawHashValue(seed: Int) -> Int { Int(truncatingIfNeeded: low ^ high) ^ seed }

  private mutating func mix(_ word: UInt64) {
    low = (low ^ word) &* 0x9E37_79B9_7F4A_7C15
    low ^= low >> 32
    high = (high &+ word) &* 0xD134_2543_DE82_EF95
    high ^= high >> 29
  }
}
