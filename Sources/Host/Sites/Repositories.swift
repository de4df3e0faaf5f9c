extension Sites {
  /// The URLs that `git clone` accepts. They are the ones that popular tutorials use, but the
  /// contents are small programs written for kubestep.
  package static let repositories = catalog.map { "https://github.com/\($0.name).git" }

  private static let catalog: [(name: String, folder: String)] = [
    ("docker/getting-started-app", "todo-list"), ("docker/docker-nodejs-sample", "todo-list"),
    ("dockersamples/linux_tweet_app", "static-page"),
  ]

  /// The files of a repository; nil if the repository is not simulated.
  package static func repository(_ address: String) -> [(path: String, text: String)]? {
    var plain = address[...]
    while plain.hasSuffix("/") { plain.removeLast() }
    if plain.hasSuffix(".git") { plain.removeLast(4) }
    return catalog.first { plain == "https://github.com/" + $0.name }.map { entry in
      let folder = "repositories/" + entry.folder
      return EmbeddedFiles.paths(in: folder).map { ($0, EmbeddedFiles.render(folder + "/" + $0)) }
    }
  }
}
