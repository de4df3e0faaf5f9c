import Cluster
import Manifest
import Tree

// Reads the file of `--config` (cmd/kubeadm/app/util/config).
extension KubeadmConfiguration {
  private static let otherKinds: [String] = [
    "JoinConfiguration", "KubeProxyConfiguration", "ResetConfiguration", "UpgradeConfiguration",
  ]

  mutating func read(_ path: String, isStrict: Bool, _ system: inout System) throws(Halt) {
    var kinds: [String] = []
    for document in try Self.documents(in: path, isStrict: isStrict, &system) {
      let version = document["apiVersion"]?.string ?? ""
      let kind = document["kind"]?.string ?? ""
      let parts: [String] = version.split(separator: "/").map(String.init)
      guard parts.count == 2, !kind.isEmpty else {
        throw Kubeadm.error(
          "invalid configuration for GroupVersionKind \(parts.count == 2 ? "" : "/")\(version), Kind=\(kind): kind and apiVersion is mandatory information that must be specified"
        )
      }
      if kinds.contains(kind) {
        throw Kubeadm.error(
          "invalid configuration: kind \(goQuoted(kind)) is specified twice in YAML file")
      }
      kinds.append(kind)
      let title: String =
        "schema.GroupVersionKind{Group:\(goQuoted(parts[0])), Version:\(goQuoted(parts[1])), Kind:\(goQuoted(kind))}"
      switch (version, kind) {
      case (ConfigurationSchema.version, ConfigurationSchema.initial.kind):
        initial = try decode(document, .initial, title, isStrict: isStrict, &system)
      case (ConfigurationSchema.version, ConfigurationSchema.cluster.kind):
        cluster = try decode(document, .cluster, title, isStrict: isStrict, &system)
      case ("kubelet.config.k8s.io/v1beta1", "KubeletConfiguration"): kubelet = document
      case (ConfigurationSchema.group + "/v1beta3", _):
        system.report(KubeadmLimitations.commands[version])
        throw .exit(1, "")
      case (ConfigurationSchema.group + "/v1beta2", _):
        throw Kubeadm.error(
          "your configuration file uses an old API spec: \(goQuoted(version)) (kind: \(goQuoted(kind))). Please use kubeadm v1.22 instead and run 'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version."
        )
      case _ where Self.otherKinds.contains(kind): unsimulated.append(kind)
      case _
      where isStrict
        || [ConfigurationSchema.initial.kind, ConfigurationSchema.cluster.kind].contains(kind):
        throw Kubeadm.error("unknown configuration APIs: []schema.GroupVersionKind{\(title)}")
      default:
        system.warn(
          "initconfiguration.go:361] [config] WARNING: Ignored YAML document with GroupVersionKind \(version), Kind=\(kind)"
        )
      }
    }
    if !isStrict,
      !kinds.contains(
        where: [ConfigurationSchema.initial.kind, ConfigurationSchema.cluster.kind].contains)
    {
      throw Kubeadm.error(
        "no InitConfiguration or ClusterConfiguration kind was found in the YAML file")
    }
    if let name = initial["nodeRegistration"]?["name"]?.string, name != system.hostName {
      unsimulated.append("nodeRegistration.name")
    }
    if initial["nodeRegistration"]?["criSocket"]?.string?.hasSuffix(
      "/run/containerd/containerd.sock") == false
    {
      unsimulated.append("nodeRegistration.criSocket")
    }
    if initial["bootstrapTokens"]?[1] != nil { unsimulated.append("bootstrapTokens[1]") }
  }

  private static func documents(in path: String, isStrict: Bool, _ system: inout System)
    throws(Halt) -> [Value]
  {
    let text: String
    do throws(Halt) { text = try system.readFile(path) } catch {
      guard case .exit = error else { throw error }
      let context: String = isStrict ? "" : "unable to read config from \(goQuoted(path)) : "
      throw Kubeadm.error(context + "open \(path): no such file or directory")
    }
    do throws(ManifestError) { return try Manifest(parsing: text).documents.map(\.value) } catch {
      throw Kubeadm.error("could not interpret GroupVersionKind; unmarshal error: " + error.message)
    }
  }

  private mutating func decode(
    _ document: Value, _ schema: ConfigurationSchema, _ title: String, isStrict: Bool,
    _ system: inout System
  ) throws(Halt) -> Value {
    let (settings, findings) = schema.read(document)
    let context: String = "error unmarshaling configuration \(title): "
    if let error = findings.typeErrors.first {
      throw Kubeadm.error((isStrict ? context : "") + error)
    }
    if !findings.unknown.isEmpty {
      let fields: [String] = findings.unknown.map { "unknown field " + goQuoted($0) }
      let error: String = context + "strict decoding error: " + fields.joined(separator: ", ")
      if isStrict { throw Kubeadm.error(error) }
      system.warn("initconfiguration.go:332] " + error)
    }
    unsimulated += findings.unsimulated
    return settings
  }
}
