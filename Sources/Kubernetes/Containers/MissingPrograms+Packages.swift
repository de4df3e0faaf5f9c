import Files
import Messages
import Servers

// Detects programs that a real container would have through its packages. The shell and the runtime
// both use this.
extension MissingPrograms {
  /// For each simulated program, the other programs in its package.
  private static let packageMates: KeyValuePairs<String, [String]> = [
    "ssh": ["sftp", "ssh-add", "ssh-agent", "ssh-copy-id", "ssh-keyscan"],
    "dig": ["delv", "mdig", "nsupdate"],
    "figlet": ["chkfont", "figlist", "showfigfonts"],
    "pgrep": ["pmap", "pwdx", "slabtop", "vmstat", "w"], "ss": ["nstat", "tc"], "ping": ["ping6"],
    "iptables": ["ip6tables"],
    "openssl": ["update-ca-certificates"], "curl": ["update-ca-certificates"],
  ]

  /// Programs whose npm or pip package has another name.
  private static let packageOfProgram: [String: String] = [
    "django-admin": "django", "nest": "@nestjs/cli", "ng": "@angular/cli", "pm2-runtime": "pm2",
    "tsc": "typescript", "vue-cli-service": "@vue/cli-service",
  ]

  /// The simulated programs whose presence implies this one.
  package static func companions(of name: String, on base: ImageBase) -> [String] {
    packageMates.filter { $0.value.contains(name) }.map(\.key).filter {
      !base.isBusybox || !Applets.names(on: base).contains($0)
    }
  }

  /// Returns the possible paths of the program's npm or pip package, in `folders` and in npm's
  /// global directory.
  package static func packagePaths(of name: String, in folders: [String]) -> [String] {
    guard name.first?.isLetter == true else { return [] }
    return (folders + ["/usr/local/lib/node_modules"]).map {
      $0 + "/" + (packageOfProgram[name] ?? name)
    }
  }

  /// The note for a name or path that the runtime cannot start, if the real container has it.
  /// - Parameter search: The container's files; nil if only its image is known.
  package static func limitation(
    executing program: String, in image: Image?, _ search: ProgramSearch? = nil
  ) -> Limitation? {
    guard let image, image.base.hasShell else { return nil }
    let isStandard: Bool =
      program.hasPrefix("/")
      && ProgramSearch.standardFolders.contains(FilePath.split(program).folder)
    let name: String = isStandard ? FilePath.split(program).name : program
    if let note = limitation(name, on: image.base) { return note }
    if companions(of: name, on: image.base).contains(where: {
      image.includesProgram($0) || search?.file($0) != nil
    }) {
      return installed(name)
    }
    guard let search else { return nil }
    func node(_ path: String) -> FileNode? { (try? search.view.find(path, search.disks))?.node }
    let python = ScriptInterpreter(
      "python3", searchPath: search.searchPath,
      imageVersion: image.stock.environment["PYTHON_VERSION"]
    ) { node($0)?.text }
    let isInstalled: Bool = packagePaths(of: name, in: python.packageFolders).contains {
      node($0)?.isFolder == true
    }
    return isInstalled ? installed(name) : nil
  }
}
