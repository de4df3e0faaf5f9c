import ClusterAPI
import Sites

extension ImageRegistry {
  private static let healthy = ["/healthz": "ok", "/livez": "ok", "/readyz": "ok"]

  /// The cluster components and add-ons, and the images that the Kubernetes documentation and tests
  /// use.
  static let kubernetes: [ImageRecipe] =
    [
      component("kube-apiserver", megabytes: 28, port: 6443),
      component("kube-controller-manager", megabytes: 26, port: 10257),
      component("kube-scheduler", megabytes: 20, port: 10259),
      ImageRecipe(
        "registry.k8s.io/kube-proxy", releases, on: .debian, megabytes: 30,
        runs: ["/usr/local/bin/kube-proxy"], ports: [10256], pages: [10256: healthy], tools: "*"),
      ImageRecipe(
        "registry.k8s.io/etcd",
        ImageTags("3.5.6 3.5.12 3.5.15 3.5.16 3.5.24 3.6.5 3.6.8", variants: "0", hasLatest: false),
        megabytes: 57, runs: ["etcd"], ports: [2379, 2381],
        files: [SystemPackage.path(of: "etcdctl"): "", SystemPackage.path(of: "etcdutl"): ""],
        pages: [2381: healthy], tools: "*"),
      ImageRecipe(
        "registry.k8s.io/coredns/coredns",
        ImageTags("v1.8.6 v1.9.3 v1.10.1 v1.11.3 v1.12.1 v1.13.1 v1.14.2", hasLatest: false),
        on: .distroless,
        megabytes: 18, entrypoint: ["/coredns"], ports: [53, 8080, 8181, 9153], user: 65532,
        pages: [8080: ["/health": "OK"], 8181: ["/ready": "OK"], 9153: ["/metrics": ""]],
        greeting: [".:53", "CoreDNS-1.11.3", "linux/amd64, go1.21.11, a6338e9"]),
      ImageRecipe(
        "ghcr.io/flannel-io/flannel", ImageTags("v0.24.4 v0.25.7 v0.26.7 v0.27.4"), on: .alpine,
        megabytes: 32, runs: ["/opt/bin/flanneld"], isServer: true, tools: "*"),
      ImageRecipe(
        "ghcr.io/flannel-io/flannel-cni-plugin", ImageTags("v1.6.2 v1.7.1", variants: "flannel1"),
        on: .alpine, megabytes: 4, runs: ["/bin/sh"], files: ["/flannel": "\u{7F}ELF"],
        isServer: true),
      ImageRecipe(
        "flannel/flannel", ImageTags("v0.24.4 v0.25.7 v0.26.7 v0.27.4"), on: .alpine,
        megabytes: 32, runs: ["/opt/bin/flanneld"], isServer: true, tools: "*"),
      ImageRecipe(
        "calico/node", calico, on: .redhat, megabytes: 155, runs: ["start_runit"], ports: [9099],
        pages: [9099: ["/readiness": "", "/liveness": ""]]),
      ImageRecipe(
        "calico/cni", calico, on: .redhat, megabytes: 72, runs: ["/opt/cni/bin/install"]),
      ImageRecipe(
        "calico/kube-controllers", calico, on: .redhat, megabytes: 51,
        runs: ["/usr/bin/kube-controllers"], user: 999, isServer: true),
      ImageRecipe(
        "registry.k8s.io/pause", ImageTags("2.0 3.10.2 3.10"), on: .distroless, megabytes: 0,
        entrypoint: ["/pause"], user: 65535, isServer: true),
      ImageRecipe(
        "registry.k8s.io/metrics-server/metrics-server",
        ImageTags(published: AddOnReleases.metricsServer), on: .distroless, megabytes: 19,
        entrypoint: ["/metrics-server"], ports: [10250], user: 65534, pages: [10250: healthy]),
      ImageRecipe(
        "registry.k8s.io/heapster-amd64", ImageTags("v1.4.2 v1.5.4", hasLatest: false),
        on: .distroless, megabytes: 20, entrypoint: ["/heapster"], user: 65534, isServer: true),
      ImageRecipe(
        "kubestep/website-operator", ImageTags("1.0"), on: .distroless, megabytes: 12,
        entrypoint: ["/website-operator"], user: 65534, isServer: true),
      ImageRecipe(
        "rancher/local-path-provisioner", ImageTags("v0.0.24 v0.0.28 v0.0.30 v0.0.31"), on: .alpine,
        megabytes: 20, runs: ["local-path-provisioner"]),
      ImageRecipe(
        "gcr.io/k8s-minikube/storage-provisioner", ImageTags("v5", hasLatest: false),
        on: .distroless, megabytes: 9, entrypoint: ["/storage-provisioner"]),
      ImageRecipe(
        "registry.k8s.io/ingress-nginx/controller",
        ImageTags(published: AddOnReleases.ingressNginx.map { $0.tag }),
        on: .alpine, megabytes: 105,
        runs: ["/nginx-ingress-controller"], ports: [80, 443], user: 101, userName: "www-data",
        links: NginxFiles.links, users: [ImageUser(name: "www-data", number: 101, group: ("", 82))],
        tools: "curl openssl"),
      ImageRecipe(
        "ghcr.io/nginx/nginx-gateway-fabric", gatewayFabric, on: .distroless, megabytes: 28,
        entrypoint: ["/usr/bin/gateway"], ports: [8443, 9113, 8081], user: 101,
        pages: [8081: healthy, 9113: ["/metrics": ""]]),
      ImageRecipe(
        "ghcr.io/nginx/nginx-gateway-fabric/nginx", gatewayFabric, on: .alpine, megabytes: 46,
        runs: ["/usr/sbin/nginx", "-g", "daemon off;"], environment: ["NGINX_VERSION": "1.29.2"],
        files: NginxFiles.gateway, links: NginxFiles.links,
        folders: NginxFiles.folders + ["/etc/nginx/secrets", "/run/nginx"],
        isServer: true),
      ImageRecipe(
        "registry.k8s.io/ingress-nginx/kube-webhook-certgen",
        ImageTags("v1.1.1 v1.3.0 v1.4.4 v1.5.4 v1.6.9", hasLatest: false), on: .distroless,
        megabytes: 20,
        runs: ["/kube-webhook-certgen"], user: 65532,
        greeting: ["Usage:", "  kube-webhook-certgen [command]"], endsWith: 0),
    ] + samples

