import Flags

extension FlagSpec {
  /// Flags that every command takes.
  package static let global: [FlagSpec] = [
    FlagSpec("as"), FlagSpec("as-group", nil, .stringArray), FlagSpec("as-uid"),
    FlagSpec("cache-dir", default: "/home/learner/.kube/cache"), FlagSpec("certificate-authority"),
    FlagSpec("client-certificate"), FlagSpec("client-key"), FlagSpec("cluster"),
    FlagSpec("context"), FlagSpec("disable-compression", nil, .bool),
    FlagSpec("insecure-skip-tls-verify", nil, .bool), FlagSpec("kubeconfig"),
    FlagSpec("log-flush-frequency", nil, .duration, default: "5s"),
    FlagSpec("match-server-version", nil, .bool), FlagSpec("namespace", "n"), FlagSpec("password"),
    FlagSpec("profile", default: "none"), FlagSpec("profile-output", default: "profile.pprof"),
    FlagSpec("request-timeout", default: "0"), FlagSpec("server", "s"), FlagSpec("tls-server-name"),
    FlagSpec("token"), FlagSpec("user"), FlagSpec("username"), FlagSpec("v", "v", .int),
    FlagSpec("vmodule"), FlagSpec("warnings-as-errors", nil, .bool), FlagSpec("help", "h", .bool),
  ]

  /// `-f`, `-R` and `-k`.
  package static let files: [FlagSpec] = [
    FlagSpec("filename", "f", .stringList), FlagSpec("recursive", "R", .bool),
    FlagSpec("kustomize", "k"),
  ]

  /// The output flags of `kubectl get` and of the verbs that print what they changed.
  package static let output: [FlagSpec] = [
    FlagSpec("output", "o"), FlagSpec("template"),
    FlagSpec("allow-missing-template-keys", nil, .bool, default: "true"),
    FlagSpec("show-managed-fields", nil, .bool),
  ]

  package static let labelSelector = FlagSpec("selector", "l")
  package static let fieldSelector = FlagSpec("field-selector")
  package static let allNamespaces = FlagSpec("all-namespaces", "A", .bool)
  package static let dryRun = FlagSpec("dry-run", default: "none", noOptionDefault: "unchanged")
  package static let fieldManager = FlagSpec("field-manager")
  /// `--record`, which stores the command line in an annotation of each changed object.
  package static let record = FlagSpec("record", nil, .bool)
  package static let validate = FlagSpec("validate", default: "strict", noOptionDefault: "strict")
  static let chunkSize = FlagSpec("chunk-size", nil, .int, default: "500")
  static let noHeaders = FlagSpec("no-headers", nil, .bool)
  static let subresource = FlagSpec("subresource")
  static let raw = FlagSpec("raw")
  static let resourceVersion = FlagSpec("resource-version")
  static let container = FlagSpec("container", "c")
  static let stdin = FlagSpec("stdin", "i", .bool)
  static let tty = FlagSpec("tty", "t", .bool)
  static let quiet = FlagSpec("quiet", "q", .bool)
  static let podRunningTimeout = FlagSpec("pod-running-timeout", nil, .duration, default: "1m0s")
  static let windowsLineEndings = FlagSpec("windows-line-endings", nil, .bool)
}
