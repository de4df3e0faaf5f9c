import Cluster
import Manifest
import Messages
import Tree

/// The built-in worlds in `Data/worlds`. A file is parsed only when its world is requested.
package enum Worlds {
  package struct BuiltIn: Sendable {
    package let name: String
    package let summary: Text
    package var setup: WorldSetup {
      guard let setup = named(name) else { preconditionFailure("worlds/\(name).yaml is missing") }
      return setup
    }
  }

  package static let all: [BuiltIn] = WorldIncludes.items(of: "worlds.yaml").map { entry in
    guard let name = entry["name"]?.string, let english = entry["en"]?.string,
      let chinese = entry["zh-Hans"]?.string
    else { preconditionFailure("worlds.yaml: each entry needs name, en and zh-Hans") }
    return BuiltIn(name: name, summary: Text(english, chinese))
  }

  package static func named(_ name: String) -> WorldSetup? {
    let path: String = "worlds/\(name).yaml"
    guard let text = EmbeddedFiles.text(path) else { return nil }
    do {
      let document: ManifestDocument = try StrictYAML.document(text)
      return try WorldSetup(WorldIncludes.expand(document.value), WorldFileReader(document))
    } catch {
      preconditionFailure("\(path): \(error)")
    }
  }
}
