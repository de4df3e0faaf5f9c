extension Value {
  /// Block YAML as `kubectl -o yaml` prints it, with a trailing newline.
  public func yaml() -> String {
    var writer = YAMLWriter()
    writer.document(self)
    return String(decoding: writer.bytes, as: UTF8.self)
  }

  /// Converts a number that go-yaml resolved as `encoding/json` would: to `.int` if it is a 64-bit
  /// integer.
  public init(yamlDecimal text: String) {
    self = Int64(text).map { .int($0) } ?? .decimal(text)
  }
}
