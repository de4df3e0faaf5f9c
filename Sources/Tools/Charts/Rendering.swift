import Tree

/// One YAML document that a template produced.
package struct RenderedManifest: Hashable, Sendable {
  /// The path in `# Source:`, such as `web/templates/service.yaml`.
  package var source: String
  /// The document, exactly as Helm prints it between the `# Source:` line and one more newline.
  package var text: String
  /// Empty if the document has no kind.
  package var kind: String
  package var name: String
}

/// A document with the `helm.sh/hook` annotation.
package struct RenderedHook: Hashable, Sendable {
  package var manifest: RenderedManifest
  /// Such as `pre-install` and `test`.
  package var events: [String]
  package var weight: Int
  /// As annotated; Helm treats none as `before-hook-creation`.
  package var deletePolicies: [String]
}

/// The result of `Chart.render(values:options:)`.
package struct Rendering: Sendable {
  /// In install order.
  package var manifests: [RenderedManifest] = []
  /// In the order that `helm template` prints them, not yet sorted by weight.
  package var hooks: [RenderedHook] = []
  /// The CRDs of the chart and its enabled subcharts.
  package var crds: [ChartFile] = []
  package var notes: String = ""
  /// The user's values over the defaults, as `helm get values --all` shows them.
  package var values = Fields()
  /// The warnings that Helm logs to standard error.
  package var warnings: [String] = []

  package init() {}

  /// The manifest of a release, as `helm get manifest` shows it.
  package var manifestText: String {
    manifests.map { "---\n# Source: \($0.source)\n\($0.text)\n" }.joined()
  }
}
