import Resources
import Simulation
import Store
import Testing

/// Expected values follow the etcd documentation: "Data model" and "etcd API guarantees".
@Suite struct StoreTests {
  private static let kind = Catalog.configMaps

  private func object(_ name: String, in namespace: String = "default") -> Object<ConfigMap> {
    Object(Metadata(name: name, namespace: namespace), ConfigMap())
  }

  private func store(_ names: [String]) -> Store {
    var store = Store(kinds: Catalog.builtIn.count)
    for name in names { store.put(object(name), kind: Self.kind, at: .zero, cause: nil) }
    return store
  }

  /// The revisions that a watch receives, or nil if its start is compacted.
  private func watched(_ store: Store, since revision: Int64) -> [Int64]? {
    (try? store.changes(since: revision)).map { $0.map(\.revision) }
  }

  @Test func onlyWritesIncrementTheRevision() {
    var store = store([])
    let web = object("web")
    let results = [
      store.create(web, kind: Self.kind, at: .zero, cause: nil),
      store.create(web, kind: Self.kind, at: .zero, cause: nil),
      store.put(web, kind: Self.kind, at: .zero, cause: nil),
      store.delete(Self.kind, web.key, at: .zero, cause: nil),
      store.delete(Self.kind, web.key, at: .zero, cause: nil),
      store.create(web, kind: Catalog.secrets, at: .zero, cause: nil),
    ]
    let versions = results.map { $0?.metadata.resourceVersion ?? "refused" }
    #expect(versions == ["2", "refused", "3", "4", "refused", "5"])
    let revisions = [Self.kind, Catalog.secrets].map(store.latestRevision)
    #expect(revisions == [4, 5])
  }

  @Test func aListIsInByteOrder() {
    var store = store(["web-2", "web-10", "web", "api"])
    store.put(object("zone", in: "billing"), kind: Self.kind, at: .zero, cause: nil)
    let names = [nil, "billing", "none"].map { namespace in
      store.list(Self.kind, namespace: namespace, fields: nil) { _ in true }.map(\.name)
    }
    #expect(names == [["zone", "api", "web", "web-10", "web-2"], ["zone"], []])
  }

  @Test func compactionDropsHistoryAndKeepsObjects() {
    var store = store(["a", "b", "c", "d"])
    // etcd refuses to compact to an earlier revision or a future one.
    for revision: Int64 in [3, 2, 9] { store.compact(to: revision) }
    let watches = [1, 3, 4, 5].map { watched(store, since: $0) }
    #expect(watches == [nil, [4, 5], [5], []])
    let changes = [2, 4, 6].map { store.change($0)?.key.name }
    #expect(changes == [nil, "c", nil])
    #expect(store.tables[Self.kind].count == 4)
  }

  @Test(arguments: 1...10) func aWatchReplaysToTheSameStateAsAList(seed: Int) throws {
    var random = Random(seed: UInt64(seed))
    var store = store([])
    var snapshots = [store]
    for number in 0..<300 {
      var metadata = Metadata(name: "web-\(random.below(8))", namespace: "ns-\(random.below(2))")
      metadata.uid = String(number)
      let record = Object(metadata, ConfigMap())
      let kind = [Self.kind, Catalog.secrets][random.below(2)]
      switch random.below(20) {
      case 0: store.skipRevision()
      case 1: store.compact(to: store.revision / 2)
      case 2: snapshots.append(store)
      case 3..<8: store.delete(kind, record.key, at: .zero, cause: nil)
      case 8..<14: _ = store.create(record, kind: kind, at: .zero, cause: nil)
      default: store.put(record, kind: kind, at: .zero, cause: nil)
      }
    }
    func version(_ record: any Record) -> String {
      record.uid + "@" + record.metadata.resourceVersion
    }
    func list(_ store: Store) -> [ObjectKey: String] {
      let records = store.list(Self.kind, namespace: nil, fields: nil) { _ in true }
      return Dictionary(uniqueKeysWithValues: records.map { ($0.key, version($0)) })
    }
    let watchable = snapshots.filter { $0.revision >= store.compactedRevision }
    #expect(!watchable.isEmpty)
    for snapshot in watchable {
      var state = list(snapshot)
      var revision = snapshot.revision
      for change in try store.changes(since: revision) where change.kind == Self.kind {
        let isInOrder = change.revision > revision
        let isConsistent = (change.old == nil) == (state[change.key] == nil)
        if !isInOrder || !isConsistent { Issue.record("revision \(change.revision) is misplaced") }
        revision = change.revision
        state[change.key] = change.new.map(version)
      }
      #expect(state == list(store))
    }
  }

  @Test(arguments: 1...10) func theEventIndexFindsWhatAScanFinds(seed: Int) throws {
    var random = Random(seed: UInt64(seed))
    var store = store([])
    for _ in 0..<200 {
      var event = ClusterEvent()
      event.involvedObject.name = "pod-\(random.below(4))"
      let record = Object(Metadata(name: "e\(random.below(30))", namespace: "default"), event)
      switch random.below(4) {
      case 0: store.delete(Catalog.events, record.key, at: .zero, cause: nil)
      case 1: store.put(record, kind: Catalog.events, at: .zero, cause: nil)
      default: _ = store.create(record, kind: Catalog.events, at: .zero, cause: nil)
      }
    }
    for name in (0..<4).map({ "pod-\($0)" }) {
      let found = [try FieldSelector(parsing: "involvedObject.name=" + name), nil].map { fields in
        store.list(Catalog.events, namespace: nil, fields: fields) {
          $0.field("involvedObject.name") == name
        }.map(\.name)
      }
      #expect(found[0] == found[1])
    }
  }
}
