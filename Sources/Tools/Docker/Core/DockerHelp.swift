import ClientHelp

extension DockerVerb {
  var help: HelpPage {
    var page = HelpPage(["docker"] + path, flags: flags)
    page.usage = "\(title) \(arguments)"
    page.aliases = (aliases.isEmpty ? [] : [path] + aliases).map {
      "docker " + $0.joined(separator: " ")
    }
    return page
  }
}

extension Docker {
  /// The subcommands of a group such as `container`. `path` is the command's main name, because
  /// many are aliases: `container run` has the path `docker run`.
  static func commands(below group: String) -> [(name: String, path: [String])] {
    verbs.compactMap { verb in
      ([verb.path] + verb.aliases).first { $0.count == 2 && $0[0] == group }
        .map { ($0[1], ["docker"] + verb.path) }
    }
  }
}
