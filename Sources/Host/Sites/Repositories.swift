extension Sites {
  /// The repositories that `git clone` finds: small programs of kubestep's own under the addresses that tutorials name.
  package static let repositories = shelf.map { "https://github.com/\($0.name).git" }

  private static let shelf: [(name: String, folder: String)] = [
    ("docker/getting-started-app", "todo-list"), ("docker/docker-nodejs-sample", "todo-list"),
    ("dockersamples/linux_tweet_app", "static-page"),
  ]

  /// The files of a repository by path; nil where the model has none such.
  package static func repository(_ address: String) -> [(path: String, text: String)]? {
    var plain = address[...]
    while plain.hasSuffix("/") { plain.removeLast() }
    if plain.hasSuffix(".git") { plain.removeLast(4) }
    return shelf.first { plain == "https://github.com/" + $0.name }.map { entry in
      let folder = "repositories/" + entry.folder
      return EmbeddedFiles.paths(in: folder).map { ($0, EmbeddedFiles.render(folder + "/" + $0)) }
    }
  }
}
