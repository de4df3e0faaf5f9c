import Cluster
import Tree

/// The fields of one kind of kubeadm's configuration (cmd/kubeadm/app/apis/kubeadm/v1beta4).
struct ConfigurationSchema {
  static let group: String = "kubeadm.k8s.io"
  static let version: String = group + "/v1beta4"

  let kind: String
  /// The values that `kubeadm config print` shows.
  let defaults: Value
  /// A sample document with a value of the right type for each simulated field.
  private let simulated: Value
  /// The dotted paths of the real fields that are in neither `defaults` nor `simulated`.
  private let others: [String]

  /// The schema of InitConfiguration.
  static let initial = ConfigurationSchema(
    kind: "InitConfiguration",
    defaults: [
      "bootstrapTokens": [
        [
          "groups": [.string(KubeadmTokens.group)], "token": "abcdef.0123456789abcdef",
          "ttl": "24h0m0s", "usages": ["signing", "authentication"],
        ]
      ],
      "localAPIEndpoint": ["advertiseAddress": "1.2.3.4", "bindPort": 6443],
      "nodeRegistration": [
        "criSocket": "unix:///var/run/containerd/containerd.sock",
        "imagePullPolicy": "IfNotPresent", "imagePullSerial": true, "name": "node", "taints": .null,
      ],
      "timeouts": [
        "controlPlaneComponentHealthCheck": "4m0s", "discovery": "5m0s", "etcdAPICall": "2m0s",
        "kubeletHealthCheck": "4m0s", "kubernetesAPICall": "1m0s", "tlsBootstrap": "5m0s",
        "upgradeManifests": "5m0s",
      ],
    ],
    simulated: [
      "bootstrapTokens": [["token": ""]], "certificateKey": "",
      "localAPIEndpoint": ["advertiseAddress": ""],
      "nodeRegistration": ["criSocket": "", "ignorePreflightErrors": [""], "name": ""],
    ],
    others: [
      "bootstrapTokens.description", "bootstrapTokens.expires", "dryRun",
      "nodeRegistration.kubeletExtraArgs", "patches", "skipPhases",
    ])

  private static let arguments: Value = [["name": "", "value": ""]]

  static let cluster = ConfigurationSchema(
    kind: "ClusterConfiguration",
    defaults: [
      "apiServer": [:], "caCertificateValidityPeriod": "87600h0m0s",
      "certificateValidityPeriod": "8760h0m0s", "certificatesDir": "/etc/kubernetes/pki",
      "clusterName": "kubernetes", "controllerManager": [:], "dns": [:],
      "encryptionAlgorithm": "RSA-2048", "etcd": ["local": ["dataDir": "/var/lib/etcd"]],
      "imageRepository": "registry.k8s.io",
      "networking": ["dnsDomain": "cluster.local", "serviceSubnet": "10.96.0.0/12"],
      "proxy": [:], "scheduler": [:],
    ],
    simulated: [
      "apiServer": ["certSANs": [""], "extraArgs": arguments], "controlPlaneEndpoint": "",
      "controllerManager": ["extraArgs": arguments], "kubernetesVersion": "",
      "networking": ["podSubnet": "", "serviceSubnet": ""], "scheduler": ["extraArgs": arguments],
    ],
    others: [
      "apiServer.extraEnvs", "apiServer.extraVolumes", "controllerManager.extraEnvs",
      "controllerManager.extraVolumes", "dns.disabled", "dns.imageRepository", "dns.imageTag",
      "etcd.external", "etcd.local.extraArgs", "etcd.local.extraEnvs", "etcd.local.imageRepository",
      "etcd.local.imageTag", "etcd.local.peerCertSANs", "etcd.local.serverCertSANs", "featureGates",
      "proxy.disabled", "scheduler.extraEnvs", "scheduler.extraVolumes",
    ])

  /// The Go types of the structs and lists, for decoding errors.
  private static let types: [String: String] = [
    "apiServer": "v1beta4.APIServer", "bootstrapTokens": "[]v1.BootstrapToken",
    "certSANs": "[]string", "controllerManager": "v1beta4.ControlPlaneComponent",
    "dns": "v1beta4.DNS", "etcd": "v1beta4.Etcd", "extraArgs": "[]v1beta4.Arg",
    "ignorePreflightErrors": "[]string", "local": "v1beta4.LocalEtcd",
    "localAPIEndpoint": "v1beta4.APIEndpoint", "networking": "v1beta4.Networking",
    "nodeRegistration": "v1beta4.NodeRegistrationOptions", "proxy": "v1beta4.Proxy",
    "scheduler": "v1beta4.ControlPlaneComponent", "timeouts": "v1beta4.Timeouts",
  ]

  /// The problems in a document. `unknown` and `unsimulated` hold dotted field paths.
  struct Findings {
    var unknown: [String] = []
    var unsimulated: [String] = []
    var typeErrors: [String] = []
  }

  /// Builds a complete document from settings, with defaults for the fields that they omit.
  func document(_ settings: Value) -> Value {
    defaults.overlaid(with: settings).overlaid(with: [
      "apiVersion": .string(Self.version), "kind": .string(kind),
    ])
  }

  /// Extracts a document's simulated settings, and reports its other fields as findings.
  func read(_ document: Value) -> (settings: Value, findings: Findings) {
    var body = document
    var findings = Findings()
    body["apiVersion"] = nil
    body["kind"] = nil
    return (read(body, at: [], simulated, defaults, &findings) ?? [:], findings)
  }

  /// Checks a value against the same path in `simulated` (`sample`) and in `defaults`
  /// (`defaultValue`). Returns its simulated part, or nil if it has none.
  private func read(
    _ value: Value, at path: [String], _ sample: Value?, _ defaultValue: Value?,
    _ findings: inout Findings
  ) -> Value? {
    let name: String = path.joined(separator: ".")
    if sample == nil, defaultValue == nil, !others.contains(name) {
      findings.unknown.append(name)
      return nil
    }
    switch (value, sample ?? (defaultValue?.object == nil ? nil : defaultValue)) {
    case (.null, _), (.string(""), .string?): break
    case (.string, .string?): return value
    case (.object(let fields), .object?):
      var kept: Value = [:]
      for (key, field) in fields {
        kept[key] = read(field, at: path + [key], sample?[key], defaultValue?[key], &findings)
      }
      return kept
    case (.array(let items), .array?):
      return .array(
        items.compactMap { read($0, at: path, sample?[0], defaultValue?[0], &findings) })
    case (_, nil): if value != defaultValue { findings.unsimulated.append(name) }
    case (_, let expected?):
      let owner: Substring =
        path.dropLast().last.flatMap { Self.types[$0]?.split(separator: ".").last } ?? kind[...]
      let type: String = path.last.flatMap { Self.types[$0] } ?? "string"
      findings.typeErrors.append(
        "json: cannot unmarshal \(value.typeName) into Go struct field \(owner).\(name) of type \(expected.array == nil ? String(type.trimmingPrefix("[]")) : type)"
      )
    }
    return nil
  }
}

extension Value {
  /// Merges `other` over this value. Mappings merge recursively, and any other value replaces.
  func overlaid(with other: Value) -> Value {
    guard object != nil, let fields = other.object else { return other }
    var result: Value = self
    for (key, value) in fields { result[key] = self[key]?.overlaid(with: value) ?? value }
    return result
  }

  func strings(_ path: String...) -> [String] { self[path]?.array?.compactMap(\.string) ?? [] }
}
