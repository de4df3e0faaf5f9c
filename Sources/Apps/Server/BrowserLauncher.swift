import Platform

/// Opens a URL in the user's browser, if this machine has one.
package enum BrowserLauncher {
  package static func open(_ url: String) {
    let environment: [String: String] = CurrentProcess.environment
    let folders: [Substring] = (environment["PATH"] ?? "").split(separator: ":")
    // WSL has wslview or explorer.exe.
    let names: [String] =
      (environment["BROWSER"] ?? "").split(separator: ":").map(String.init)
      + ["wslview", "xdg-open", "explorer.exe"]
    let paths: [String] = names.flatMap { name in
      name.contains("/") ? [name] : folders.map { "\($0)/\(name)" }
    }
    guard let program = paths.first(where: FileSystem.isExecutable) else { return }
    try? DetachedThread.start {
      guard let null = try? FileDescriptor.open("/dev/null", [.readWrite]) else { return }
      _ = try? Subprocess(
        program, arguments: [program, url], environment: environment, input: null, output: null
      ).wait()
    }
  }
}
