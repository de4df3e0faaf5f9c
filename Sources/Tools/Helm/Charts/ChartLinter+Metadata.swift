import Charts
import Sprig
import Tree

/// The rules of `helm lint` for Chart.yaml.
extension ChartLinter {
  mutating func checkMetadata(_ source: String) throws(ChartFailure) {
    let metadata: Value
    do throws(ChartFailure) { metadata = try ChartMetadata.parse(source) } catch {
      return try add(error.prefixed("unable to parse YAML\n\t"), "Chart.yaml")
    }
    let untyped: Value = try Decoding.yaml(source)
    func text(_ key: String) -> String { metadata[key]?.string ?? "" }
    func report(_ message: String?, if condition: Bool = true, as severity: Severity = .error) {
      if condition, let message { add(severity, "Chart.yaml", message) }
    }
    func checkType(of key: String) {
      guard let value = untyped[key], value.string == nil else { return }
      let type: String =
        if value.isNull {
          "<nil>"
        } else if value.bool != nil {
          "bool"
        } else {
          "float64"
        }
      report("\(key) should be of type string but it's of type \(type)")
    }
    let name = text("name")
    let api = text("apiVersion")
    let version = text("version")
    if let key: String = ChartMetadata.unknownKey(in: untyped) {
      let problem: String = Decoding.yamlPrefix + "json: unknown field \(goQuoted(key))"
      report("failed to strictly parse chart metadata file\n\t" + problem, as: .warning)
    }
    report("name is required", if: name.isEmpty)
    report("chart name \(goQuoted(name)) is invalid", if: name.contains("/"))
    report(
      "apiVersion \(api.isEmpty ? "is required" : "'\(api)' is not valid"). "
        + "The value must be either \"v1\" or \"v2\"", if: api != "v1" && api != "v2")
    checkType(of: "version")
    let parsed = SemanticVersion(version)
    report(
      version.isEmpty ? "version is required" : "version '\(version)' is not a valid SemVer",
      if: parsed == nil)
    checkType(of: "appVersion")
    report(metadata["maintainers"]?.array?.compactMap(Self.problem(ofMaintainer:)).first)
    if let source = metadata["sources"]?.array?.compactMap(\.string).first(where: Self.isNotURL) {
      report("invalid source URL '\(source)'")
    }
    let icon: String = text("icon")
    report("icon is recommended", if: icon.isEmpty, as: .info)
    report("invalid icon URL '\(icon)'", if: !icon.isEmpty && Self.isNotURL(icon))
    report(
      "chart type is not valid in apiVersion '\(api)'. It is valid in apiVersion 'v2'",
      if: api != "v2" && !text("type").isEmpty)
    report(
      "dependencies are not valid in the Chart file with apiVersion '\(api)'. "
        + "They are valid in apiVersion 'v2'", if: api != "v2" && metadata["dependencies"] != nil)
    report(
      "version '\(version)' is not a valid SemVerV2", if: parsed?.description != version,
      as: .warning)
  }

  private static func problem(ofMaintainer entry: Value) -> String? {
    if entry.isNull { return "a maintainer entry is empty" }
    guard let name: String = entry["name"]?.string else { return "each maintainer requires a name" }
    if let email: String = entry["email"]?.string {
      let parts: [Substring] = email.split(separator: "@", omittingEmptySubsequences: false)
      if parts.count != 2 || parts[0].isEmpty || !isDomain(parts[1])
        || email.contains(where: " <>(),:;".contains)
      {
        return "invalid email '\(email)' for maintainer '\(name)'"
      }
    }
    guard let url: String = entry["url"]?.string else { return nil }
    let isValid: Bool =
      ["http://", "https://", "ftp://"].contains(where: url.hasPrefix)
      || !url.contains("://") && isDomain(url.prefix { $0 != "/" })
    return isValid && !url.contains(" ") ? nil : "invalid url '\(url)' for maintainer '\(name)'"
  }

  private static func isDomain(_ text: Substring) -> Bool {
    text.split(separator: ".").count > 1 && !text.contains("..")
  }

  /// A URL has a scheme, and no space in its host.
  private static func isNotURL(_ text: String) -> Bool {
    let rest: Substring = text.drop { $0.isLetter || $0.isNumber || "+-.".contains($0) }
    return text.first?.isLetter != true || rest.first != ":"
      || rest.dropFirst(3).prefix { $0 != "/" }.contains(" ")
  }
}
