import GoTemplates
import Patterns
import Tree

extension TemplateMap.GoType {
  static let values = Self("common.Values", of: .interface)
  static let files = Self("engine.files", of: .bytes)
  static let capabilities = Self("*common.Capabilities", of: nil)
  static let kubeVersion = Self("common.KubeVersion", of: nil)
  static let helmVersion = Self("version.BuildInfo", of: nil)
  static let semanticVersion = Self("*semver.Version", of: nil)
}

extension TemplateList {
  static let apiVersions: String = "common.VersionSet"
}

/// The methods of `.Files`, `.Capabilities`, `.Values` and versions.
extension ChartFunctions {
  func hasMethod(_ name: String, _ value: TemplateValue) -> Bool {
    if case .list(let list) = value {
      return list.type == TemplateList.apiVersions && name == "Has"
    }
    guard case .map(let map) = value else { return false }
    switch map.type {
    case .values:
      return name == "AsMap" || name == "YAML" || name == "Table" || name == "PathValue"
    case .files:
      return ["Get", "GetBytes", "Glob", "Lines", "AsConfig", "AsSecrets"].contains(name)
    case .kubeVersion: return name == "GitVersion" || name == "String"
    case .semanticVersion: return map[name] == nil
    default: return false
    }
  }

  func callMethod(
    _ call: TemplateArguments, of receiver: TemplateValue
  ) throws(TemplateFailure) -> TemplateValue {
    guard let map: TemplateMap = receiver.map else {
      try call.engine.spend(options.apiVersions.count)
      return .bool(options.apiVersions.contains(try call.onlyString()))
    }
    switch (map.type, call.name) {
    case (.files, _): return try callFileMethod(map, call)
    case (.values, "AsMap"):
      try call.expect(0)
      try call.engine.spend(elements: map.count)
      return TemplateValue(members: map.entries)
    case (.kubeVersion, _):
      try call.expect(0)
      return .string(map.text)
    default: throw .notSimulated("the method \(call.name) of \(map.type.name)")
    }
  }

  private func callFileMethod(
    _ files: TemplateMap, _ call: TemplateArguments
  ) throws(TemplateFailure) -> TemplateValue {
    func content(_ path: String) throws(TemplateFailure) -> String {
      switch files[path] {
      case .bytes(let text)?: return text
      // A string value is the location of a file that has not been read yet.
      case .string(let source)?:
        if let text = options.readFile(source) { return text }
        throw .notSimulated("reading \(path) from your disk at this point of a template")
      default: return ""
      }
    }
    switch call.name {
    case "Get": return .string(try content(call.onlyString()))
    case "GetBytes": return .bytes(try content(call.onlyString()))
    case "Lines":
      let text: String = try content(call.onlyString())
      try call.engine.spend(text.utf8.count * 10)
      var lines: [String] = text.components("\n")
      if lines.last == "" { lines.removeLast() }
      return TemplateValue(items: lines.map(TemplateValue.string), type: TemplateList.strings)
    case "Glob":
      guard let pattern = PathPattern(extended: try call.onlyString()) else {
        throw .notSimulated(
          "the file pattern \(goQuoted(try call.onlyString())), which is malformed or expands to more than \(PathPattern.limit.count) characters"
        )
      }
      for path in files.keys { try call.engine.spend(pattern.size * path.utf8.count) }
      var members: [(String, TemplateValue)] = []
      for path in files.keys where pattern.matches(path) {
        members.append((path, .bytes(try content(path))))
      }
      return TemplateValue(members: members, type: .files)
    default:
      try call.expect(0)
      var fields = Fields()
      for path in files.keys {
        let text: String = try content(path)
        try call.engine.spend(text.utf8.count * 10)
        fields[path.baseName] = .string(
          call.name == "AsConfig" ? text : Base64.encoded(text.bytes))
      }
      return .string(Value.object(fields).yaml().withoutFinalNewline)
    }
  }
}
