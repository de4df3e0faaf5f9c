import Cluster
import Tree

/// Describes any kind without a dedicated describer, including custom resources, by listing every
/// field.
struct GenericDescriber: KindDescriber {
  let kinds: [String] = []

  func describe(
    _ tree: Value, _ page: inout Description, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    page.nameAndNamespace(tree)
    page.labelsAndAnnotations(tree)
    members(tree.object ?? Fields(), "", 0, &page)
  }

  private static let skipped = [
    ".metadata.managedFields", ".metadata.name", ".metadata.namespace", ".metadata.labels",
    ".metadata.annotations",
  ]

  private func members(_ members: Fields, _ prefix: String, _ level: Int, _ page: inout Description)
  {
    for (name, value) in members {
      let path = prefix + "." + name
      if Self.skipped.contains(path) { continue }
      let title = Self.title(name)
      switch value {
      case .object(let inner):
        page.line(title + ":", level: level)
        self.members(inner, path, level + 1, &page)
      case .array(let items):
        page.line(title + ":", level: level)
        for item in items {
          if case .object(let inner) = item {
            self.members(inner, path, level + 1, &page)
          } else {
            page.line(item.goPrinted, level: level + 1)
          }
        }
      default: page.field(title, value.goPrinted, level: level)
      }
    }
  }

  /// Converts `creationTimestamp` to `Creation Timestamp`. A name with characters other than
  /// letters and hyphens is unchanged.
  static func title(_ name: String) -> String {
    guard name.allSatisfy({ $0.isLetter || $0 == "-" }) else { return name }
    let acronyms = ["API", "URL", "UID", "OSB", "GUID"]
    return words(name).map { word in
      let upper = word.uppercased()
      return acronyms.contains(upper) ? upper : word.prefix(1).uppercased() + word.dropFirst()
    }.joined(separator: " ")
  }

  private enum CharacterClass {
    case lowercase, uppercase, other

    init(_ character: Character) {
      if character.isLowercase {
        self = .lowercase
      } else if character.isUppercase {
        self = .uppercase
      } else {
        self = .other
      }
    }
  }

  /// Splits a camel-case name as the Go library does. The last capital of a run starts the next
  /// word, so `podIPs` gives `pod`, `I`, `Ps`.
  private static func words(_ name: String) -> [String] {
    var runs: [[Character]] = []
    var previousClass: CharacterClass?
    for letter in name {
      let letterClass = CharacterClass(letter)
      if letterClass == previousClass {
        runs[runs.count - 1].append(letter)
      } else {
        runs.append([letter])
      }
      previousClass = letterClass
    }
    for index in runs.indices.dropLast()
    where runs[index][0].isUppercase && runs[index + 1][0].isLowercase {
      if let capital = runs[index].popLast() { runs[index + 1].insert(capital, at: 0) }
    }
    return runs.filter { !$0.isEmpty }.map { String($0) }
  }
}
