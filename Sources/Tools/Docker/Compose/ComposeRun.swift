import Cluster
import Flags
import Resources
import Simulation
import Tree

/// One command of compose on a project.
struct ComposeRun {
  let project: ComposeProject
  let flags: ParsedFlags

  static let projectLabel = "com.docker.compose.project"
  static let serviceLabel = "com.docker.compose.service"
  static let numberLabel = "com.docker.compose.container-number"
  static let filesLabel = "com.docker.compose.project.config_files"
  static let singleLabel = "com.docker.compose.oneoff"

  /// The project's containers, by service and number; those of `run` belong to nobody.
  func containers(
    _ docker: inout DockerClient, of services: [String] = []
  ) throws(Halt) -> [DockerContainer] {
    let known = project.services.map(\.name)
    if let unknown = services.first(where: { !known.contains($0) }) {
      throw .failure("no such service: \(unknown)")
    }
    return try docker.containers().filter { container in
      let labels = container.configuration.labels
      return labels[Self.projectLabel] == project.name && labels[Self.singleLabel] == nil
        && (services.isEmpty || services.contains(labels[Self.serviceLabel] ?? ""))
    }.sorted { $0.name.precedes($1.name) }
  }

  func network(_ key: String) -> String {
    project.networks.first { $0.key == key }?.name ?? "\(project.name)_\(key)"
  }

  /// A line of progress, as compose writes it beside the output.
  func tell(_ what: String, _ state: String, _ docker: inout DockerClient) {
    docker.tell(what, state)
  }

  /// `web-1` of `shop-web-1`.
  static func shortName(_ container: DockerContainer) -> String {
    let labels = container.configuration.labels
    return "\(labels[serviceLabel] ?? container.name)-\(labels[numberLabel] ?? "1")"
  }

  // MARK: Images

  func build(_ docker: inout DockerClient, always: Bool) throws(Halt) -> Int32 {
    let wanted = always ? flags.positional : []
    for service in project.services where wanted.isEmpty || wanted.contains(service.name) {
      guard let build = service.build else { continue }
      if !always, case .success = try docker.try(.image(service.image)) { continue }
      try self.build(service, build, &docker)
    }
    return 0
  }

  func build(
    _ service: ComposeService, _ build: ComposeService.Build, _ docker: inout DockerClient
  ) throws(Halt) {
    var words = ["-t", service.image, "-f", FilePath.absolute(build.file, in: build.context)]
    if !build.target.isEmpty { words += ["--target", build.target] }
    for (name, value) in build.arguments { words += ["--build-arg", "\(name)=\(value)"] }
    if flags.isKnown("no-cache"), flags.bool("no-cache") { words.append("--no-cache") }
    let verb = BuildVerb()
    guard let parsed = try? FlagParser.parse(words + [build.context], verb.flags) else { return }
    _ = try verb.run(parsed, &docker)
  }

  func pull(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    for service in project.services where service.build == nil {
      _ = try docker.ask(.pull(service.image))
      tell(service.name, "Pulled", &docker)
    }
    return 0
  }

  func push(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    for service in project.services where service.build != nil {
      guard docker.mayPush(ImageName(service.image).repository) else {
        throw .failure("push access denied, repository does not exist or may require authorization")
      }
      _ = try docker.ask(.push(service.image))
      tell(service.name, "Pushed", &docker)
    }
    return 0
  }

  // MARK: Lists

  func list(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let (images, now) = (try docker.images(), docker.system.now())
    let shown = try containers(&docker, of: flags.positional).filter {
      $0.isRunning || $0.state == .restarting || flags.bool("all")
    }
    if flags.bool("services") {
      let names = shown.map { $0.configuration.labels[Self.serviceLabel] ?? "" }
      for name in project.services.map(\.name) where names.contains(name) {
        docker.system.print(name)
      }
      return 0
    }
    if flags.bool("quiet") {
      for container in shown { docker.system.print(container.id) }
      return 0
    }
    let rows: [DockerRow] = shown.map { container in
      let row = PsVerb.row(container, images, now, isWhole: false)
      return row.map { ($0.name == "Names" ? "Name" : $0.name, $0.value) }
        + [("Service", container.configuration.labels[Self.serviceLabel] ?? "")]
    }
    try DockerTable(
      columns: ["Name", "Image", "Command", "Service", "RunningFor", "Status", "Ports"],
      headings: [
        "Name": "NAME", "Image": "IMAGE", "Command": "COMMAND", "Service": "SERVICE",
        "RunningFor": "CREATED",
        "Status": "STATUS", "Ports": "PORTS",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }

  func listImages(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let images = try docker.images()
    let rows: [DockerRow] = try containers(&docker, of: flags.positional).map { container in
      let image = images.first { $0.id == container.imageID }
      let name = FamiliarName.text(container.order.image)
      let colon = name.lastIndex(of: ":") ?? name.endIndex
      return [
        ("Container", container.name), ("ID", image?.shortID ?? ""),
        ("Repository", String(name[..<colon])), ("Size", DockerUnits.size(image?.size ?? 0)),
        ("Tag", String(name[colon...].dropFirst())),
      ]
    }
    if flags.bool("quiet") {
      DockerTable.printIDs(rows, &docker)
      return 0
    }
    try DockerTable(
      columns: ["Container", "Repository", "Tag", "ID", "Size"],
      headings: [
        "Container": "CONTAINER", "Repository": "REPOSITORY", "Tag": "TAG", "ID": "IMAGE ID",
        "Size": "SIZE",
      ]
    ).print(rows, format: "", &docker, minimum: 20)
    return 0
  }

  /// The file as compose understands it.
  func showConfiguration(_ docker: inout DockerClient) -> Int32 {
    if flags.bool("services") {
      for service in project.services { docker.system.print(service.name) }
    } else if flags.bool("volumes") {
      for volume in project.volumes { docker.system.print(volume.key) }
    } else if flags.bool("images") {
      for service in project.services { docker.system.print(service.image) }
    } else if !flags.bool("quiet") {
      var tree = project.tree.object ?? Fields()
      tree["name"] = nil
      tree["version"] = nil
      tree["include"] = nil
      docker.system.print("name: \(project.name)\n" + Value.object(tree).yaml(), terminator: "")
    }
    return 0
  }

  // MARK: Inside

  func exec(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard flags.positional.count > 1 else {
      throw .failure("requires at least 2 arg(s), only received \(flags.positional.count)")
    }
    let name = flags.positional[0]
    let running = try containers(&docker, of: [name]).filter(\.isRunning)
    let number = flags.string("index")
    guard
      let container = running.first(where: {
        $0.configuration.labels[Self.numberLabel] == number
      }) ?? running.first
    else { throw .failure("service \"\(name)\" is not running") }
    let verb = DockerExecVerb()
    var words = flags.bool("no-TTY") || !docker.input.isEmpty ? ["-i"] : ["-it"]
    for variable in flags.list("env") { words += ["-e", variable] }
    if flags.isSet("user") { words += ["-u", flags.string("user")] }
    if flags.isSet("workdir") { words += ["-w", flags.string("workdir")] }
    if flags.bool("detach") { words.append("-d") }
    guard
      let parsed = try? FlagParser.parse(
        words + [container.id] + flags.positional.dropFirst(), verb.flags, stopsAtWord: true)
    else { return 1 }
    return try verb.run(parsed, &docker)
  }
}
