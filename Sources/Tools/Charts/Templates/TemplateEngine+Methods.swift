import Patterns
import Tree

/// The methods of `.Files`, `.Capabilities`, `.Values` and versions.
extension TemplateEngine {
  static func hasMethod(_ name: String, _ value: TemplateValue) -> Bool {
    if case .list(let list) = value {
      return list.type == TemplateList.apiVersions && name == "Has"
    }
    guard case .map(let map) = value else { return false }
    switch map.type {
    case .plain, .strings, .capabilities, .helmVersion: return false
    case .values:
      return name == "AsMap" || name == "YAML" || name == "Table" || name == "PathValue"
    case .files:
      return ["Get", "GetBytes", "Glob", "Lines", "AsConfig", "AsSecrets"].contains(name)
    case .kubeVersion: return name == "GitVersion" || name == "String"
    case .semanticVersion: return map[name] == nil
    }
  }

  func callMethod(
    _ name: String, of receiver: TemplateValue, _ call: TemplateArguments
  ) throws(TemplateFailure) -> TemplateValue {
    guard let map: TemplateMap = receiver.map else {
      try spend(options.apiVersions.count)
      return .bool(options.apiVersions.contains(try call.onlyString()))
    }
    switch (map.type, name) {
    case (.files, _): return try callFileMethod(map, call)
    case (.values, "AsMap"):
      try call.expect(0)
      try spend(elements: map.count)
      return TemplateValue(members: map.entries)
    case (.kubeVersion, _):
      try call.expect(0)
      return .string(try printed(struct: map))
    default: throw .notSimulated("the method \(name) of \(map.type.rawValue)")
    }
  }

  func printed(struct map: TemplateMap) throws(TemplateFailure) -> String {
    switch map.type {
    case .kubeVersion: return options.kubeVersion
    case .semanticVersion: return map["String"]?.string ?? ""
    case .helmVersion:
      let names: [String] = [
        "Version", "GitCommit", "GitTreeState", "GoVersion", "KubeClientVersion",
      ]
      return "{" + names.compactMap { map[$0]?.string }.joined(separator: " ") + "}"
    default:
      let version: [String] = ["Version", "Version", "Major", "Minor"].compactMap {
        map["KubeVersion"]?.map?[$0]?.string
      }
      let (apis, helm): (TemplateValue, TemplateValue) = (
        map["APIVersions"] ?? .null, map["HelmVersion"] ?? .null
      )
      return "&{{\(version.joined(separator: " "))} \(try printed(apis)) \(try printed(helm))}"
    }
  }

  private func callFileMethod(
    _ files: TemplateMap, _ call: TemplateArguments
  ) throws(TemplateFailure) -> TemplateValue {
    func content(_ path: String) -> String {
      if case .bytes(let text)? = files[path] { text } else { "" }
    }
    switch call.name {
    case "Get": return .string(content(try call.onlyString()))
    case "GetBytes": return .bytes(content(try call.onlyString()))
    case "Lines":
      let text: String = content(try call.onlyString())
      try spend(text.utf8.count * 10)
      var lines: [String] = text.components("\n")
      if lines.last == "" { lines.removeLast() }
      return TemplateValue(items: lines.map(TemplateValue.string), type: TemplateList.strings)
    case "Glob":
      guard let pattern = PathPattern(extended: try call.onlyString()) else {
        throw .notSimulated("the file pattern \(goQuoted(try call.onlyString()))")
      }
      for path in files.keys { try spend(pattern.size * path.utf8.count) }
      return TemplateValue(members: files.entries.filter { pattern.matches($0.0) }, type: .files)
    default:
      try call.expect(0)
      var fields = Fields()
      for path in files.keys {
        let text: String = content(path)
        try spend(text.utf8.count * 10)
        fields[path.baseName] = .string(
          call.name == "AsConfig" ? text : Base64.encoded(text.fileBytes))
      }
      return .string(Value.object(fields).yaml().withoutFinalNewline)
    }
  }
}
