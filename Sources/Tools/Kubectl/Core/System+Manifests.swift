import Cluster
import Manifest

/// The ways in which kubectl reads a manifest.
private enum ManifestFormat: Equatable, Sendable {
  case yaml
  case yamlOrJSON(fallsBackToYAML: Bool)
}

// Parses each text only once, however often the program is resumed.
extension System {
  /// Like `Manifest.init(yamlFile:)`.
  mutating func manifest(yamlFile text: String) throws(ManifestError) -> Manifest {
    try parsed(text, options: ManifestFormat.yaml) { () throws(ManifestError) in
      try Manifest(yamlFile: text)
    }
  }

  /// Like `Manifest.reading`.
  mutating func manifest(reading text: String, fallsBackToYAML: Bool)
    -> (documents: [ManifestDocument], error: ManifestError?)
  {
    parsed(text, options: ManifestFormat.yamlOrJSON(fallsBackToYAML: fallsBackToYAML)) {
      Manifest.reading(text, fallsBackToYAML: fallsBackToYAML)
    }
  }
}
