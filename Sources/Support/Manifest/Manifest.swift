import Tree

/// The input that kubectl reads from a file or standard input: a sequence of objects in YAML or
/// JSON.
package struct Manifest: Sendable {
  package var documents: [ManifestDocument]

  /// Parses like kubectl's `YAMLOrJSONDecoder`: as JSON if the first character is `{`, and
  /// otherwise as YAML split at lines that begin with `---`. Empty documents are skipped.
  package init(parsing text: String) throws(ManifestError) {
    let reader = Manifest.reading(text)
    if let error = reader.error { throw error }
    documents = reader.documents
  }

  /// Reads a file that goes straight to go-yaml, as kustomize's files and patch files do. Bytes that are not UTF-8 are an
  /// error, and in UTF-16 the `---` between documents goes unnoticed, so only the first is read.
  package init(yamlFile text: String) throws(ManifestError) {
    let reader = Manifest.readingYAML(text.decodingByteOrderMark.bytes)
    if var error = reader.error {
      error.message = error.message.replacing("error converting YAML to JSON: ", with: "")
      throw error
    }
    documents = text.isUTF16 ? Array(reader.documents.prefix(1)) : reader.documents
  }

  /// Returns the documents before the first invalid one, with its error. kubectl acts on those
  /// documents before it reports the error.
  ///
  /// - Parameter fallsBackToYAML: Whether invalid JSON is parsed as YAML, unless it follows two
  ///   JSON documents.
  package static func reading(
    _ text: String, fallsBackToYAML: Bool = false
  ) -> (documents: [ManifestDocument], error: ManifestError?) {
    // kubectl decodes every file with `unicode.BOMOverride` over a UTF-8 decoder.
    let decoded = text.decodingByteOrderMark
    let bytes = Array(
      (decoded.isValidUTF8 ? decoded : String(decoding: decoded.bytes, as: UTF8.self)).utf8)
    let first = bytes.first { ![0x20, 0x09, 0x0A, 0x0D].contains($0) }
    return first == UInt8(ascii: "{") ? readingJSON(bytes, fallsBackToYAML) : readingYAML(bytes)
  }

  private static func readingYAML(
    _ bytes: [UInt8]
  ) -> (documents: [ManifestDocument], error: ManifestError?) {
    var splitter = DocumentSplitter(bytes)
    var documents: [ManifestDocument] = []
    do throws(ManifestError) {
      while let part = try splitter.next() {
        let document = try ManifestDocument(part)
        if document.value != .null { documents.append(document) }
      }
    } catch {
      return (documents, error)
    }
    return (documents, nil)
  }

  private static func readingJSON(
    _ bytes: [UInt8], _ fallsBackToYAML: Bool
  ) -> (documents: [ManifestDocument], error: ManifestError?) {
    var reader = JSONReader(bytes)
    var documents: [ManifestDocument] = []
    while true {
      let start: Int = reader.offset
      do throws(JSONError) {
        guard let value = try reader.next() else { return (documents, nil) }
        if value == .null { continue }
        do throws(ManifestError) {
          documents.append(ManifestDocument(try value.roundedToFloat64()))
        } catch {
          return (documents, error)
        }
      } catch {
        if fallsBackToYAML, documents.count < 2 {
          let blankLines: [UInt8] = bytes[..<start].filter { $0 == UInt8(ascii: "\n") }
          let rest = readingYAML(blankLines + bytes[start...])
          // If the document is not valid YAML either, report the JSON error.
          if rest.error == nil || !rest.documents.isEmpty {
            return (documents + rest.documents, rest.error)
          }
        }
        let message =
          error.isTruncated ? "unexpected EOF" : "json: offset \(error.offset): \(error.message)"
        return (documents, ManifestError(message: message, line: nil))
      }
    }
  }
}

extension Value {
  /// Rounds non-integers to float64, as kubectl does, and rejects numbers outside that range.
  fileprivate func roundedToFloat64() throws(ManifestError) -> Value {
    switch self {
    case .decimal(let text):
      guard let number = DecimalText(text.utf8) else {
        throw ManifestError(
          message: "json: cannot unmarshal number \(text) into Go value of type float64",
          line: nil, isDecodingError: true)
      }
      return Value(yamlDecimal: YAMLResolver.float64(number.json))
    case .array(let items):
      var kept: [Value] = []
      for item in items { kept.append(try item.roundedToFloat64()) }
      return .array(kept)
    case .object(let fields):
      var kept = Fields()
      for (name, value) in fields { kept[name] = try value.roundedToFloat64() }
      return .object(kept)
    default: return self
    }
  }
}

/// The reason why a manifest cannot be read.
package struct ManifestError: Error, Hashable, Sendable, CustomStringConvertible {
  package var message: String
  /// The line in the file, counted from 1. Line numbers in `message` are relative to the document.
  package var line: Int?
  /// True if the JSON is valid, but a value does not fit its Go type.
  package var isDecodingError = false

  /// The error as kubectl prints it for a file.
  package func report(of file: String) -> String {
    isDecodingError
      ? "unable to decode \(goQuoted(file)): \(message)" : "error parsing \(file): \(message)"
  }

  package var description: String { message }
}

/// One document of a manifest, with the source positions of its nodes.
package struct ManifestDocument: Sendable {
  package var value: Value
  /// The line of the file on which the document starts, counted from 1.
  package var firstLine = 1
  private(set) var tree = YAMLTree()

  /// Creates a document without source positions.
  package init(_ value: Value) { self.value = value }

  init(_ part: DocumentSplitter.Part) throws(ManifestError) {
    do throws(YAMLError) {
      tree = try YAMLComposer.compose(part.text)
      value = try YAMLResolver.value(of: tree)
      firstLine = part.firstLine
    } catch {
      throw ManifestError(
        message: "error converting YAML to JSON: \(error.description)",
        line: error.line.map { part.firstLine + $0 - 1 })
    }
  }

  /// The value as kustomize reads it (go-yaml v3): only `true` and `false` are booleans.
  package var kustomizeValue: Value {
    guard tree.root != nil else { return value }
    return (try? YAMLResolver.value(of: tree, keepsWords: true)) ?? value
  }

  /// The source position of a member's key or of an element.
  ///
  /// A path is written as in API errors: `spec.containers[0].image`. If it does not exist, the
  /// result is the position of its nearest existing ancestor.
  package func position(of path: String) -> TextPosition? {
    YAMLPositions(tree).position(of: path).map {
      TextPosition(line: $0.line + firstLine - 1, column: $0.column)
    }
  }
}
