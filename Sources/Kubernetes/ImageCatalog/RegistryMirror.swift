/// Public registries that serve copies of another registry's images.
enum RegistryMirror {
  /// The full names that a mirrored repository may have upstream; empty if it is not on a mirror.
  static func upstreams(of repository: String) -> [String] {
    // Aliyun gives each account a Docker Hub mirror under a host name of its own.
    let host: Substring = repository.prefix { $0 != "/" }
    let isHub: Bool = host.hasSuffix(".mirror.aliyuncs.com") || hubMirrors.contains(host)
    let found: (mirror: String, upstream: String)? =
      isHub ? (host + "/", "docker.io/") : prefixes.first { repository.hasPrefix($0.mirror) }
    guard let (mirror, upstream) = found else { return [] }
    let name: String = upstream + String(repository.dropFirst(mirror.count))
    let parts: [Substring] = name.split(separator: "/")
    guard parts.count == 2 else { return [name] }
    if parts[0] == "docker.io" { return ["docker.io/library/\(parts[1])"] }
    guard mirror.hasSuffix("containers/") else { return [name] }
    // Aliyun has no nested repositories, so it serves coredns/coredns as coredns.
    let ingress: String = parts[1] == "nginx-ingress-controller" ? "controller" : String(parts[1])
    return [name, "\(name)/\(parts[1])", "registry.k8s.io/ingress-nginx/\(ingress)"]
  }

  /// Docker Hub's other names, and its mirrors.
  private static let hubMirrors: [Substring] = [
    "index.docker.io", "registry-1.docker.io", "registry.hub.docker.com", "docker.m.daocloud.io",
    "mirror.ccs.tencentyun.com", "mirror.gcr.io", "docker.1ms.run", "docker.1panel.live",
    "docker.xuanyuan.me", "docker.nju.edu.cn", "docker.mirrors.ustc.edu.cn", "dockerproxy.com",
    "dockerproxy.net", "hub-mirror.c.163.com", "mirror.baidubce.com", "registry.docker-cn.com",
  ]

  private static let prefixes: [(mirror: String, upstream: String)] = [
    ("k8s.gcr.io/", "registry.k8s.io/"),
    ("registry.aliyuncs.com/google_containers/", "registry.k8s.io/"),
    ("registry.cn-hangzhou.aliyuncs.com/google_containers/", "registry.k8s.io/"),
    ("gcr.io/google_containers/", "registry.k8s.io/"),
    ("gcr.io/google-containers/", "registry.k8s.io/"),
    ("gcr.io/google_samples/", "gcr.io/google-samples/"),
    ("docker.elastic.co/elasticsearch/", "docker.io/library/"),
    ("swr.cn-north-4.myhuaweicloud.com/ddn-k8s/", ""),
    ("gcr.nju.edu.cn/", "gcr.io/"),
    ("ghcr.nju.edu.cn/", "ghcr.io/"),
    ("k8s.nju.edu.cn/", "registry.k8s.io/"),
    ("quay.nju.edu.cn/", "quay.io/"),
    ("m.daocloud.io/", ""),
    ("gcr.m.daocloud.io/", "gcr.io/"),
    ("ghcr.m.daocloud.io/", "ghcr.io/"),
    ("k8s.m.daocloud.io/", "registry.k8s.io/"),
    ("k8s-gcr.m.daocloud.io/", "registry.k8s.io/"),
    ("quay.m.daocloud.io/", "quay.io/"),
    ("public.ecr.aws/docker/library/", "docker.io/library/"),
  ]
}
