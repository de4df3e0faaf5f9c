import Cluster
import Flags
import Resources
import Tree

// Pulling, building and pushing the images of services.
extension ComposeRun {
  /// Makes sure that the engine has the image of each service, before any container is created.
  func ensureImages(of services: [ComposeService], _ docker: inout DockerClient) throws(Halt) {
    let policy = flags.isSet("pull") ? flags.string("pull") : "policy"
    guard ["always", "never", "missing", "build", "policy"].contains(policy) else {
      throw .failure("invalid --pull option \(goQuoted(policy))")
    }
    // Pulls come first. A service can also use the image that another one builds.
    let built = services.filter { $0.build != nil }
    for service in services.filter({ $0.build == nil }) + built {
      let policy = policy == "policy" ? service.pullPolicy : policy
      var isPresent = false
      if case .success = try docker.try(.image(service.image)) { isPresent = true }
      if service.build != nil {
        let needsBuild = !isPresent || flags.bool("build") || policy == "build"
        if needsBuild, !flags.bool("no-build") { try build(service, &docker) }
      } else if policy == "always" || !isPresent && policy != "never",
        !built.contains(where: { $0.image == service.image })
      {
        try pull(service, isQuiet: flags.bool("quiet-pull"), &docker)
      }
    }
  }

  private func pull(
    _ service: ComposeService, isQuiet: Bool, _ docker: inout DockerClient
  ) throws(Halt) {
    guard ReferenceGrammar.isValid(service.image) else {
      throw .failure(
        "unable to get image '\(service.image)': Error response from daemon: invalid reference format"
      )
    }
    if case .failure(let refusal) = try docker.try(.pull(service.image)) {
      docker.system.printError(" \(service.name) Error \(refusal.message)")
      throw .failure("Error response from daemon: \(refusal.message)")
    }
    if !isQuiet { docker.reportStep(service.name, "Pulled") }
  }

  func pull(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let services = try project.ordered(
      flags.positional, withDependencies: flags.bool("include-deps"))
    for service in services {
      let policy = flags.isSet("policy") ? flags.string("policy") : service.pullPolicy
      guard service.build == nil, policy != "never" else {
        if !flags.bool("quiet") { docker.reportStep(service.name, "Skipped") }
        continue
      }
      if policy == "missing", case .success = try docker.try(.image(service.image)) { continue }
      do throws(Halt) { try pull(service, isQuiet: flags.bool("quiet"), &docker) } catch {
        guard case .exit = error, flags.bool("ignore-pull-failures") else { throw error }
      }
    }
    return 0
  }

  func build(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let services = try project.ordered(
      flags.positional, withDependencies: flags.bool("with-dependencies")
    ).filter { $0.build != nil }
    if services.isEmpty { docker.system.printComposeWarning("No services to build") }
    for service in services {
      try build(service, options: forwardedFlags("build-arg", "no-cache", "pull", "push"), &docker)
    }
    return 0
  }

  /// Builds a service's image by translating its `build` keys to the flags of `docker build`.
  func build(
    _ service: ComposeService, options: [String] = [], _ docker: inout DockerClient
  ) throws(Halt) {
    var keys = ComposeReader(service.build)
    let context = keys.text("context")
    let inline = keys.take("dockerfile_inline")?.string
    let file = FilePath.absolute(keys.text("dockerfile"), in: context)
    var arguments = ["build", "--file=" + (inline == nil ? file : "-")]
    func add(_ flag: String, _ values: [String]) { arguments += values.map { "--\(flag)=\($0)" } }
    add("tag", [service.image] + keys.list("tags"))
    add("target", keys.list("target"))
    add("network", keys.list("network"))
    add("no-cache", keys.list("no_cache"))
    add("pull", keys.list("pull"))
    add("build-arg", keys.entries("args"))
    add("label", keys.entries("labels"))
    add("add-host", keys.list("extra_hosts"))
    for (name, source) in keys.entries("additional_contexts").map(RunFlags.splitAssignment) {
      let image =
        source.hasPrefix("service:") ? try project.service(String(source.dropFirst(8))).image : nil
      add("build-context", ["\(name)=\(image.map { "docker-image://" + $0 } ?? source)"])
    }
    // Pass on the project variables that the build reads, which may come from `.env`.
    var environment: StringMap = project.sources.variables.filter { name in
      options.contains("--build-arg=" + name)
        || ["DOCKER_", "BUILDKIT_", "BUILDX_"].contains(where: name.hasPrefix)
    }
    for secret in keys.take("secrets")?.asList ?? [] {
      let source = secret["source"]?.string ?? ""
      let id = secret["target"]?.string ?? source
      let origin = project.model["secrets"]?[source]
      if let variable = origin?["environment"]?.string {
        environment[variable] = project.sources.variables[variable]
        add("secret", ["id=\(id),env=\(variable)"])
      } else {
        add("secret", ["id=\(id),src=\(origin?["file"]?.string ?? "")"])
      }
    }
    let session = docker.system.session
    docker.system.session = ShellSession(
      environment: session.environment.merging(environment), folder: session.folder)
    defer { docker.system.session = session }
    keys.skip("platforms", if: [["linux/amd64"]])
    docker.system.report(composeKeys: keys.unread, in: "build.")
    let isQuiet = flags.bool("quiet") || flags.bool("quiet-build")
    let sink = docker.system.outputSink
    if isQuiet { docker.system.outputSink = .nowhere }
    defer { docker.system.outputSink = sink }
    let status = try docker.run(
      arguments + options + (isQuiet ? ["-q"] : []) + [context], input: inline)
    guard status == 0 else { throw .exit(status, "") }
    if !isQuiet { docker.reportStep(service.name, "Built") }
  }

  func push(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let services = try project.ordered(
      flags.positional, withDependencies: flags.bool("include-deps"))
    for service in services {
      guard service.build != nil, service.definition["image"] != nil else {
        if !flags.bool("quiet") { docker.reportStep(service.name, "Skipped") }
        continue
      }
      guard docker.mayPush(ImageName(service.image).repository) else {
        if flags.bool("ignore-push-failures") { continue }
        throw .failure("push access denied, repository does not exist or may require authorization")
      }
      _ = try docker.ask(.push(service.image))
      if !flags.bool("quiet") { docker.reportStep(service.name, "Pushed") }
    }
    return 0
  }
}
