import Tree

/// Splits a template's output into manifests and hooks.
extension Rendering {
  private static let events: [String] = [
    "pre-install", "post-install", "pre-delete", "post-delete", "pre-upgrade", "post-upgrade",
    "pre-rollback", "post-rollback", "test",
  ]

  /// Splits at `---` at the start of a line and drops the white space around it.
  /// As in Helm 4.2, the last document keeps its trailing white space.
  package static func documents(in text: String) -> [String] {
    func isSpace(_ byte: UInt8) -> Bool { byte == 32 || (9...13).contains(byte) }
    var documents: [String] = []
    var current: String = ""
    var isAtStart: Bool = true
    for line in text.components("\n") {
      var rest: Substring.UTF8View = line[...].utf8
      if current.isEmpty { rest = rest.drop(while: isSpace) }
      // A separator that directly follows another one is part of the next document.
      if isAtStart || !current.isEmpty, rest.starts(with: "---".utf8) {
        var kept: Substring.UTF8View = current[...].utf8
        while let last: UInt8 = kept.last, isSpace(last) { kept = kept.dropLast() }
        if !kept.isEmpty { documents.append(String(Substring(kept))) }
        current = ""
        isAtStart = false
        rest = rest.dropFirst(3).drop(while: isSpace)
      }
      if !current.isEmpty { current += "\n" }
      current += Substring(rest)
      if !current.isEmpty { isAtStart = false }
    }
    return current.isEmpty ? documents : documents + [current]
  }

  /// True if Helm can split a template's output into manifests.
  package static func accepts(_ output: String) -> Bool {
    var rendering = Rendering()
    return (try? rendering.addDocuments(of: ChartFile(path: "", content: output))) != nil
  }

  mutating func addDocuments(of file: ChartFile) throws(ChartFailure) {
    for text in Self.documents(in: file.content) {
      do throws(ChartFailure) { try add(text, source: file.path) } catch {
        throw error.prefixed("YAML parse error on \(file.path): ")
      }
    }
  }

  private mutating func add(_ text: String, source: String) throws(ChartFailure) {
    let head: Fields = try Decoding.object(Decoding.yaml(text), "util.SimpleHead")
    _ = try Decoding.string(head["apiVersion"], field: "SimpleHead.apiVersion")
    let kind: String = try Decoding.string(head["kind"], field: "SimpleHead.kind")
    let metadata: Fields = try Decoding.object(
      head["metadata"],
      #"struct { Name string "json:\"name\""; Annotations map[string]string "json:\"annotations\"" }"#,
      field: "SimpleHead.metadata")
    let field: String = ".metadata.annotations"
    var annotations: [String: String] = [:]
    for (key, value) in try Decoding.object(
      metadata["annotations"], "map[string]string", field: field)
    {
      annotations[key] = try Decoding.string(value, field: field)
    }
    let manifest = RenderedManifest(
      source: source, text: text, kind: kind,
      name: try Decoding.string(metadata["name"], field: ".metadata.name"))
    guard let hook: String = annotations["helm.sh/hook"] else { return manifests.append(manifest) }
    func words(_ list: String) -> [String] { list.components(",").map { $0.trimmed.lowercased() } }
    let events: [String] = words(hook).map { $0 == "test-success" ? "test" : $0 }
    guard events.allSatisfy(Self.events.contains) else {
      return warnings.append("level=INFO msg=\"skipping unknown hooks\" hookTypes=\(hook.logValue)")
    }
    hooks.append(
      RenderedHook(
        manifest: manifest, events: events,
        weight: Int(annotations["helm.sh/hook-weight"] ?? "") ?? 0,
        deletePolicies: annotations["helm.sh/hook-delete-policy"].map(words) ?? []))
  }
}
