import Tree

/// Accessors for the fields of an API object by path. A missing or null field gives nil, zero,
/// false or an empty value, like Go's zero values.
extension Value {
  func at(_ path: String...) -> Value? { self[path].flatMap { $0.isNull ? nil : $0 } }

  func has(_ path: String...) -> Bool { self[path].map { !$0.isNull } ?? false }

  /// Formats a scalar like Go's `%v`. Returns an empty string if the field is missing or null.
  func text(_ path: String...) -> String {
    guard let value = self[path], !value.isNull else { return "" }
    return value.goPrinted
  }

  func int(_ path: String...) -> Int64 { self[path]?.int ?? 0 }
  func bool(_ path: String...) -> Bool { self[path]?.bool ?? false }
  func items(_ path: String...) -> [Value] { self[path]?.array ?? [] }
  func members(_ path: String...) -> Fields { self[path]?.object ?? Fields() }
  func texts(_ path: String...) -> [String] {
    (self[path]?.array ?? []).map { $0.string ?? $0.goPrinted }
  }

  var name: String { text("metadata", "name") }
}

extension Fields {
  /// `a=b,c=d`, or `<none>`, as `labels.FormatLabels`.
  var labelText: String {
    isEmpty ? "<none>" : map { "\($0.key)=\($0.value.goPrinted)" }.joined(separator: ",")
  }
}

/// Formats API timestamps for display.
enum Age {
  /// Returns the time since an RFC 3339 timestamp, such as `5m`. `now` is in Unix seconds.
  static func text(_ time: String, _ now: Int64) -> String {
    guard !time.isEmpty, let moment = try? Timestamp(parsing: time) else { return "<unknown>" }
    return HumanDuration.text(seconds: Int(now - moment.seconds))
  }

  /// RFC 1123 with a numeric zone, as kubectl shows points in time.
  static func date(_ time: String) -> String {
    guard let moment = try? Timestamp(parsing: time) else {
      return "Mon, 01 Jan 0001 00:00:00 +0000"
    }
    return moment.rfc1123Z
  }
}

extension Value {
  /// The UID by which the kubelet knows a pod. For a static pod, this is the hash of its manifest.
  var runtimeUID: String {
    let hash = text("metadata", "annotations", "kubernetes.io/config.mirror")
    return hash.isEmpty ? text("metadata", "uid") : hash
  }
}
