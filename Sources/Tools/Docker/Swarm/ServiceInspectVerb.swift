import Cluster
import Flags
import Machines
import Resources
import Simulation
import Tree

/// `docker service inspect`: a service's spec, as JSON or in readable form.
struct ServiceInspectVerb: DockerVerb {
  let path = ["service", "inspect"]
  let arguments = "[OPTIONS] SERVICE [SERVICE...]"
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("format", "f"), FlagSpec("pretty", nil, .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let (swarm, _) = try docker.swarm()
    var found: [SwarmService] = []
    for name in flags.positional {
      guard let index = swarm.service(name) else {
        docker.system.print("[]")
        throw .failure("Status: Error: no such service: \(name), Code: 1")
      }
      found.append(swarm.services[index])
    }
    let format: String = flags.string("format")
    if flags.bool("pretty") {
      for service in found { docker.system.print(prettyText(service)) }
    } else if format.isEmpty || format == "json" {
      let trees: [Value] = found.map { Self.tree($0, format: format, &docker) }
      docker.system.print(Value.array(trees).indentedJSON(by: 4))
    } else {
      let template = try DockerTable.template(format)
      for service in found {
        let tree: Value = Self.tree(service, format: format, &docker)
        docker.system.print(try DockerTable.output(template, tree))
      }
    }
    return 0
  }

  /// Builds a service's JSON. Virtual IPs are not simulated, so a format that would show them
  /// produces a note.
  static func tree(_ service: SwarmService, format: String, _ docker: inout DockerClient) -> Value {
    let fields: [Substring] = format.split { !$0.isLetter }.filter { $0 != "json" }
    if fields.isEmpty || fields.contains("Endpoint") && !fields.contains("Ports") {
      docker.system.report(NetworkToolLimitations.swarm["SERVICE", shownAs: service.spec.name])
    }
    let spec = service.spec
    let options = spec.template.createOptions
    let ports = spec.template.ports.map { port -> Value in
      [
        "Protocol": .string(port.transport), "TargetPort": .int(Int64(port.container)),
        "PublishedPort": .int(Int64(port.host)), "PublishMode": "ingress",
      ]
    }
    var tree: Value = [
      "ID": .string(service.id), "CreatedAt": time(service.created),
      "UpdatedAt": time(service.updated),
      "Spec": [
        "Name": .string(spec.name), "Labels": spec.labels.tree,
        "TaskTemplate": [
          "ContainerSpec": [
            "Image": .string(options.image), "Args": .array(options.command.map { .string($0) }),
            "Env": .array(options.environment.map { .string($0) }),
          ],
          "RestartPolicy": [
            "Condition": .string(spec.template.restart.condition.rawValue),
            "Delay": .int(spec.template.restart.delay.count *| 1_000_000),
            "MaxAttempts": .int(Int64(spec.template.restart.attempts)),
          ],
          "Placement": ["Constraints": .array(spec.template.constraints.map { .string($0) })],
          "ForceUpdate": .int(Int64(spec.template.force)),
        ],
        "Mode": spec.replicas.map { ["Replicated": ["Replicas": .int(Int64($0))]] }
          ?? ["Global": [:]],
        "UpdateConfig": [
          "Parallelism": .int(Int64(spec.parallelism)),
          "Delay": .int(spec.updateDelay.count *| 1_000_000),
          "FailureAction": .string(spec.rollsBack ? "rollback" : "pause"), "Order": "stop-first",
        ], "EndpointSpec": ["Mode": "vip", "Ports": .array(ports)],
      ], "Endpoint": ["Ports": .array(ports)],
    ]
    if let update = service.update {
      tree["UpdateStatus"] = [
        "State": .string(update.rawValue), "Message": .string(service.updateMessage),
      ]
    }
    return tree
  }

  private static func time(_ instant: Instant) -> Value { .string(MicroTime(instant).nanoseconds) }

  private func prettyText(_ service: SwarmService) -> String {
    let spec = service.spec
    var text = "\nID:\t\t\(service.id)\nName:\t\t\(spec.name)\n"
    text +=
      spec.replicas.map { "Service Mode:\tReplicated\n Replicas:\t\($0)\n" }
      ?? "Service Mode:\tGlobal\n"
    if let update = service.update {
      text += "UpdateStatus:\n State:\t\t\(update.rawValue)\n Message:\t\(service.updateMessage)\n"
    }
    text += "Placement:\n"
    if !spec.template.constraints.isEmpty {
      text += " Constraints:\t[\(spec.template.constraints.joined(separator: " "))]\n"
    }
    text +=
      "UpdateConfig:\n Parallelism:\t\(spec.parallelism)\n On failure:\t\(spec.rollsBack ? "rollback" : "pause")\n Update order:      stop-first\n"
    text += "ContainerSpec:\n Image:\t\t\(FamiliarName.text(spec.template.createOptions.image))\n"
    if !spec.template.createOptions.command.isEmpty {
      text += " Args:\t\t\(spec.template.createOptions.command.joined(separator: " ")) \n"
    }
    text += "Endpoint Mode:\tvip\n"
    if !spec.template.ports.isEmpty { text += "Ports:\n" }
    for port in spec.template.ports {
      text +=
        " PublishedPort = \(port.host)\n  Protocol = \(port.transport)\n  TargetPort = \(port.container)\n  PublishMode = ingress\n"
    }
    return text
  }
}
