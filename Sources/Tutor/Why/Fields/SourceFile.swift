import Cluster
import Files
import Manifest
import Snapshots
import Timeline
import Tree

/// A file that a command has read, as it is now.
struct SourceFile {
  /// A path that works at the prompt.
  let name: String
  /// Nil if the session has seen no newer text than the command did.
  let text: String?
  let place: Place

  /// A command on the file; none if the file is in a container.
  func evidence(_ command: String, shows excerpt: String) -> [Evidence] {
    if case .container = place { return [] }
    return [.on(place.machineName, command + " " + shellQuoted(name), shows: excerpt)]
  }
}

/// Parses each text once during an investigation, however many objects it defines.
final class ManifestCache {
  /// Larger texts get no line numbers.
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
    return place(of: (isEncoded ? FieldPath(plain) : path).nearest(in: value).path.text)?.line
  }
}

extension Investigation {
  /// Never reads the disk. Nil for a file of a hidden setup, unless that was left in the home folder.
  func sourceFile(_ path: String, of source: RequestSource, readAt event: Int) -> SourceFile? {
    let isHidden: Bool = event < snapshot.timeline.start
    if path.contains("://") {
      return isHidden ? nil : SourceFile(name: path, text: nil, place: source.place)
    }
    let whole: String = FilePath.absolute(path, in: source.folder)
    var text: String?
    if let node = world.fileView(at: source.place).node(at: whole, world.files) {
      if case .text(let written) = node.content { text = written }
    } else if source.place == .workstation {
      let diskPath: String = World.diskPath(whole)
      let injections = snapshot.timeline.branch.injections.prefix(
        snapshot.timeline.place.injections)
      for case (_, .file(let file)) in injections.reversed().prefix(while: { $0.events > event })
      where file.path == diskPath {
        text = text ?? file.text
      }
    }
    if isHidden, text == nil || !FilePath.isWithin(whole, ShellSession.home) { return nil }
    let folder: String = world.memory(at: .workstation).folder + "/"
    let isNear: Bool = source.place == .workstation && whole.hasPrefix(folder)
    return SourceFile(
      name: isNear ? String(whole.dropFirst(folder.count)) : whole, text: text, place: source.place)
  }

  func sourceFile(of layer: ManifestLayer, in write: ObjectWrite) -> SourceFile? {
    guard let path = layer.file, let source = write.source else { return nil }
    return sourceFile(path, of: source, readAt: write.event)
  }

  /// The line at which a text sets a field as the layer did; nil if it does not, or that is ambiguous.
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
  /// The last layer that changed a field, else the definition.
  func layer(setting path: FieldPath) -> ManifestLayer? {
    let index: Int? = indices.dropFirst().last {
      path.value(in: self[$0].tree) != path.value(in: self[$0 - 1].tree)
    }
    return index.map { self[$0] } ?? first
  }
}
