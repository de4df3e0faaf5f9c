import Files
import Messages
import Simulation
import Tree

// The flags and the configuration that a kubelet reads when it starts.
extension KubeletStartup {
  typealias Flag = (name: String, value: String)

  private static let kubeadmFlags: String = "/var/lib/kubelet/kubeadm-flags.env"

  /// The flags in the unit's drop-in and its environment files; a later one overrides an earlier one.
  static func flags(on host: String, dropIn: String, _ env: some UnitEnvironment) -> [Flag] {
    let files: [String] = [kubeadmFlags, "/etc/default/kubelet"].compactMap {
      text(of: $0, on: host, env)
    }
    return ([dropIn] + files).flatMap(flags(in:))
  }

  static func isFlag(_ name: String) -> Bool {
    KubeletSettings.fields.contains { $0.flag == name } || KubeletLimitations.flags[name] != nil
  }

  static func text(of path: String, on host: String, _ env: some UnitEnvironment) -> String? {
    (try? env.fileView(at: .host(host)).find(path, env.files))?.node.text
  }

  private static func flags(in text: String) -> [Flag] {
    let lines = text.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("#") }
    return lines.flatMap { line -> [Flag] in
      // Separates the first flag from its variable, as in `KUBELET_EXTRA_ARGS=--max-pods=50`.
      let words = line.filter { !"\"'".contains($0) }.replacing("=--", with: " --").split(
        separator: " ")
      return words.indices.filter { words[$0].hasPrefix("--") }.map { index in
        let parts = words[index].dropFirst(2).split(separator: "=", maxSplits: 1)
        let next = words.dropFirst(index + 1).first.flatMap { $0.hasPrefix("-") ? nil : $0 }
        return (String(parts.first ?? ""), String(parts.dropFirst().first ?? next ?? ""))
      }
    }
  }

  /// The settings in effect, and a note for each unsimulated setting that differs from kubeadm's.
  static func read(on host: String, _ env: some UnitEnvironment) -> (KubeletSettings, [Limitation])
  {
    let tree =
      text(of: NodePaths.kubeletConfig, on: host, env).flatMap {
        env.interpreter.manifest($0).value
      }
      ?? .emptyObject
    let original = env.interpreter.manifest(configuration(env)).value ?? .emptyObject
    let actualFlags = flags(on: host, dropIn: KubeletDropIn(on: host, env).loaded, env)
    let originalFlags =
      flags(in: dropInText) + flags(in: originalText(of: kubeadmFlags, on: host) ?? "")
    var notes = (tree.object ?? Fields()).compactMap { key, value in
      original[key] == value ? nil : KubeletLimitations.fields[key]
    }
    notes += actualFlags.compactMap { flag in
      originalFlags.contains { $0 == flag } ? nil : KubeletLimitations.flags[flag.name]
    }
    // Invalid settings fall back to the defaults here.
    return ((try? KubeletSettings(tree, flags: actualFlags)) ?? KubeletSettings(), notes)
  }

  /// The unedited text of a file that is generated for a node's kubelet or container runtime.
  static func originalText(of path: String, on host: String) -> String? {
    guard case .node(let file)? = agentFiles(of: host)[path] else { return nil }
    return file.text
  }
}

extension Kubelet {
  mutating func adopt(_ settings: KubeletSettings) {
    self.settings = settings
    // Resource usage is measured only once an eviction threshold can be met (`isWatched`).
    pressure = NodePressure(isWatched: pressure.isWatched || settings.thresholds != nil)
  }
}
