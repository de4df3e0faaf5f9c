import Cluster
import Flags
import Resources
import Tree

/// `docker images`: lists images, newest first, with a row for each tag.
struct ImagesVerb: DockerVerb {
  let path = ["images"]
  let aliases = [["image", "ls"], ["image", "list"]]
  let arguments = "[OPTIONS] [REPOSITORY[:TAG]]"
  let count = PositionalCount.atMost(1)
  let flags = [FlagSpec("digests", nil, .bool), .filter, .format, .noTrunc, .quiet]
  /// BuildKit leaves no intermediate images.
  let ineffectiveFlags: [String] = ["all"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let now = docker.system.now().unixSeconds
    let isUntruncated = flags.bool("no-trunc")
    let filter = try ImageFilter(flags.list("filter"), name: flags.positional.first, &docker)
    var rows: [DockerRow] = []
    for image in try docker.images().newestFirst where filter.includes(image) {
      let names = image.tags.filter(filter.includes).sortedByBytes().map {
        ImageName($0) as ImageName?
      }
      for name in image.tags.isEmpty && !filter.namesReferences ? [nil] : names {
        let repository = name.map(FamiliarName.repository) ?? "<none>"
        let label = name.flatMap { $0.tag.isEmpty ? nil : $0.tag } ?? "<none>"
        let digest =
          name.flatMap { $0.digest.isEmpty ? nil : $0.digest }
          ?? (image.digests.isEmpty ? "<none>" : image.manifestDigest)
        let age = DockerUnits.humanDuration(seconds: now - image.created) + " ago"
        rows.append([
          ("Containers", "N/A"),
          ("CreatedAt", Timestamp(seconds: image.created).spaced + " +0000 UTC"),
          ("CreatedSince", age),
          ("Digest", digest),
          ("ID", isUntruncated ? image.id : image.shortID), ("Repository", repository),
          ("SharedSize", "N/A"), ("Size", DockerUnits.size(image.size)), ("Tag", label),
          ("UniqueSize", "N/A"),
        ])
      }
    }
    if flags.bool("quiet") {
      DockerTable.printIDs(rows, &docker)
      return 0
    }
    let digest = flags.bool("digests") ? ["Digest"] : []
    try DockerTable(
      columns: ["Repository", "Tag"] + digest + ["ID", "CreatedSince", "Size"],
      headings: [
        "Repository": "REPOSITORY", "Tag": "TAG", "Digest": "DIGEST", "ID": "IMAGE ID",
        "CreatedSince": "CREATED", "CreatedAt": "CREATED AT", "Size": "SIZE",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker history`: lists an image's layers, newest first.
struct HistoryVerb: DockerVerb {
  let path = ["history"]
  let aliases = [["image", "history"]]
  let arguments = "[OPTIONS] IMAGE"
  let count = PositionalCount.exactly(1)
  let flags = [.format, FlagSpec("human", "H", .bool, default: "true"), .noTrunc, .quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard case .image(let image) = try docker.ask(.image(flags.positional[0])) else { return 1 }
    let now = docker.system.now().unixSeconds
    let isUntruncated = flags.bool("no-trunc")
    let imageID = isUntruncated ? image.id : image.shortID
    let rows: [DockerRow] = image.layers.reversed().enumerated().map { index, layer in
      let text = layer.createdBy
      let id = index == 0 ? imageID : "<missing>"
      return [
        ("Comment", layer.comment),
        ("CreatedAt", Timestamp(seconds: layer.created).text),
        ("CreatedBy", isUntruncated || text.count <= 45 ? text : String(text.prefix(44)) + "…"),
        ("CreatedSince", DockerUnits.humanDuration(seconds: now - layer.created) + " ago"),
        ("ID", id),
        ("Size", flags.bool("human") ? DockerUnits.size(layer.size) : String(layer.size)),
      ]
    }
    if flags.bool("quiet") {
      DockerTable.printIDs(rows, &docker)
      return 0
    }
    try DockerTable(
      columns: ["ID", "CreatedSince", "CreatedBy", "Size", "Comment"],
      headings: [
        "ID": "IMAGE", "CreatedSince": "CREATED", "CreatedBy": "CREATED BY", "Size": "SIZE",
        "Comment": "COMMENT", "CreatedAt": "CREATED AT",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker rmi`: untags images, and deletes those that have no tags left.
struct RemoveImageVerb: DockerVerb {
  let path = ["rmi"]
  let aliases = [["image", "rm"], ["image", "remove"]]
  let arguments = "[OPTIONS] IMAGE [IMAGE...]"
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("force", "f", .bool)]
  /// Simulated images have no untagged parents to prune.
  let ineffectiveFlags: [String] = ["no-prune"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    var status: Int32 = 0
    for name in flags.positional {
      switch try docker.try(.removeImage(name, force: flags.bool("force"))) {
      case .success(.names(let lines)): for line in lines { docker.system.print(line) }
      case .success: break
      case .failure(let refusal):
        docker.system.printError("Error response from daemon: \(refusal.message)")
        if refusal.status != 404 || !flags.bool("force") { status = 1 }
      }
    }
    return status
  }
}

/// `docker tag`: adds a name to an image.
struct TagVerb: DockerVerb {
  let path = ["tag"]
  let aliases = [["image", "tag"]]
  let arguments = "SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]"
  let count = PositionalCount.exactly(2)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if let problem = ReferenceGrammar.problem(flags.positional[1]) {
      throw .failure(
        "Error parsing reference: \"\(flags.positional[1])\" is not a valid repository/tag: \(problem)"
      )
    }
    _ = try docker.ask(.tag(flags.positional[0], as: flags.positional[1]))
    return 0
  }
}
