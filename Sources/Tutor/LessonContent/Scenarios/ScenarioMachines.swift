import Messages
import Tree

/// Maps a Killercoda or Katacoda machine image to the closest simulated world.
struct ScenarioMachines {
  /// The Kubernetes release. It is pinned, because recorded transcripts depend on it.
  private static let release: String = "1.35"

  private(set) var world: Value
  /// The platform's own helper scripts.
  private(set) var files: [Value] = []
  private(set) var notices: [Text] = []
  let hasCluster: Bool

  /// - Parameter isKatacoda: true to use Katacoda's host names and helper scripts.
  init(image: String, isKatacoda: Bool) {
    let family: String = image.prefix { $0 != ":" && $0 != "-" }.lowercased()
    hasCluster = ["kubernetes", "minikube"].contains(family)
    let host: String
    switch family {
    case "kubernetes":
      host = "controlplane"
      let isSingle: Bool = image.contains("1node")
      world = ["base": "canal", "nodes": isSingle ? ["controlplane"] : ["controlplane", "node01"]]
    case "minikube":
      host = "minikube"
      world = ["base": "minikube"]
    default:
      host = isKatacoda ? "host01" : "ubuntu"
      world = ["base": "single"]
    }
    world["kubernetes"] = .string(Self.release)
    world["prompt"] = .string(host)
    world["docker"] = image.contains("swarm") ? [.string(host), "host02"] : [.string(host)]
    files = [["path": ".bashrc", "text": ""]]
    if hasCluster, isKatacoda {
      // Katacoda's launch.sh waits for the cluster, which is ready from the start here.
      let script: String = "#!/bin/bash\nkubectl wait --for=condition=Ready nodes --all\n"
      files.append(["path": "/usr/bin/launch.sh", "text": .string(script), "executable": true])
    }
    if host != "host01", isKatacoda {
      // Katacoda's background scripts log in to the first machine by this name.
      world["commands"] = "echo 127.0.0.1 host01 >> /etc/hosts"
    }
    if image.contains("k3s") {
      notices.append(
        Text(
          "K3s and its add-ons, such as Traefik. A kubeadm cluster takes its place.",
          "K3s 及其附加组件（如 Traefik）。这里改用 kubeadm 集群。"))
    } else if !hasCluster, !["ubuntu", "docker", "bash"].contains(family) {
      notices.append(
        Text(
          "the machine image \(image). A Linux machine with Docker takes its place.",
          "机器镜像 \(image)。这里改用装有 Docker 的 Linux 机器。"))
    } else if hasCluster, let version = image.split(separator: ":").dropFirst().first {
      notices.append(
        Text(
          "Kubernetes \(version). The cluster runs \(Self.release).",
          "Kubernetes \(version)。这里的集群版本为 \(Self.release)。"))
    }
  }
}
