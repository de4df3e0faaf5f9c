import Files
import Simulation

/// etcd's data directory. The text of its database file names the keys that it holds: those of the running store, those of a
/// store that ran there before, or a snapshot's.
enum EtcdDataDirectory {
  static let defaultPath: String = "/var/lib/etcd"
  private static let databaseFile: String = "/member/snap/db"

  /// A member starts, and knows what its folder holds. One of several gets missing data from the others.
  static func open(_ dataFolder: String?, cause: EventID, _ env: inout some EtcdEnvironment) {
    let own = DiskName.host(env.controlPlane?.nodes.first ?? World.host)
    let path = dataFolder.map { $0 + Self.databaseFile }
    func text(on disk: String) -> String? {
      guard let path, case .node(let file)? = env.files[disk, path] else { return nil }
      return file.text
    }
    func snapshot(on disk: String) -> StoreSnapshot? {
      text(on: disk).flatMap(StoreSnapshot.hash).flatMap { hash in
        env.snapshots.last { $0.hash == hash }
      }
    }
    // etcdctl reaches the store from the learner's machine too, so a snapshot restored there counts.
    let disk =
      [own, DiskName.workstation].first { snapshot(on: $0) != nil }
      ?? [own, DiskName.workstation].first { text(on: $0) != nil } ?? own
    var keys = snapshot(on: disk)?.keys
    if keys == nil {
      let isOpen = [own, DiskName.workstation].contains { text(on: $0) == env.etcd.openDatabase }
      guard !isOpen, env.controlPlane?.nodes.count == 1 else { return }
      keys = env.etcd.closedDatabases.last { $0.name == text(on: disk) }?.keys
    }
    let present = env.keyspace.storedKeys(in: .all)
    env.etcd.closedDatabases.append((env.etcd.openDatabase, present))
    env.etcd.openDatabase = "etcd database \(env.etcd.closedDatabases.count)\n"
    if let path {
      env.files.restoreFolder(FilePath.split(path).folder, of: disk)
      env.files[disk, path] = .node(FileNode(.text(env.etcd.openDatabase), mode: 0o600))
    }
    let wanted = keys ?? present.filter(env.keyspace.isMadeByServer)
    replace(present, by: wanted, cause: cause, &env)
  }

  /// Leaves only what the store of a new cluster has.
  static func emptyStore(cause: EventID, _ env: inout some EtcdEnvironment) {
    let present = env.keyspace.storedKeys(in: .all)
    let wanted = present.filter(env.keyspace.isMadeByServer)
    replace(present, by: wanted, cause: cause, &env)
  }

  private static func replace(
    _ present: [StoredKey], by wanted: [StoredKey], cause: EventID,
    _ env: inout some EtcdEnvironment
  ) {
    let before = env.api.store.history.endIndex
    defer { env.storeWasRestored(since: before) }
    var missing = Dictionary(wanted.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 })
    for key in present {
      if missing[key.key] == nil {
        if let (kind, name) = env.keyspace.place(of: key.key),
          let record = env.api.store.get(kind, name)
        {
          env.api.services.release(record)
        }
        EtcdKV.remove(key.key, cause: cause, &env)
      }
      if missing[key.key] == key.value { missing[key.key] = nil }
    }
    for key in wanted where missing[key.key] != nil {
      EtcdKV.put(key.key, key.value, cause: cause, &env)
    }
  }

  /// True when a disk has a database file in the default directory.
  static func exists(on disk: String, in files: Disks) -> Bool {
    if case .node? = files[disk, defaultPath + databaseFile] { true } else { false }
  }

  /// Creates the default directory with a database file. A snapshot is not restored over it.
  static func create(on disk: String, database: String, in files: inout Disks) {
    for folder in ["", "/member", "/member/snap"] {
      files[disk, defaultPath + folder] = .node(FileNode(.folder, mode: 0o700))
    }
    files[disk, defaultPath + databaseFile] = .node(FileNode(.text(database), mode: 0o600))
  }
}
