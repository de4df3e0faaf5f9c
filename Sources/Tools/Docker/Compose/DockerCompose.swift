import Cluster
import Tree

/// The standalone `docker-compose` program, which is the same as `docker compose`.
package struct DockerCompose: Command {
  package let name = "docker-compose"
  package let isInContainers = false

  package init() {}

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    try Docker().run(["compose"] + arguments, input: input, &system)
  }
}
