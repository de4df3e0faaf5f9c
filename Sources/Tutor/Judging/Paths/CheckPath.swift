import Narration
import Tree

/// The `path` of a check.
enum CheckPath {
  /// Only names and indexes. Unlike in JSONPath, a name can have any characters.
  case plain(String)
  case query(JSONPath)
  case invalid(JSONPathError)

  init(_ text: String) {
    guard Self.isQuery(text) else {
      self = .plain(text)
      return
    }
    do throws(JSONPathError) { self = .query(try JSONPath(parsing: "{\(text)}")) } catch {
      self = .invalid(error)
    }
  }

  /// True for a path with a wildcard, a recursive descent, or brackets around anything but digits.
  static func isQuery(_ text: String) -> Bool {
    let brackets: ArraySlice<Substring> = text.split(
      separator: "[", omittingEmptySubsequences: false
    ).dropFirst()
    return text.contains("*") || text.replacing("\\.", with: "_").contains("..")
      || brackets.contains { $0.drop(while: \.isNumber).first != "]" }
  }

  /// True if the path can select several values.
  var isPlural: Bool {
    guard case .query(let path) = self else { return false }
    return path.nodes.contains(where: \.isPlural)
  }

  /// The selected value, or the list of them for a plural path. Nil if nothing is selected.
  func value(in tree: Value) -> Value? {
    switch self {
    case .plain(let text): return tree.value(at: text)
    case .invalid: return nil
    case .query(let path):
      guard let found = (try? path.results(in: tree))?.first, !found.isEmpty else { return nil }
      return isPlural ? .array(found) : found[0]
    }
  }

  /// The text that a `Comparison` tests. Spaces separate several values, as in kubectl's output.
  func text(in tree: Value) -> String? {
    guard let value = value(in: tree) else { return nil }
    return isPlural ? value.array?.map(\.brief).joined(separator: " ") : value.brief
  }
}

extension JSONPath.Node {
  fileprivate var isPlural: Bool {
    switch self {
    case .list(let nodes): nodes.contains(where: \.isPlural)
    case .array(let bounds): !bounds.isSingle
    case .filter, .wildcard, .recursive, .union: true
    case .text, .field, .literal, .identifier: false
    }
  }
}
