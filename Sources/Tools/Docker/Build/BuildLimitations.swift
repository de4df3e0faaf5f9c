import Archives
import Cluster
import Files
import Messages

/// The features of BuildKit and of Docker's image commands that are not simulated.
///
/// A `LimitationTable` holds the notes that tell a learner so. Its rows come from the section with
/// its title in a data file, and `values` fills in their placeholders. Code looks up a row by name;
/// the strings here are names that the code and the data file share.
package enum BuildLimitations {
  package static let tables: [LimitationTable] = [instructionFlags, flags, features, imageFiles]

  static let instructionFlags = LimitationTable("Dockerfile flags", in: .build)

  static let flags = LimitationTable("Flags of docker build", in: .build)

  static let remoteSource: String = "ADD URL"
  static let remoteContext: String = "docker build URL"
  static let compression: String = "bzip2, xz, zstd and large gzip archives"
  static let copiedProgram: String = "COPY --from of a compiled program"
  static let folderAsBase: String = "FROM --build-context NAME=DIR"

  static let features = LimitationTable(
    "Docker builds and images", in: .build,
    values: [
      "remoteSource": remoteSource, "remoteContext": remoteContext, "copiedProgram": copiedProgram,
      "gzipLimit": String(GzipFile.limit.count >> 20), "compression": compression,
      "folderAsBase": folderAsBase,
    ])

  static let anyPath: String = "/usr, /etc and other system paths"

  static let imageFiles = LimitationTable(
    "Files of images", in: .build, values: ["anyPath": anyPath])

  /// True if the real image might have files at a path, from its base or from an installed package,
  /// that the simulated image lacks.
  static func mayReallyHave(_ image: DockerImage, _ path: String) -> Bool {
    !image.base.isEmpty && RealSystemFiles.isSystemPath(path)
  }

  /// The notes for a Dockerfile's parser directives that are not simulated.
  static func of(_ dockerfile: Dockerfile) -> [Limitation] {
    var found: [Limitation?] = []
    if let syntax = dockerfile.directives["syntax"], !syntax.contains("docker/dockerfile") {
      found.append(features["# syntax=FRONTEND", shownAs: "# syntax=" + syntax])
    }
    if dockerfile.directives["check"]?.contains("error=true") == true {
      found.append(features["# check=error=true"])
    }
    return found.compactMap { $0 }
  }
}
