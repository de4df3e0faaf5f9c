import Charts
import Cluster
import Manifest
import Messages
import Tree

/// The keys that lead to a Helm value. A list counts as one value, because Helm does not merge lists.
typealias ValuePath = [String]

/// One source of a release's values: a chart's defaults, a values file or a flag.
struct ValueLayer: Sendable {
  /// The file or flag, without a line number.
  var source: Origin.Source
  var values: Fields
  /// The flag that supplies this layer, as it can be typed again. Nil for a chart's defaults, and
  /// empty if it cannot be repeated.
  var argument: String?
  /// The file's absolute path, and its content when it was read.
  var file: ChartFile?
  /// For a subchart's defaults, the number of leading keys in each path that name the subchart.
  var depth: Int = 0
  /// The earlier revision for which it was supplied, if an upgrade reused it.
  var reusedFrom: Int?

  var isSupplied: Bool { argument != nil }

  subscript(path: ValuePath) -> Value? { Value.object(values)[path] }

  func source(of path: ValuePath) -> Origin.Source {
    guard case .file(let name, _) = source, let file else { return source }
    let inner = Array(path.dropFirst(depth))
    let document: ManifestDocument? = Manifest.reading(file.content).documents.last {
      $0.value[inner] != nil
    }
    return .file(name, line: document?.position(of: inner.dotted)?.line)
  }

  func name(of path: ValuePath) -> Text {
    let name: Text = source(of: path).name
    guard let reusedFrom else { return name }
    return Text(
      "\(name.english) (reused from revision \(reusedFrom))",
      "\(name.chinese)（沿用自修订版本 \(reusedFrom)）")
  }

  /// Returns a command that shows the value's line in the learner's file, without any credential.
  func evidence(of path: ValuePath) -> [Evidence] {
    guard reusedFrom == nil, case .file(let name, let line?) = source(of: path), let file else {
      return []
    }
    let evidence: Evidence = .line(line, of: name, file.content)
    guard self[path]?.concealed(at: path) != self[path] else { return [evidence] }
    return [Evidence(evidence.command, shows: path.last ?? "")]
  }
}

extension Evidence {
  static func line(_ number: Int, of path: String, _ content: String, from first: Int? = nil)
    -> Evidence
  {
    let range: String = first.flatMap { $0 < number ? "\($0),\(number)" : nil } ?? "\(number)"
    let line: String = content.scannedLines.dropFirst(max(0, number - 1)).first?.trimmed ?? ""
    let key = String(line.prefix { $0 != ":" })
    let hasCredential: Bool = key != line && [key].namesCredential && !line.contains("{{")
    return Evidence(
      "sed -n \(range)p \(shellQuoted(path))",
      shows: hasCredential ? key + ":" : line.publicPrefix(asValueOf: ""))
  }
}

extension [String] {
  var dotted: String { joined(separator: ".") }
}

extension Fields {
  /// The paths of all values except nonempty maps.
  var leaves: [ValuePath] {
    flatMap { key, value -> [ValuePath] in
      guard let inner: Fields = value.object, !inner.isEmpty else { return [[key]] }
      return inner.leaves.map { [key] + $0 }
    }
  }

  func setting(_ path: ArraySlice<String>, to value: Value?) -> Fields {
    guard let key: String = path.first else { return self }
    var fields: Fields = self
    fields[key] =
      path.count == 1
      ? value : .object((self[key]?.object ?? Fields()).setting(path.dropFirst(), to: value))
    return fields
  }
}

extension Value? {
  /// A normalized form, in which a number from a file equals the same number from a flag.
  var canonical: String { ChartValues.normalized(self ?? .null).json(escapingHTML: false) }

  /// Formats the value for a sentence, with credentials hidden and long text truncated.
  func shown(at path: ValuePath) -> String {
    let text: String = map { $0.concealed(at: path) }.canonical
    return text.count > 48 ? text.prefix(47) + "…" : text
  }

  /// The line of YAML that begins this value, up to any credential.
  func excerpt(at path: ValuePath) -> String {
    let line = { (value: Value) in
      ChartValues.yaml([path.last ?? "": value]).prefix { $0 != "\n" }
    }
    let value: Value = self ?? .null
    let shared = zip(line(value), line(value.concealed(at: path))).prefix { $0 == $1 }
    return String(shared.map(\.0)).trimmed
  }
}

extension Text {
  /// The Chinese text, with a space added next to an ASCII first or last character, for use in the
  /// middle of a sentence.
  var spaced: String {
    (chinese.first?.isASCII == true ? " " : "") + chinese
      + (chinese.last?.isASCII == true ? " " : "")
  }
}

extension String {
  /// A flag such as `--set a=1,password=2`, with its credentials hidden.
  var withoutCredentials: String {
    split(separator: ",", omittingEmptySubsequences: false).map { setting in
      guard let equals = setting.firstIndex(of: "=") else { return String(setting) }
      let path: ValuePath = setting[..<equals].split { ". '".contains($0) }.map(String.init)
      let value = String(setting[equals...].dropFirst())
      let shown: String = value.concealed(asValueOf: path.namesCredential ? "secret" : "")
      let closingQuote: String = value.hasSuffix("'") && !shown.hasSuffix("'") ? "'" : ""
      return setting[...equals] + shown + closingQuote
    }.joined(separator: ",")
  }
}
