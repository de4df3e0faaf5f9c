import Tree

extension Value {
  /// Reads as `Unmarshal` of sigs.k8s.io/yaml does, which ignores everything after the first document.
  /// A byte order mark selects the encoding, as in go-yaml.
  package init(firstYAMLDocumentOf text: String) throws(YAMLError) {
    let bytes: Bytes = text.decodingByteOrderMark.bytes
    self = bytes.isEmpty ? .null : try YAMLResolver.value(of: YAMLComposer.compose(bytes))
  }
}
