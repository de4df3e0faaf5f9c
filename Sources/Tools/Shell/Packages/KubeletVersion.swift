import Cluster
import Messages
import Tree

/// The `kubelet` command, which supports only `--version`. The kubelet itself runs as a service.
struct KubeletVersion: Command {
  let name = "kubelet"
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let packages = try system.requiredPackages(for: name)
    guard arguments == ["--version"] else {
      throw .exit(
        1,
        Text(
          "The kubelet runs as a service: systemctl status kubelet",
          "kubelet 作为服务运行：systemctl status kubelet")[system.context.language])
    }
    system.print("Kubernetes v\(packages[name]?.version.prefix { $0 != "-" } ?? "")")
    return 0
  }
}
