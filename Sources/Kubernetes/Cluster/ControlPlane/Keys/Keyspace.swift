import Resources
import Store
import Tree

/// A read-only view of etcd's keys: those under which the API server keeps its objects, and any others.
///
/// Do not keep one across a write, which would then copy the store.
struct Keyspace {
  let etcd: Etcd
  let api: APIServer

  /// The size of a database file that holds these keys, in whole pages. bbolt starts with five
  /// pages.
  static func size(of keys: [StoredKey]) -> Int {
    let bytes = keys.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count + 32 }
    return max(5, (bytes * 3 / 2 + 4095) / 4096) * 4096
  }

  func storedKeys(in range: KeyRange) -> [StoredKey] {
    var keys = etcd.keys.filter { range.contains($0.key) }
    var prefixes: [(kind: Int, prefix: KeyPrefix)] = []
    for (kind, table) in api.store.tables.enumerated() where table.count > 0 {
      let prefix = KeyPrefix(api.types[kind])
      guard range.mayHold(prefix.text) else { continue }
      prefixes.append((kind, prefix))
      for record in table.records {
        let key = prefix.key(of: record.key)
        guard range.contains(key) else { continue }
        keys.append(StoredKey(key, record))
      }
    }
    keys = addingVersions(to: keys, prefixes).sorted { $0.key.precedes($1.key) }
    for index in keys.indices {
      keys[index].lease = etcd.leases.first { $0.keys.contains(keys[index].key) }?.id ?? 0
    }
    return keys
  }

  /// Fills in each key's `createRevision` and `version` from the store's history.
  private func addingVersions(
    to keys: [StoredKey], _ prefixes: [(kind: Int, prefix: KeyPrefix)]
  ) -> [StoredKey] {
    var versions: [String: (created: Int64, version: Int64)] = [:]
    for change in api.store.history {
      guard let entry = prefixes.first(where: { $0.kind == change.kind }) else { continue }
      let key = entry.prefix.key(of: change.key)
      let previous = change.old == nil ? nil : versions[key]
      versions[key] = (previous?.created ?? change.revision, (previous?.version ?? 0) + 1)
    }
    return keys.map { key in
      guard let found = versions[key.key] else {
        var completed: StoredKey = key
        if key.createRevision == 0 { completed.createRevision = key.modRevision }
        return completed
      }
      return StoredKey(
        key: key.key, value: key.value, createRevision: found.created, modRevision: key.modRevision,
        version: found.version)
    }
  }

  func changes(in range: KeyRange, after revision: Int64) -> [KeyChange] {
    guard let history = try? api.store.changes(since: max(revision, api.store.compactedRevision))
    else { return [] }
    let ofObjects = history.compactMap { change -> KeyChange? in
      let key = KeyPrefix(api.types[change.kind]).key(of: change.key)
      guard range.contains(key) else { return nil }
      return KeyChange(
        key: key, revision: change.revision, old: change.old.map { StoredKey(key, $0) },
        new: change.new.map { StoredKey(key, $0) })
    }
    let others = etcd.log.filter { $0.revision > revision && range.contains($0.key) }
    return (ofObjects + others).sorted { $0.revision < $1.revision }
  }

  /// The keys as they were at an earlier revision.
  func storedKeys(in range: KeyRange, at revision: Int64) -> [StoredKey] {
    var keys = Dictionary(storedKeys(in: range).map { ($0.key, $0) }, uniquingKeysWith: { $1 })
    for change in changes(in: range, after: revision).reversed() {
      keys[change.key] = change.old
    }
    return keys.values.sorted { $0.key.precedes($1.key) }
  }

  /// etcd's error for a revision that cannot be read; nil for one that can.
  func refusal(of revision: Int64) -> StoreReply? {
    if revision > api.store.revision {
      return .refused("etcdserver: mvcc: required revision is a future revision")
    }
    return revision < max(etcd.compacted, api.store.compactedRevision) ? .compacted : nil
  }

  /// The kind and name of the API object that an etcd key refers to; nil for any other key.
  func objectKey(of key: String) -> (kind: Int, key: ObjectKey)? {
    for (kind, type) in api.types.enumerated() {
      if let object = KeyPrefix(type).object(of: key) { return (kind, object) }
    }
    return nil
  }

  /// True for the objects that an API server puts into an empty store.
  func isMadeByServer(_ stored: StoredKey) -> Bool {
    guard let (kind, key) = objectKey(of: stored.key) else { return false }
    if kind == Catalog.namespaces { return World.systemNamespaces.contains(key.name) }
    if kind == Catalog.index(of: PriorityClass.self) { return key.name.hasPrefix("system-") }
    return key == ObjectKey("default", "kubernetes")
      || api.store.get(kind, key)?.metadata.labels["kubernetes.io/bootstrapping"] != nil
  }
}

extension StoredKey {
  fileprivate init(_ key: String, _ record: any Record) {
    self.init(
      key: key, value: record.tree.json(), modRevision: Int64(record.metadata.resourceVersion) ?? 0)
  }
}
