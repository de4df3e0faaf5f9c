import Cluster
import Flags
import Resources

/// `docker search`: the repositories of the model's Docker Hub whose names have a word in them.
struct SearchVerb: DockerVerb {
  let path = ["search"]
  let arguments = "[OPTIONS] TERM"
  let count = WordCount.exactly(1)
  let summary = Text("Search Docker Hub for images", "在 Docker Hub 上搜索镜像")
  let flags = [
    .filter, .format, FlagSpec("limit", nil, .int, help: Text("So many at most.", "最多显示几条。")),
    .noTrunc,
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let wanted = flags.positional[0].lowercased()
    let hub = "docker.io/"
    let all = docker.system.repositories.filter { $0.hasPrefix(hub) }
      .map { FamiliarName.repository(ImageName($0)) }.filter { $0.contains(wanted) }
    let onlyOfficial = flags.list("filter").contains("is-official=true")
    // The name itself comes first, then the official ones.
    let ordered = all.filter { !onlyOfficial || !$0.contains("/") }.sorted {
      ($0 == wanted ? 0 : $0.contains("/") ? 2 : 1, $0.utf8.count, $0)
        < ($1 == wanted ? 0 : $1.contains("/") ? 2 : 1, $1.utf8.count, $1)
    }
    let rows: [DockerRow] = ordered.prefix(max(1, Int(flags.string("limit")) ?? 25)).map { name in
      let isOfficial = !name.contains("/")
      return [
        ("Description", isOfficial ? "Official image" : ""),
        ("IsOfficial", isOfficial ? "[OK]" : ""),
        ("Name", name), ("StarCount", "0"),
      ]
    }
    try DockerTable(
      columns: ["Name", "Description", "StarCount", "IsOfficial"],
      headings: ["StarCount": "STARS", "IsOfficial": "OFFICIAL"]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}
