import Cluster
import Files
import Manifest
import Snapshots
import Timeline
import Tree

/// The current state of a file that a command read earlier.
struct SourceFile {
  /// A path that is valid in the learner's current directory.
  let name: String
  /// The current contents. Nil if the session has not seen the file since the command read it.
  let text: String?
  let place: Place

  /// Returns `command` run on this file as evidence, or nothing if the file is in a container.
  func evidence(_ command: String, shows excerpt: String) -> [Evidence] {
    if case .container = place { return [] }
    return [.on(place.machineName, command + " " + shellQuoted(name), shows: excerpt)]
  }
}

/// Caches parsed manifests for one investigation, because one file may define many objects.
final class ManifestCache {
  /// Larger manifests are not parsed, so their fields get no line numbers.
  private static let byteLimit: Int = 100_000
  private var parsed: [(text: String, documents: [ManifestDocument])] = []

  /// Empty if the text is invalid or too large.
  func documents(in text: String) -> [ManifestDocument] {
    guard text.utf8.count <= Self.byteLimit else { return [] }
    if let known = parsed.last(where: { $0.text == text }) { return known.documents }
    let (documents, error) = Manifest.reading(text, fallsBackToYAML: true)
    parsed.append((text, error == nil ? documents : []))
    return error == nil ? documents : []
  }

  /// The document that defines the same object as a manifest; nil if that is ambiguous.
  func document(like manifest: Value, in text: String) -> ManifestDocument? {
    let named: [ManifestDocument] = documents(in: text).filter {
      $0.value.definesSameName(as: manifest)
    }
    if named.count == 1 { return named[0] }
    let path: [String] = ["metadata", "namespace"]
    let local: [ManifestDocument] = named.filter { $0.value[path] == manifest[path] }
    return local.count == 1 ? local[0] : local.last { $0.value == manifest }
  }
}

extension ManifestDocument {
  /// The line of a field, or of the block in which it belongs.
  func line(of path: FieldPath) -> Int? {
    let plain: [String] = ["stringData"] + path.names.dropFirst()
    let isEncoded: Bool = path.names.first == "data" && value[plain] != nil
    return position(of: (isEncoded ? FieldPath(plain) : path).nearest(in: value).path.text)?.line
  }
}

extension Investigation {
  /// Looks up a file that a command read in event number `event`, without reading the real disk.
  /// Returns nil for a file of a hidden setup, unless the setup left it in the home folder.
  func sourceFile(_ path: String, of source: RequestSource, readAt event: Int) -> SourceFile? {
    let isHidden: Bool = event < snapshot.timeline.start
    if path.contains("://") {
      return isHidden ? nil : SourceFile(name: path, text: nil, place: source.place)
    }
    let absolutePath: String = FilePath.absolute(path, in: source.folder)
    var text: String?
    if let node = world.fileView(at: source.place).node(at: absolutePath, world.files) {
      if let written = node.content.storedText { text = written }
    } else if source.place == .workstation {
      let diskPath: String = World.diskPath(absolutePath)
      let injections = snapshot.timeline.branch.injections.prefix(
        snapshot.timeline.position.injections)
      for case (_, .file(let file)) in injections.reversed().prefix(while: { $0.events > event })
      where file.path == diskPath {
        text = text ?? file.text
      }
    }
    if isHidden, text == nil || !FilePath.isWithin(absolutePath, ShellSession.home) { return nil }
    let folder: String = world.shellSession(at: .workstation).folder + "/"
    let isInWorkingFolder: Bool = source.place == .workstation && absolutePath.hasPrefix(folder)
    return SourceFile(
      name: isInWorkingFolder ? String(absolutePath.dropFirst(folder.count)) : absolutePath,
      text: text, place: source.place)
  }

  func sourceFile(of layer: ManifestLayer, in write: ObjectWrite) -> SourceFile? {
    guard let path = layer.file, let source = write.source else { return nil }
    return sourceFile(path, of: source, readAt: write.event)
  }

  /// Returns the line of `text` that sets a field to the same value as `layer`, or nil if there is
  /// no such line or it is ambiguous.
  func line(of path: FieldPath, in layer: ManifestLayer, text: String) -> Int? {
    let value: Value? = path.value(in: layer.tree.withEncodedData)
    if layer.role == .definition {
      guard let document = manifests.document(like: layer.tree, in: text),
        text == layer.text || path.value(in: document.value.withEncodedData) == value
      else { return nil }
      return document.line(of: path)
    }
    guard let value else { return nil }
    let lines: [Int] = manifests.documents(in: text).flatMap { document -> [Int] in
      var paths: [FieldPath] = [path]
      if path.value(in: document.value) != value {
        // A patch or kustomization may set the value under another path, so search by value.
        paths = FieldPath.fields(of: document.value).filter { field in
          if case .sections(let names) = layer.role, !names.contains(field.path.names.first ?? "") {
            return false
          }
          return switch field.path.names.last {
          case "newTag": value.plainText.hasSuffix(":" + field.value.plainText)
          case "literals": field.value.string == (path.names.last ?? "") + "=" + value.plainText
          default: field.value == value
          }
        }.map(\.path)
      }
      return paths.compactMap(document.line)
    }
    return lines.count == 1 ? lines[0] : nil
  }
}

extension [ManifestLayer] {
  /// Returns the last layer that changed a field, or else the base definition.
  func layer(setting path: FieldPath) -> ManifestLayer? {
    let index: Int? = indices.dropFirst().last {
      path.value(in: self[$0].tree) != path.value(in: self[$0 - 1].tree)
    }
    return index.map { self[$0] } ?? first
  }
}
