import Tree

/// The kubectl command and the manifest behind a request. Only `why` uses it; it is not part of the
/// simulated request.
public struct RequestSource: Hashable, Sendable {
  /// The command line, without arguments that may hold a secret.
  public var words: [String]
  public let place: Place
  /// The working directory.
  public let folder: String
  /// The directory that `-k` names.
  public var kustomization: String?
  /// The values of `--from-file`.
  public var dataFiles: [String] = []
  /// The object's definition, then each kustomize step that changed it. Empty without a manifest.
  public var layers: [ManifestLayer] = []
  /// True if the command continues when an object that it reads or deletes does not exist.
  public var toleratesAbsence: Bool = false

  public init(_ words: [String], at place: Place, in folder: String) {
    self.words = words
    self.place = place
    self.folder = folder
  }
}

/// One file's contribution to an object: its definition, a patch, or a kustomization.
public struct ManifestLayer: Hashable, Sendable {
  public enum Role: Hashable, Sendable {
    case definition
    case patch
    /// The keys of a kustomization that may have made the change.
    case sections([String])
  }

  /// The path or URL, relative to the command's folder; nil for standard input.
  public let file: String?
  /// The whole file as it was read.
  public let text: String
  public let role: Role
  /// The object after this layer.
  public let tree: Value

  public init(_ role: Role, file: String?, text: String, tree: Value) {
    self.role = role
    self.file = file
    self.text = text
    self.tree = tree
  }
}
