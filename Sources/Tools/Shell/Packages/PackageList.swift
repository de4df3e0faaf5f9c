import Cluster
import Tree

/// `dpkg -l`: the packages of a node that belong to Kubernetes.
struct PackageList: Command {
  let name = "dpkg"
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let packages = try system.requiredPackages(for: name)
    guard ["-l", "--list"].contains(arguments.first) else {
      guard arguments == ["--print-architecture"] else {
        throw system.unsimulated("dpkg " + (arguments.first ?? "--help"), status: 2)
      }
      system.print("amd64")
      return 0
    }
    system.print(
      """
      Desired=Unknown/Install/Remove/Purge/Hold
      | Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
      |/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
      ||/ Name           Version      Architecture Description
      +++-==============-============-============-==================================
      """)
    let purposes = [
      "kubeadm": "Command-line utility for administering a Kubernetes cluster",
      "kubectl": "Command-line utility for interacting with a Kubernetes cluster",
      "kubelet": "Node agent for Kubernetes clusters",
    ]
    for item in packages.items
    where arguments.count < 2 || arguments.dropFirst().contains(item.name) {
      system.print(
        "\(item.isHeld ? "hi" : "ii")  \(item.name.rightPadded(to: 14)) \(item.version.rightPadded(to: 12)) \("amd64".rightPadded(to: 12)) \(purposes[item.name] ?? "")"
      )
    }
    return 0
  }
}
