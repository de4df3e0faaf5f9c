import Manifest
import Resources
import Tree

/// An object from a manifest, with its kind resolved against the API server.
package struct ManifestObject: Sendable {
  package var tree: Value
  /// The path or URL as given on the command line, or `STDIN`.
  package var source: String
  package var kind: Int
  package var resource: Resource
  /// The object's namespace, defaulting to the session's. Empty for cluster-scoped kinds.
  package var namespace: String
  /// The source positions of its fields. Nil for a List item or kustomize output.
  package var document: ManifestDocument?

  package var name: String { tree["metadata"]?["name"]?.string ?? "" }
}
