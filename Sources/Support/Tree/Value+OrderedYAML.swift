extension Value {
  /// Block YAML as go-yaml v4 writes Go structs, with indented sequences.
  ///
  /// - Parameter keyOrder: Returns the keys of the mapping at a path, in order. In a path, `[]`
  ///   denotes a list item.
  public func yaml(width: Int = 80, keyOrder: @escaping ([String], Fields) -> [String]) -> String {
    var writer = YAMLWriter()
    writer.width = width
    writer.keyOrder = keyOrder
    writer.document(self)
    return String(decoding: writer.bytes, as: UTF8.self)
  }
}
