import Flags

/// The flags that several commands share.
enum HelmFlags {
  static let global: [FlagSpec] = [
    FlagSpec("burst-limit", nil, .int, default: "100"), FlagSpec("color", default: "auto"),
    FlagSpec("colour", default: "auto"), FlagSpec("content-cache"), FlagSpec("debug", nil, .bool),
    FlagSpec("help", "h", .bool), FlagSpec("kube-apiserver"),
    FlagSpec("kube-as-group", nil, .stringArray), FlagSpec("kube-as-user"),
    FlagSpec("kube-ca-file"), FlagSpec("kube-context"),
    FlagSpec("kube-insecure-skip-tls-verify", nil, .bool), FlagSpec("kube-tls-server-name"),
    FlagSpec("kube-token"), FlagSpec("kubeconfig"), FlagSpec("namespace", "n"), FlagSpec("qps"),
    FlagSpec("registry-config"), FlagSpec("repository-cache"), FlagSpec("repository-config"),
  ]

  /// The flags that locate a chart.
  static let chartSource: [FlagSpec] = [
    FlagSpec("version"), FlagSpec("repo"), FlagSpec("devel", nil, .bool), FlagSpec("ca-file"),
    FlagSpec("cert-file"), FlagSpec("key-file"), FlagSpec("insecure-skip-tls-verify", nil, .bool),
    FlagSpec("keyring"), FlagSpec("pass-credentials", nil, .bool), FlagSpec("password"),
    FlagSpec("plain-http", nil, .bool), FlagSpec("username"), FlagSpec("verify", nil, .bool),
  ]

  /// The flags that `UserValues` reads.
  static let values: [FlagSpec] =
    [FlagSpec("values", "f", .stringList)]
    + ["set", "set-string", "set-file", "set-json", "set-literal"].map {
      FlagSpec($0, nil, .stringArray)
    }

  /// The flag that `HelmOutput` reads.
  static let output = FlagSpec("output", "o", default: "table")

  /// Declares Boolean flags with no short form.
  static func switches(_ names: String...) -> [FlagSpec] { names.map { FlagSpec($0, nil, .bool) } }
}
