import Resources

/// A real command that reveals a reason, and a literal excerpt of one line of its output.
public struct Evidence: Hashable, Sendable {
  public let command: String
  /// What to look for. It makes sense by itself, as `targetPort: 8080` does.
  public let excerpt: String
  /// True if the evidence is that the output lacks the excerpt.
  public private(set) var isAbsence: Bool = false

  public init(_ command: String, shows excerpt: String = "") {
    self.command = command
    self.excerpt = excerpt
  }

  /// The same command, as evidence that its output does not contain `excerpt`.
  public func lacking(_ excerpt: String) -> Evidence {
    var evidence = Evidence(command, shows: excerpt)
    evidence.isAbsence = true
    return evidence
  }

  /// `kubectl ARGUMENTS`, with `-n` unless the namespace is `default` or empty.
  public static func kubectl(_ arguments: String, in namespace: String, shows excerpt: String = "")
    -> Evidence
  {
    let scope: String = ["", "default"].contains(namespace) ? "" : "-n \(namespace) "
    return Evidence("kubectl " + scope + arguments, shows: excerpt)
  }

  /// A command on a machine, through ssh unless that is the workstation.
  public static func on(_ host: String, _ command: String, shows excerpt: String = "") -> Evidence {
    Evidence(host == Place.workstationName ? command : "ssh \(host) " + command, shows: excerpt)
  }

  public static func describe(_ record: any Record, shows excerpt: String) -> Evidence {
    kubectl(
      "describe \(record.resource.cliName) \(record.name)", in: record.namespace, shows: excerpt)
  }

  public static func yaml(_ record: any Record, shows excerpt: String) -> Evidence {
    kubectl(
      "get \(record.resource.cliName) \(record.name) -o yaml", in: record.namespace, shows: excerpt)
  }
}

extension Resource {
  /// The resource's name in suggested commands: the singular (`pod`), or a short name (`pvc`) if
  /// the singular is long.
  public var cliName: String { singular.count > 14 ? shortNames.first ?? singular : singular }
}

extension Record {
  /// The kind and name for a sentence in either language: `Deployment web`.
  public var title: String { resource.kind + " " + name }
}
