import Cluster
import Files
import Flags
import Manifest
import Messages
import Resources
import Tree

// Turns the input of `-f` and `-k` into objects, for every verb that accepts manifests.
//
// It also records where each object came from, which only the `why` command uses. A
// `ManifestLayer` is one file's contribution to an object: first its definition, then any kustomize
// patches. An `Origin` is the file and line of one field. `system.explain` records the cause of an
// error, and `system.report` tells the learner about something that is not simulated.
extension KubectlSession {
  /// Returns the objects from `-f` or `-k` in order, with Lists expanded. Fails on any read error.
  package mutating func manifests(_ flags: ParsedFlags) throws(Halt) -> [ManifestObject] {
    let read = try readManifests(flags)
    if let halt = Problem.halt(read.problems) { throw halt }
    return read.objects
  }

  /// Returns the readable objects and the errors for the rest, so that `apply` and `create` can
  /// process the objects before they report the errors.
  package mutating func readManifests(
    _ flags: ParsedFlags
  ) throws(Halt) -> (objects: [ManifestObject], problems: [Problem]) {
    let folder = flags.string("kustomize")
    if !folder.isEmpty {
      if flags.isSet("filename") { throw fail("only one of -f or -k can be specified") }
      var objects: [ManifestObject] = []
      var problems: [Problem] = []
      for object in try Kustomization.build(folder, &self) {
        try appendObjects(object.tree, nil, object.layers, folder, flags, &objects, &problems)
      }
      return (objects, problems)
    }
    let found = try manifestTexts(flags)
    if let problem = try schemaDownloadProblem(for: found.texts.map(\.source), flags) {
      return ([], [problem])
    }
    let read = try objects(in: found.texts, flags)
    return (read.objects, found.problems + read.problems)
  }

  private static func validates(_ flags: ParsedFlags) -> Bool {
    flags.isKnown("validate") && ["strict", "true", "warn"].contains(flags.string("validate"))
  }

  /// Returns an error if validation is on and the server's OpenAPI schema cannot be downloaded.
  /// kubectl then rejects every file.
  private mutating func schemaDownloadProblem(
    for sources: [String], _ flags: ParsedFlags
  ) throws(Halt) -> Problem? {
    guard let source = sources.first, Self.validates(flags),
      let status = try getNonResource("/openapi/v2?timeout=32s").failure
    else { return nil }
    return .message(
      "error validating \(goQuoted(source)): error validating data: failed to download openapi: \(status.errorText); if you choose to ignore these errors, turn validation off with --validate=false"
    )
  }

  /// Parses the objects in manifest texts. Each `source` is a path, a URL or `STDIN`.
  mutating func objects(
    in texts: [(source: String, text: String)], _ flags: ParsedFlags
  ) throws(Halt) -> (objects: [ManifestObject], problems: [Problem]) {
    var objects: [ManifestObject] = []
    var problems: [Problem] = []
    // Newer releases read text that starts with `{` as YAML if it is not JSON.
    let fallsBack: Bool = release.has(.yamlFallback)
    for (source, text) in texts {
      let read = system.manifest(reading: text, fallsBackToYAML: fallsBack)
      for document in read.documents {
        let layer = ManifestLayer(
          .definition, file: source == "STDIN" ? nil : source, text: text, tree: document.value)
        try appendObjects(document.value, document, [layer], source, flags, &objects, &problems)
      }
      if let error = read.error {
        system.explain(YAMLMistake.reason(in: text, named: source))
        problems.append(.message(error.report(of: source)))
      }
    }
    return (objects, problems)
  }

  /// True when the verb decodes objects into Go structs, and so knows only kubectl's built-in kinds.
  private var decodesTyped: Bool {
    ["rollout", "expose", "set", "autoscale"].contains(verb.path.first)
  }

