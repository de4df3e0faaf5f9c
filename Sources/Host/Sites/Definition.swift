extension Sites {
  /// A column of a kind's table, as a definition has it.
  static let age = "{name: Age, type: date, jsonPath: .metadata.creationTimestamp}"

  /// A CustomResourceDefinition with one version, ready to be followed by another.
  static func definition(
    _ kind: String, _ plural: String, group: String, version: String, short: String = "",
    isNamespaced: Bool = true, hasStatus: Bool = true, category: String = "",
    annotations: String = "{}", columns: [String], schema: String
  ) -> String {
    """
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: \(plural).\(group)
      annotations: \(annotations)
    spec:
      group: \(group)
      scope: \(isNamespaced ? "Namespaced" : "Cluster")
      names:
        kind: \(kind)
        listKind: \(kind)List
        plural: \(plural)
        singular: \(kind.lowercased())
        shortNames: [\(short)]
        categories: [\(category)]
      versions:
      - name: \(version)
        served: true
        storage: true
        subresources: {\(hasStatus ? "status: {}" : "")}
        additionalPrinterColumns:
    \(columns.map { "    - " + $0 }.joined(separator: "\n"))
        schema:
          openAPIV3Schema:
    \(indented(schema, by: 8))
    ---

    """
  }

  /// Every line of a text so many columns further in; empty lines are left out.
  static func indented(_ text: String, by width: Int = 2) -> String {
    text.split(separator: "\n").map { String(repeating: " ", count: width) + $0 }
      .joined(separator: "\n")
  }
}
