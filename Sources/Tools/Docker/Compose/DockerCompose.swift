import Cluster

/// `docker-compose`: compose as a program of its own, as it also comes.
package struct DockerCompose: Command {
  package let name = "docker-compose"
  package let isInContainers = false

  package init() {}

  package func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    try Docker().run(["compose"] + arguments, input: input, &system)
  }
}
