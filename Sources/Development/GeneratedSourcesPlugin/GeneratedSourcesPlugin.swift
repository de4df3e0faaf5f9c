import Foundation
import PackagePlugin

/// Runs `scripts/generate-sources` for a target before every build.
@main
struct GeneratedSourcesPlugin: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: Target) -> [Command] {
    let script = context.package.directoryURL.appending(path: "scripts/generate-sources")
    let output = context.pluginWorkDirectoryURL.appending(path: "Generated")
    return [
      .prebuildCommand(
        displayName: "Generate sources for \(target.name)", executable: URL(filePath: "/bin/sh"),
        arguments: [script.path, target.directoryURL.path, output.path],
        environment: ["PATH": ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"],
        outputFilesDirectory: output)
    ]
  }
}
