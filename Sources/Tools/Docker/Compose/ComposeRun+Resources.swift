import Cluster
import Flags
import Hashing
import Messages
import Resources
import Tree

// Creates a project's networks and volumes for `up`, and removes them for `down`. A `key` is the
// name in the Compose file, and `name` the one in the engine. A `ComposeReader` (`keys`) consumes
// the fields that are handled; those left `unread` are reported as not simulated.
extension ComposeRun {
  /// Creates the networks and volumes that the services use, unless they exist.
  func ensureResources(of services: [ComposeService], _ docker: inout DockerClient) throws(Halt) {
    guard case .networks(let networks) = try docker.ask(.networks) else { return }
    for (key, definition) in project.resources("networks", usedBy: services) {
      try ensureNetwork(key, definition, among: networks, &docker)
    }
    guard case .volumes(let volumes) = try docker.ask(.volumes) else { return }
    for (key, definition) in project.resources("volumes", usedBy: services) {
      var keys = ComposeReader(definition)
      let name = keys.text("name")
      let isExternal = keys.flag("external")
      if let volume = volumes.first(where: { $0.name == name }) {
        guard !isExternal, volume.labels[Self.projectLabel] != project.name else { continue }
        let origin = volume.labels[Self.projectLabel].map {
          "created for project \(goQuoted($0)) (expected \(goQuoted(project.name)))"
        }
        docker.system.printComposeWarning(
          "volume \(goQuoted(name)) already exists but was \(origin ?? "not created by Docker Compose"). Use `external: true` to use an existing volume"
        )
        continue
      }
      guard !isExternal else {
        docker.system.explain(
          Reason(
            .command,
            .missing(
              .object(kind: "volume", name: name), namedBy: .field("volumes.\(key).external")),
            Text(
              "Volume \(name) doesn't exist, and Compose doesn't create a volume with external: true",
              "卷 \(name) 不存在，而 Compose 不会创建带有 external: true 的卷"),
            fix: Text(
              "Run docker volume create \(name), correct the name, or remove external",
              "执行 docker volume create \(name)，改正名称，或去掉 external"),
            evidence: [Evidence("docker volume ls")]))
        throw .failure("external volume \(goQuoted(name)) not found")
      }
      let labels = labels(of: "volume", key, &keys)
      keys.skip("driver", if: ["local"])
      docker.system.report(composeKeys: keys.unread, in: "volumes.")
      _ = try docker.ask(.createVolume(name, labels: labels))
      docker.reportStep("Volume \"\(name)\"", "Created")
    }
  }

  private func ensureNetwork(
    _ key: String, _ definition: Value, among networks: [DockerNetwork],
    _ docker: inout DockerClient
  ) throws(Halt) {
    var keys = ComposeReader(definition)
    let name = keys.text("name")
    let hash = SHA256.hex(of: definition.json())
    let existing = networks.first { $0.name == name }
    if keys.flag("external") {
      if existing != nil { return }
      docker.system.reasons = [.missing(network: name, among: networks)]
      throw .failure("network \(name) declared as external, but could not be found")
    }
    if let existing {
      guard existing.labels[Self.projectLabel] == project.name else {
        let origin =
          existing.labels[Self.projectLabel] == nil
          ? "by compose" : "for project \(goQuoted(project.name))"
        return docker.system.printComposeWarning(
          "a network with name \(name) exists but was not created \(origin).\nSet `external: true` to use an existing network"
        )
      }
      if existing.labels[Self.hashLabel] ?? hash == hash { return }
      // The definition has changed. Its containers are recreated, since their hash covers it.
      for container in try allContainers(&docker)
      where container.endpoints.contains(where: { $0.network == name }) {
        try stop(container, &docker)
      }
      _ = try docker.ask(.removeNetwork(name))
      docker.reportStep("Network \(name)", "Removed")
    }
    var labels = labels(of: "network", key, &keys)
    labels[Self.hashLabel] = hash
    keys.skip("attachable")
    keys.skip("driver", if: ["bridge"])
    keys.skip("ipam.driver", if: ["default"])
    keys.skip("enable_ipv4", if: [true])
    keys.skip("enable_ipv6", if: [false])
    let pools = keys.map("ipam.config") { _, keys in
      (subnet: keys.text("subnet"), gateway: keys.text("gateway"), range: keys.text("ip_range"))
    }
    let pool = pools.first { !$0.subnet.contains(":") }
    let request = DockerRequest.createNetwork(
      name, subnet: pool?.subnet ?? "", gateway: pool?.gateway ?? "",
      isInternal: keys.flag("internal"), labels: labels, range: pool?.range ?? "")
    let simulatedPoolCount = pool == nil ? 0 : 1
    let otherPools =
      pools.count > simulatedPoolCount ? ["ipam.config (IPv6, or several subnets)"] : []
    docker.system.report(composeKeys: keys.unread + otherPools, in: "networks.")
    if case .failure(let refusal) = try docker.try(request) {
      throw .failure(
        "failed to create network \(name): Error response from daemon: \(refusal.message)")
    }
    docker.reportStep("Network \(name)", "Created")
  }

  private func labels(of kind: String, _ key: String, _ keys: inout ComposeReader) -> StringMap {
    StringMap(keys.entries("labels").map(RunFlags.splitAssignment))
      .merging([Self.projectLabel: project.name, "com.docker.compose.\(kind)": key])
  }

  /// Removes the project's networks and, with `--volumes`, its volumes. Returns false if there were
  /// none.
  func removeResources(of services: [ComposeService], _ docker: inout DockerClient) throws(Halt)
    -> Bool
  {
    var requests: [(title: String, request: DockerRequest)] = []
    if flags.bool("volumes"), case .volumes(let volumes) = try docker.ask(.volumes) {
      let names = project.resources("volumes", usedBy: services).values
        .filter { $0["external"] != true }.map { $0["name"]?.string }
      // Without a Compose file (`-p NAME down`), only the label identifies the project's volumes.
      for volume in volumes
      where project.sources.paths.isEmpty
        ? volume.labels[Self.projectLabel] == project.name : names.contains(volume.name)
      {
        requests.append(("Volume \(volume.name)", .removeVolume(volume.name, force: true)))
      }
    }
    if case .networks(let networks) = try docker.ask(.networks) {
      for network in networks where network.labels[Self.projectLabel] == project.name {
        requests.append(("Network \(network.name)", .removeNetwork(network.name)))
      }
    }
    for (title, request) in requests {
      if case .success = try docker.try(request) {
        docker.reportStep(title, "Removed")
      } else {
        docker.reportStep(title, "Resource is still in use")
      }
    }
    return !requests.isEmpty
  }
}