  private static let samples: [ImageRecipe] = [
    ImageRecipe(
      "registry.k8s.io/nginx-slim", ImageTags("0.27", hasLatest: false), megabytes: 50,
      entrypoint: ["/docker-entrypoint.sh"], runs: ["nginx", "-g", "daemon off;"], ports: [80],
      files: NginxFiles.all, links: NginxFiles.links,
      folders: NginxFiles.folders, pages: [80: ["/": NginxFiles.welcome]], tools: "curl"),
    ImageRecipe(
      "registry.k8s.io/hpa-example", ImageTags(""), megabytes: 170, runs: ["apache2-foreground"],
      ports: [80],
      files: [
        "/var/www/html/index.php":
          "<?php\n  $x = 0.0001;\n  for ($i = 0; $i <= 1000000; $i++) {\n    $x += sqrt($x);\n  }\n  echo \"OK!\";\n?>\n"
      ], tools: "curl"),
    ImageRecipe(
      "registry.k8s.io/echoserver", ImageTags("1.10", hasLatest: false), on: .ubuntu, megabytes: 44,
      runs: ["/usr/local/bin/run.sh"], ports: [8080]),
    ImageRecipe(
      "registry.k8s.io/e2e-test-images/agnhost", ImageTags("2.57", hasLatest: false), on: .alpine,
      megabytes: 50, entrypoint: ["/agnhost"], runs: ["pause"], isServer: true,
      tools: "bash curl dnsutils iproute2 netcat-openbsd"),
    ImageRecipe(
      "registry.k8s.io/serve_hostname", ImageTags("1.1 v1.4"), on: .busybox, megabytes: 2,
      entrypoint: ["/agnhost", "serve-hostname"], ports: [9376]),
    ImageRecipe(
      "registry.k8s.io/busybox", ImageTags("1.24 1.27.2"), on: .busybox, megabytes: 1, runs: ["sh"]),
    ImageRecipe(
      "registry.k8s.io/e2e-test-images/busybox", ImageTags("1.29 1.36.1", variants: "1 2 4"),
      on: .busybox, megabytes: 1, runs: ["sh"]),
    ImageRecipe(
      "registry.k8s.io/e2e-test-images/jessie-dnsutils", ImageTags("1.7", hasLatest: false),
      megabytes: 60, runs: ["/run.sh"], isServer: true, tools: "dnsutils"),
    ImageRecipe(
      "registry.k8s.io/e2e-test-images/nginx", ImageTags("1.14 1.15", variants: "1 2 4"),
      on: .alpine, megabytes: 7, runs: ["nginx", "-g", "daemon off;"], ports: [80],
      files: NginxFiles.all, links: NginxFiles.links,
      folders: NginxFiles.folders, pages: [80: ["/": NginxFiles.welcome]]),
    ImageRecipe(
      "registry.k8s.io/defaultbackend-amd64", ImageTags("1.5", hasLatest: false), on: .distroless,
      megabytes: 2, entrypoint: ["/server"], ports: [8080], user: 65534,
      pages: [8080: ["/healthz": "ok"]]),
    ImageRecipe(
      "registry.k8s.io/goproxy", ImageTags("0.1", hasLatest: false), on: .distroless,
      megabytes: 2, entrypoint: ["/goproxy"], ports: [8080]),
    ImageRecipe(
      "registry.k8s.io/kubernetes-zookeeper", ImageTags("1.0", variants: "3.4.10"), megabytes: 150,
      runs: ["start-zookeeper"], ports: [2181], tools: "*"),
    ImageRecipe(
      "registry.k8s.io/kube-state-metrics/kube-state-metrics",
      ImageTags("v2.10.1 v2.13.0 v2.15.0 v2.17.0", hasLatest: false), on: .distroless,
      megabytes: 14, entrypoint: ["/kube-state-metrics"], ports: [8080, 8081], user: 65534,
      userName: "nobody"),
    ImageRecipe(
      "registry.k8s.io/cpa/cluster-proportional-autoscaler", ImageTags("v1.8.9 v1.10.2"),
      on: .distroless, megabytes: 15, runs: ["/cluster-proportional-autoscaler"], isServer: true),
  ]

  private static let calico = ImageTags(published: AddOnReleases.calico)
  private static let gatewayFabric = ImageTags(published: AddOnReleases.gatewayFabric)

  /// The Kubernetes releases that a simulated cluster can run.
  private static let releases = ImageTags(
    Release.last.map(\.text).joined(separator: " "), hasLatest: false)

  private static func component(_ name: String, megabytes: Int64, port: Int32) -> ImageRecipe {
    ImageRecipe(
      "registry.k8s.io/" + name, releases, on: .distroless, megabytes: megabytes, runs: [name],
      ports: [port], pages: [port: healthy])
  }
}
