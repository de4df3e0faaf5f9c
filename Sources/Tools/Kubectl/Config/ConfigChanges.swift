import Cluster
import Flags
import Tree

/// `kubectl config delete-context`, `delete-cluster` and `delete-user`.
struct ConfigDeleteVerb: Verb {
  /// `context`, `cluster` or `user`.
  let noun: String
  var path: [String] { ["config", "delete-" + noun] }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    guard flags.positional.count == 1, let name = flags.positional.first else {
      Help.print(path, &kubectl.system)
      return 0
    }
    var configuration = try Configuration.read(&kubectl.system, flags)
    let file = Configuration.file(flags, kubectl.system)
    guard configuration.entry(noun, name) != nil else {
      throw kubectl.fail("cannot delete \(noun) \(name), not in \(file)")
    }
    if noun == "context", configuration.currentContext == name {
      kubectl.warn(
        "warning: this removed your active context, use \"kubectl config use-context\" to select a different one"
      )
    }
    configuration.set(noun, name, nil)
    try configuration.write(&kubectl.system, flags)
    kubectl.print("deleted \(noun) \(name) from \(file)")
    return 0
  }
}

/// `kubectl config rename-context`.
struct ConfigRenameVerb: Verb {
  let path = ["config", "rename-context"]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    guard flags.positional.count == 2 else {
      Help.print(path, &kubectl.system)
      return 0
    }
    let old = flags.positional[0]
    let new = flags.positional[1]
    var configuration = try Configuration.read(&kubectl.system, flags)
    let file = Configuration.file(flags, kubectl.system)
    guard let context = configuration.entry("context", old) else {
      throw kubectl.fail("cannot rename the context \(goQuoted(old)), it's not in \(file)")
    }
    if configuration.entry("context", new) != nil {
      throw kubectl.fail(
        "cannot rename the context \(goQuoted(old)), the context \(goQuoted(new)) already exists in \(file)"
      )
    }
    configuration.set("context", old, nil)
    configuration.set("context", new, context)
    if configuration.currentContext == old {
      configuration.tree["current-context"] = .string(new)
    }
    try configuration.write(&kubectl.system, flags)
    kubectl.print("Context \(goQuoted(old)) renamed to \(goQuoted(new)).")
    return 0
  }
}

/// `kubectl config set-cluster` and `set-credentials`, which set an entry's fields from flags.
struct ConfigEntryVerb: Verb {
  let path: [String]
  /// `cluster` or `user`.
  let noun: String
  let title: String
  /// Flags and the fields that they set.
  private let fields: [(flag: String, field: String)]

  var flags: [FlagSpec] {
    let plugins: [FlagSpec] = [
      FlagSpec("auth-provider"), FlagSpec("auth-provider-arg", nil, .stringList),
      FlagSpec("exec-command"), FlagSpec("exec-api-version"),
      FlagSpec("exec-arg", nil, .stringList), FlagSpec("exec-env", nil, .stringArray),
      FlagSpec("exec-interactive-mode"), FlagSpec("exec-provide-cluster-info", nil, .bool),
    ]
    return [FlagSpec("embed-certs", nil, .bool)]
      + (noun == "user" ? plugins : [FlagSpec("proxy-url")])
  }

  static let cluster = ConfigEntryVerb(
    path: ["config", "set-cluster"], noun: "cluster", title: "Cluster",
    fields: [
      ("server", "server"), ("certificate-authority", "certificate-authority"),
      ("insecure-skip-tls-verify", "insecure-skip-tls-verify"),
      ("tls-server-name", "tls-server-name"), ("proxy-url", "proxy-url"),
    ])

  static let user = ConfigEntryVerb(
    path: ["config", "set-credentials"], noun: "user", title: "User",
    fields: [
      ("token", "token"), ("username", "username"), ("password", "password"),
      ("client-certificate", "client-certificate"), ("client-key", "client-key"),
    ])

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    guard flags.positional.count == 1, let name = flags.positional.first else {
      Help.print(path, &kubectl.system)
      throw kubectl.fail("Unexpected args: [\(flags.positional.joined(separator: " "))]")
    }
    var configuration = try Configuration.read(&kubectl.system, flags)
    var entry = configuration.entry(noun, name) ?? .emptyObject
    for (flag, field) in fields where flags.isSet(flag) {
      let text = flags.string(flag)
      let isFile = ["client-certificate", "client-key", "certificate-authority"].contains(flag)
      guard isFile, !text.isEmpty else {
        entry[field] = flag == "insecure-skip-tls-verify" ? .bool(flags.bool(flag)) : .string(text)
        continue
      }
      // An entry has either the file path or the embedded data, never both.
      entry[field] = nil
      entry[field + "-data"] = nil
      if flags.bool("embed-certs") {
        guard let content = try kubectl.system.find(text).text else {
          throw kubectl.fail(
            "could not stat \(flag) file \(text): stat \(text): no such file or directory")
        }
        entry[field + "-data"] = .string(Base64.encoded(content.bytes))
      } else {
        entry[field] = .string(kubectl.system.absolute(text))
      }
    }
    configuration.set(noun, name, entry)
    try configuration.write(&kubectl.system, flags)
    kubectl.print("\(title) \(goQuoted(name)) set.")
    return 0
  }
}

/// `kubectl config set` and `unset`, which change one field by its dotted path.
struct ConfigPropertyVerb: Verb {
  /// True for `set`, false for `unset`.
  let sets: Bool
  var path: [String] { ["config", sets ? "set" : "unset"] }
  let flags = [FlagSpec("set-raw-bytes", nil, .bool)]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = flags.positional
    guard arguments.count == (sets ? 2 : 1) else {
      Help.print(path, &kubectl.system)
      throw kubectl.fail("Unexpected args: [\(arguments.joined(separator: " "))]")
    }
    var configuration = try Configuration.read(&kubectl.system, flags)
    let value =
      sets ? FlagText.bool(arguments[1]).map { .bool($0) } ?? .string(arguments[1]) : Value?.none
    let parts = arguments[0].split(separator: ".").map(String.init)
    switch (parts.first, parts.count) {
    case ("current-context", 1): configuration.tree["current-context"] = value ?? ""
    case ("clusters", 2...), ("contexts", 2...), ("users", 2...):
      let noun = String(parts[0].dropLast())
      var entry = configuration.entry(noun, parts[1])
      if parts.count == 2 {
        if sets { throw kubectl.fail(Self.mapError(configuration.tree.items(parts[0]))) }
        entry = nil
      } else {
        var changed = entry ?? .emptyObject
        changed.set(parts.dropFirst(2), to: value)
        entry = changed
      }
      configuration.set(noun, parts[1], entry)
    default: throw kubectl.fail("unable to parse \(arguments[0]) after [] at api.Config")
    }
    try configuration.write(&kubectl.system, flags)
    kubectl.print("Property \(goQuoted(arguments[0])) \(sets ? "set" : "unset").")
    return 0
  }

  /// The error for setting a whole entry. kubectl prints its Go map of entries, whose values are
  /// pointers, so the addresses here are invented.
  private static func mapError(_ entries: [Value]) -> String {
    let names: [String] = entries.map { $0.text("name") }.sortedByBytes()
    let pairs: [String] = names.enumerated().map { index, name in
      name + ":0xc000" + String(0x1a_2000 + 0x100 * index, radix: 16)
    }
    return "can't set a map to a value: map[\(pairs.joined(separator: " "))]"
  }
}
