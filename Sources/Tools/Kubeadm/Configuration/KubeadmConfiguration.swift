import Cluster
import Flags
import Resources
import Tree
import Wire

/// The simulated settings of `kubeadm init`, from its flags or from `--config`.
struct KubeadmConfiguration {
  /// The simulated fields of InitConfiguration.
  var initial: Value = [:]
  /// The simulated fields of ClusterConfiguration.
  var cluster: Value = [:]
  /// The KubeletConfiguration document, if the file has one.
  var kubelet: Value?
  /// The fields and kinds in the file that are not simulated.
  var unsimulated: [String] = []

  var token: String? { initial["bootstrapTokens"]?[0]?["token"]?.string }
  var certificateKey: String? { initial["certificateKey"]?.string }
  var advertiseAddress: String? { initial["localAPIEndpoint"]?["advertiseAddress"]?.string }
  var endpoint: String? { cluster["controlPlaneEndpoint"]?.string }
  var podSubnet: String? { cluster["networking"]?["podSubnet"]?.string }
  var serviceSubnet: String? { cluster["networking"]?["serviceSubnet"]?.string }

  /// - Parameter isStrict: makes an unknown field an error instead of a warning.
  init(_ flags: ParsedFlags, isStrict: Bool = false, _ system: inout System) throws(Halt) {
    if let path = flags.list("config").last {
      try read(path, isStrict: isStrict, &system)
    } else {
      func value(_ name: String) -> Value? {
        flags.list(name).last.flatMap { $0.isEmpty ? nil : .string($0) }
      }
      initial["bootstrapTokens"] = value("token").map { [["token": $0]] }
      initial["certificateKey"] = value("certificate-key")
      initial["localAPIEndpoint"] = value("apiserver-advertise-address").map {
        ["advertiseAddress": $0]
      }
      cluster["controlPlaneEndpoint"] = value("control-plane-endpoint")
      cluster["kubernetesVersion"] = value("kubernetes-version")
      var networking: Value = [:]
      networking["podSubnet"] = value("pod-network-cidr")
      networking["serviceSubnet"] = value("service-cidr")
      cluster["networking"] = networking
    }
    try validate()
  }

  /// The output of `kubeadm config print init-defaults`.
  static func defaults(of release: Release) -> String {
    let cluster: Value = ConfigurationSchema.cluster.document([
      "kubernetesVersion": .string("1.\(release.minor).0")
    ])
    return ConfigurationSchema.initial.document([:]).yaml() + "---\n" + cluster.yaml()
  }

  private func validate() throws(Halt) {
    if let endpoint {
      let parts: [String] = endpoint.split(separator: ":").map(String.init)
      let host: String = parts.count == 2 ? parts[0] : endpoint
      if parts.count == 2, UInt16(parts[1]) ?? 0 == 0 {
        throw Kubeadm.error(
          "hostport \(endpoint): port \(parts[1]) must be a valid number between 1 and 65535, inclusive"
        )
      }
      if !host.hasPrefix("["), !NameRules.dns1123Subdomain(host).isEmpty {
        throw Kubeadm.error(
          "hostport \(endpoint): host '\(host)' must be a valid IP address or a valid RFC-1123 DNS subdomain"
        )
      }
    }
    for case (let field, let subnet?) in [
      ("podSubnet", podSubnet), ("serviceSubnet", serviceSubnet),
    ]
    where !subnet.contains("/") || !subnet.contains(":") && CIDR(parsing: subnet) == nil {
      throw Kubeadm.invalid("networking." + field, subnet, "couldn't parse subnet")
    }
    if let certificateKey {
      try SharedCertificates.validate(certificateKey, field: "certificateKey")
    }
  }
}
