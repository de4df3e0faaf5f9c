import Cluster
import Flags
import Tree

/// `kubectl create configmap`.
struct CreateConfigMap: Generator {
  let path = ["create", "configmap"]
  let aliases = ["cm"]
  let failure: String? = "failed to create configmap:"
  let ownFlags = KeyedSources.flags + [FlagSpec.appendHash]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var sources = KeyedSources("ConfigMap", name)
    try sources.read(flags, &kubectl)
    var tree = Value.object("v1", "ConfigMap", name)
    tree.setConfigMapData(sources.entries)
    return tree
  }
}

extension Value {
  /// Content that is not UTF-8 goes into `binaryData`.
  mutating func setConfigMapData(_ entries: [(key: String, text: String)]) {
    let text = entries.filter(\.text.isValidUTF8)
    let binary = entries.filter { !$0.text.isValidUTF8 }
    if !text.isEmpty { self["data"] = .object(Fields(text.map { ($0.key, .string($0.text)) })) }
    if !binary.isEmpty { self["binaryData"] = .secret(binary) }
  }
}
