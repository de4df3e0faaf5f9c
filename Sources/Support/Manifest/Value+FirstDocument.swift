import Tree

extension Value {
  /// Reads as `Unmarshal` of sigs.k8s.io/yaml does, which ignores everything after the first document.
  package init(firstYAMLDocumentOf text: String) throws(YAMLError) {
    let bytes: [UInt8] = text.bytes
    self = bytes.isEmpty ? .null : try YAMLResolver.value(of: YAMLComposer.compose(bytes))
  }
}
