import ClusterAPI

/// The kubelet's drop-in in its two states. systemd reads unit files only at boot and for
/// `daemon-reload`, but environment files at every start (systemd.exec(5)).
struct KubeletDropIn {
  let loaded: String
  let onDisk: String

  init(on host: String, _ env: some UnitEnvironment) {
    loaded = env.loadedDropIns[host] ?? KubeletStartup.dropInText
    onDisk =
      KubeletStartup.text(of: KubeletStartup.dropIn, on: host, env) ?? KubeletStartup.dropInText
  }

  var needsReload: Bool { loaded != onDisk }

  /// The last `ExecStart` of a drop-in's text.
  static func command(in text: String) -> String {
    let key: String = "ExecStart="
    let line: Substring? = text.split(separator: "\n").last { $0.hasPrefix(key + "/") }
    return String(line?.dropFirst(key.count) ?? "")
  }
}

extension World {
  mutating func reloadUnits(on host: String) {
    loadedDropIns[host] = KubeletDropIn(on: host, self).onDisk
  }
}

extension System {
  /// Runs `systemctl daemon-reload` on the program's machine.
  package mutating func reloadUnits() throws(Halt) {
    guard let name = machineName, outdatedKubeletCommand() != nil else { return }
    _ = try perform(.reloadUnits(host: name))
  }

  /// The command that systemd has loaded for the kubelet; nil unless the drop-in has changed since.
  package mutating func outdatedKubeletCommand() -> String? {
    guard let name = machineName else { return nil }
    let world: World = world
    let answer = tape.perform(at: {
      let dropIn = KubeletDropIn(on: name, world)
      return .text(dropIn.needsReload ? KubeletDropIn.command(in: dropIn.loaded) : nil)
    })
    if case .text(let command) = answer { return command }
    return nil
  }
}
