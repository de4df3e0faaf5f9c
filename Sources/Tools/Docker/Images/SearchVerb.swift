import Cluster
import Flags
import Resources

/// `docker search`: lists the repositories of the simulated Docker Hub whose names contain a term.
struct SearchVerb: DockerVerb {
  let path = ["search"]
  let arguments = "[OPTIONS] TERM"
  let count = PositionalCount.exactly(1)
  let flags = [.filter, .format, FlagSpec("limit", nil, .int)]
  let ineffectiveFlags: [String] = ["no-trunc"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let term = flags.positional[0].lowercased()
    let hub = "docker.io/"
    let all = docker.system.repositories.filter { $0.hasPrefix(hub) }
      .map { FamiliarName.repository(ImageName($0)) }.filter { $0.contains(term) }
    let filters = flags.list("filter")
    let official = filters.last { $0.hasPrefix("is-official=") }.map { $0.hasSuffix("true") }
    // Without an exact match, or with another filter, note that the real results would differ.
    if !all.contains(term) || filters.contains(where: { !$0.hasPrefix("is-official=") }) {
      let line = (filters.map { "--filter " + $0 } + [term]).joined(separator: " ")
      docker.system.report(
        BuildLimitations.features["docker search", shownAs: "docker search " + line])
    }
    // An exact match comes first, then the official images, whose names have no slash.
    func rank(_ name: String) -> Int {
      if name == term { return 0 }
      return name.contains("/") ? 2 : 1
    }
    let ordered = all.filter { official != $0.contains("/") }.sorted {
      (rank($0), $0.utf8.count, $0) < (rank($1), $1.utf8.count, $1)
    }
    let rows: [DockerRow] = ordered.prefix(max(1, flags.int("limit") > 0 ? flags.int("limit") : 25))
      .map { name in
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
