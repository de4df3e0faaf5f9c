import Files
import Resources
import Tree

/// What the client read to create a container. Only `why` uses it.
package struct DockerSources: Hashable, Sendable {
  /// A statement in an env file.
  package struct Assignment: Hashable, Sendable {
    package let name: String
    package let value: String
    package let path: String
    package let line: Int
    /// The offsets of `NAME=` in the file's Unicode scalars.
    package let nameRange: Range<Int>

    package init(
      _ name: String, _ value: String, path: String, line: Int, nameRange: Range<Int> = 0..<0
    ) {
      self.name = name
      self.value = value
      self.path = path
      self.line = line
      self.nameRange = nameRange
    }
  }

  /// The flags of `docker run` or `docker compose run`, by their long names.
  package var flags: [String: [String]] = [:]
  /// The statements of `--env-file` or `env_file`, in order.
  package var assignments: [Assignment] = []
  /// The Compose files and env files, by absolute path.
  package var files: [String: FileNode.Content] = [:]
  /// Where the client ran, and its exported variables.
  package var place: Place = .workstation
  package var folder: String = ""
  package var shell = StringMap()

  // MARK: Compose

  /// Compose's own flags, such as `--file`.
  package var composeFlags: [String: [String]] = [:]
  /// The paths of the files that are merged, in order.
  package var composeFiles: [String] = []
  /// The files that `include` names, which have their own variables.
  package var includedFiles: [String] = []
  /// Each file before interpolation, by path. It includes those of `extends`.
  package var documents: [String: Value] = [:]
  /// The service in the canonical model. For `docker run`, it has only `environment`.
  package var definition: Value = .null
  /// The statements of `.env` or Compose's `--env-file`, in order.
  package var interpolated: [Assignment] = []
  /// Why Compose replaced the previous container.
  package var recreation: Reason?

  package init() {}
}

/// What a database image found when it started with an empty data directory.
package struct DatabaseSetup: Hashable, Sendable {
  package static let folder: String = "/docker-entrypoint-initdb.d"

  /// The init scripts, by name.
  package var scripts: [String: FileNode] = [:]
  package let variables: StringMap
}
