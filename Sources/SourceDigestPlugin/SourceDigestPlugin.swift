import Foundation
import PackagePlugin

/// Generates `sourceDigest`, which identifies the source code that the program was built from.
@main
struct SourceDigestPlugin: BuildToolPlugin {
  /// An unchanged file is left alone, so that nothing is recompiled.
  private static let script: String = """
    cd "$1/Sources" && mkdir -p "$2" || exit 1
    digest=$(find . -type f ! -name '.*' -exec sha256sum {} + | LC_ALL=C sort | sha256sum | cut -c1-16)
    line="let sourceDigest: String = \\"$digest\\""
    [ "$line" = "$(cat "$2/SourceDigest.swift" 2>/dev/null)" ] || echo "$line" >"$2/SourceDigest.swift"
    """

  func createBuildCommands(context: PluginContext, target: Target) -> [Command] {
    let output = context.pluginWorkDirectoryURL.appending(path: "Generated")
    return [
      .prebuildCommand(
        displayName: "Hash the sources", executable: URL(filePath: "/bin/sh"),
        arguments: ["-c", Self.script, "sh", context.package.directoryURL.path, output.path],
        environment: ["PATH": ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"],
        outputFilesDirectory: output)
    ]
  }
}
