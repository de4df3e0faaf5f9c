import AppSupport
import ArgumentParser
import Platform

/// The `--allow-read` option of the commands that open a prompt.
package struct AllowReadOptions: ParsableArguments {
  /// The resolved paths that the learner has allowed. A command run from a prompt inherits them.
  @MainActor package static var allowed: [String] = []

  @Option(
    name: .customLong("allow-read"),
    help: .localized(
      "Let commands read this file or folder, even if it holds credentials. What they read is copied into the transcript. Can be repeated.",
      "允许命令读取此文件或目录，即使其中含有凭据。读取的内容会写入会话记录。可多次指定。", valueName: "path"),
    completion: .file())
  package var paths: [String] = []

  package init() {}

  @MainActor package func apply() throws {
    for path in paths {
      // A shell does not expand the tilde in `--allow-read=~/file`.
      let expanded: String = path.hasPrefix("~/") ? Disk.homeFolder + path.dropFirst() : path
      Self.allowed.append(try Disk.at("--allow-read " + path) { try FileSystem.realPath(expanded) })
    }
  }
}
