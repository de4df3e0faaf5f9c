import Files
import Simulation

/// etcd's data directory. Its database file holds only a short text that identifies a set of keys:
/// those of the running store, of a store that ran there before, or of a snapshot.
enum EtcdDataDirectory {
  static let defaultPath: String = "/var/lib/etcd"
  private static let databaseFile: String = "/member/snap/db"

  /// Loads a starting member's data directory, and replaces the store's keys if it holds a
  /// different database. A member with peers gets missing data from them instead.
  static func open(_ dataFolder: String?, cause: EventID, _ env: inout some EtcdEnvironment) {
    let nodeDisk = DiskName.host(env.controlPlane?.nodes.first ?? World.host)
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
      [nodeDisk, DiskName.workstation].first { snapshot(on: $0) != nil }
      ?? [nodeDisk, DiskName.workstation].first { text(on: $0) != nil } ?? nodeDisk
    var keys = snapshot(on: disk)?.keys
    if keys == nil {
      let isOpen = [nodeDisk, DiskName.workstation].contains {
        text(on: $0) == env.etcd.openDatabase
      }
      guard !isOpen, env.controlPlane?.nodes.count == 1 else { return }
      keys = env.etcd.closedDatabases.last { $0.name == text(on: disk) }?.keys
    }
    let current = env.keyspace.storedKeys(in: .all)
    env.etcd.closedDatabases.append((env.etcd.openDatabase, current))
    env.etcd.openDatabase = "etcd database \(env.etcd.closedDatabases.count)\n"
    if let path {
      env.files.restoreFolder(FilePath.split(path).folder, of: disk)
      env.files[disk, path] = .node(FileNode(.text(env.etcd.openDatabase), mode: 0o600))
    }
    let desired = keys ?? current.filter(env.keyspace.isMadeByServer)
    replace(current, by: desired, cause: cause, &env)
  }

  /// Deletes every key except those that the API server creates in a new cluster.
  static func emptyStore(cause: EventID, _ env: inout some EtcdEnvironment) {
    let current = env.keyspace.storedKeys(in: .all)
    let desired = current.filter(env.keyspace.isMadeByServer)
    replace(current, by: desired, cause: cause, &env)
  }

  private static func replace(
    _ current: [StoredKey], by desired: [StoredKey], cause: EventID,
    _ env: inout some EtcdEnvironment
  ) {
    let before = env.api.store.history.endIndex
    defer { env.storeWasRestored(since: before) }
    var toWrite = Dictionary(desired.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 })
    for key in current {
      if toWrite[key.key] == nil {
        if let (kind, name) = env.keyspace.objectKey(of: key.key),
          let record = env.api.store.get(kind, name)
        {
          env.api.services.release(record)
        }
        EtcdKV.remove(key.key, cause: cause, &env)
      }
      if toWrite[key.key] == key.value { toWrite[key.key] = nil }
    }
    for key in desired where toWrite[key.key] != nil {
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
