import Files
import Resources

/// Resolves a container's command line from its spec and its image's ENTRYPOINT and CMD.
package struct ContainerCommand: Hashable, Sendable {
  /// The program and its arguments.
  package let words: [String]
  /// True if the image's stock entrypoint script, rather than the runtime, executes `words`.
  package private(set) var followsScript: Bool = false

  package init(_ spec: Container, _ image: Image?) {
    let entrypoint = spec.command.isEmpty ? image?.entrypoint ?? [] : spec.command
    // Overriding the entrypoint also discards the image's CMD (pkg/cri: `WithProcessArgs`).
    let arguments = spec.args.isEmpty && spec.command.isEmpty ? image?.command ?? [] : spec.args
    self.init(entrypoint + arguments, image)
  }

  /// Resolves a command line that may start with the image's stock entrypoint script.
  ///
  /// The script of an official image ends in `exec "$@"`, so it is dropped. If the remaining
  /// arguments do not start with a program, the script prepends the image's main program.
  package init(_ words: [String], _ image: Image?) {
    if words.first == "zsh", image?.command.first == "zsh" {
      // zsh is not simulated, so ash runs in its place.
      self.words = ["ash"] + words.dropFirst()
      return
    }
    guard words.count > 1, let script = image?.recipe.stockScript, !script.isEmpty,
      words[0].hasSuffix(script), FilePath.split(words[0]).name == script
    else {
      self.words = words
      return
    }
    let rest = Array(words.dropFirst())
    let mainProgram = image?.command.first
    let first: String = rest[0]
    let lacksProgram: Bool =
      first.hasPrefix("-") || first.hasSuffix(mainProgram == "node" ? ".js" : ".conf")
      || first.utf8.contains(UInt8(ascii: ":")) && first.contains("://")
    // nginx's script does not prepend the program, so `exec` treats an option as its own.
    if lacksProgram, let mainProgram, mainProgram != "nginx" {
      self.words = [mainProgram] + rest
    } else {
      self.words = rest
    }
    followsScript = true
  }

  /// Returns a command that fails like `exec "$@"` in nginx's entrypoint script when the program is
  /// missing. Returns nil for other images.
  package static func scriptFailure(of program: String, in image: Image?) -> [String]? {
    guard let image, image.command.first == "nginx" else { return nil }
    let isOption: Bool = image.base.isBusybox && program.hasPrefix("-")
    let message: String =
      "/docker-entrypoint.sh: " + (image.base.isBusybox ? "exec: line 47: " : "47: exec: ")
      + (isOption ? "illegal option \(program.prefix(2))" : "\(program): not found")
    return ["sh", "-c", "echo \"$0\" >&2; exit \(isOption ? 2 : 127)", message]
  }
}