  /// Appends a document's object, or the items of a List, to `objects`. An object that cannot be
  /// decoded or mapped to a kind adds to `problems` instead.
  /// - Parameter document: The line numbers of the fields. Nil for List items and kustomize output.
  private mutating func appendObjects(
    _ tree: Value, _ document: ManifestDocument?, _ layers: [ManifestLayer], _ source: String,
    _ flags: ParsedFlags,
    _ objects: inout [ManifestObject], _ problems: inout [Problem]
  ) throws(Halt) {
    guard case .object = tree else {
      if Self.validates(flags) {
        return problems.append(
          .message(
            "error validating \(goQuoted(source)): error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false"
          ))
      }
      problems.append(
        .message(
          "unable to decode \(goQuoted(source)): json: cannot unmarshal \(tree.typeName) into Go value of type unstructured.detector"
        ))
      return
    }
    var tree = tree
    func origin(_ field: String) -> Origin? {
      layers.first?.file.map {
        Origin(field, from: .file($0, line: document?.position(of: field)?.line))
      }
    }
    // The document must name its type.
    let kind = tree["kind"]?.string ?? ""
    let version = tree["apiVersion"]?.string ?? ""
    if let problem = missingTypeProblem(kind, version, tree, source, flags) {
      let keys: String = tree.object?.names.joined(separator: ", ") ?? ""
      system.explain(
        Reason(
          .command, .missing(.field(version.isEmpty ? "apiVersion" : "kind")),
          Text(
            "A manifest needs the keys apiVersion and kind, but a document in \(source) has \(keys)",
            "清单必须有 apiVersion 和 kind 两个键，但 \(source) 中的一个文档只有 \(keys)"),
          fix: tree.has("services")
            ? Text(
              "This is a Compose file: run it with docker compose, or rewrite it as manifests",
              "这是 Compose 文件：请用 docker compose 运行，或改写成清单")
            : Text("Add them, or correct their spelling", "补上它们，或改正拼写")))
      if FilePath.split("/" + source).name.hasPrefix("kustomization.") { explainKustomization() }
      problems.append(problem)
      return
    }
    if kind.hasSuffix("List"), let items = tree["items"]?.array {
      system.report(DesktopLimitations.limitation(ofList: items))
      for item in items {
        let itemLayers: [ManifestLayer] = layers.prefix(1).map {
          ManifestLayer(.definition, file: $0.file, text: $0.text, tree: item)
        }
        try appendObjects(item, nil, itemLayers, source, flags, &objects, &problems)
      }
      return
    }
    // kubectl decodes only the metadata itself, and leaves the other fields to the server.
    do throws(DecodingFailure) { _ = try Metadata(tree: tree["metadata"] ?? .emptyObject) } catch {
      let fault: ManifestCheck.Fault? = self.kind(apiVersion: version, kind: kind).flatMap {
        ManifestCheck(type: kinds()[$0], manifest: tree, minor: release.minor).schemaFaults().first
      }
      system.explain(fault.map { $0.reason().from(origin($0.field)) })
      var failure = error
      failure.path.insert("metadata", at: 0)
      return problems.append(.message("unable to decode \(goQuoted(source)): \(failure.message)"))
    }
    let name = tree["metadata"]?["name"]?.string ?? ""
    let objectNamespace = tree["metadata"]?["namespace"]?.string ?? ""
    // The server must serve the kind.
    guard let index = self.kind(apiVersion: version, kind: kind) else {
      if decodesTyped {
        problems.append(
          .message(
            "unable to decode \(goQuoted(source)): no kind \(goQuoted(kind)) is registered for version \(goQuoted(version)) in scheme \"pkg/scheme/scheme.go:28\""
          ))
        return
      }
      explainUnknown(kind: kind, version: version, origin: origin)
      NewerFeatures.report(kind: kind, &system)
      // Tutorials may assume Traefik, which some desktop clusters include.
      system.report(DesktopLimitations.limitation(ofAPIVersion: version))
      problems.append(
        .message(
          "resource mapping not found for name: \(goQuoted(name)) namespace: \(goQuoted(objectNamespace)) from \(goQuoted(source)): no matches for kind \(goQuoted(kind)) in version \(goQuoted(version))\nensure CRDs are installed first"
        ))
      return
    }
    // The object's namespace must agree with `-n`, and defaults to the session's.
    let resource = resource(index)
    if resource.isNamespaced {
      if isNamespaceSet, !objectNamespace.isEmpty, objectNamespace != namespace {
        system.explain(
          Reason(
            .command,
            .mismatch(.field("metadata.namespace"), wanted: objectNamespace, found: namespace),
            Text(
              "\(source) has metadata.namespace \(objectNamespace), but the command has -n \(namespace)",
              "\(source) 的 metadata.namespace 是 \(objectNamespace)，但命令指定了 -n \(namespace)"),
            fix: Text("Remove one of the two", "去掉其中一个")
          ).from(origin("metadata.namespace")))
        problems.append(
          .message(
            "the namespace from the provided object \(goQuoted(objectNamespace)) does not match the namespace \(goQuoted(namespace)). You must pass '--namespace=\(objectNamespace)' to perform this operation."
          ))
        return
      }
      // With `--local` the object is only printed, never sent, so no namespace is added.
      let isLocal = flags.isKnown("local") && flags.bool("local")
      if objectNamespace.isEmpty, !isLocal {
        tree.set("metadata", "namespace", to: .string(namespace))
      }
    }
    let effectiveNamespace = objectNamespace.isEmpty ? namespace : objectNamespace
    // Only autoscalers are served in a second, older version, so the key needs no kind. Later
    // requests for this object use the manifest's version.
    if version != resource.apiVersion {
      olderVersions[ObjectKey(effectiveNamespace, name)] = version
    }
    objects.append(
      ManifestObject(
        tree: tree, source: source, kind: index, resource: resource,
        namespace: resource.isNamespaced ? effectiveNamespace : "", document: document))
    // `sources` attaches the layers to the request that later sends this object.
    if let object = objects.last { sources?.add(layers, of: object) }
  }

  /// Returns the error for a missing `kind` or `apiVersion`, or nil if both are set. The wording
  /// depends on whether validation is on.
  private func missingTypeProblem(
    _ kind: String, _ version: String, _ tree: Value, _ source: String, _ flags: ParsedFlags
  ) -> Problem? {
    var missing: [String] = []
    if version.isEmpty { missing.append("apiVersion not set") }
    if kind.isEmpty { missing.append("kind not set") }
    if missing.isEmpty { return nil }
    if Self.validates(flags) {
      let list = missing.count == 1 ? missing[0] : "[\(missing.joined(separator: ", "))]"
      return .message(
        "error validating \(goQuoted(source)): error validating data: \(list); if you choose to ignore these errors, turn validation off with --validate=false"
      )
    }
    let part = kind.isEmpty ? "Kind" : "apiVersion"
    return .message(
      "unable to decode \(goQuoted(source)): Object '\(part)' is missing in '\(tree.json(escapingHTML: false))'"
    )
  }
}
