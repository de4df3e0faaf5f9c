import Cluster
import Files
import Messages
import Resources
import Tree

// Records the reasons for kubectl's failures, which the `why` command shows. Verbs call these just
// before they fail, and nothing here changes kubectl's output. A `Reason` has a subject, a
// machine-readable rule, a sentence and a fix in both languages, and `Evidence`: commands with
// which the learner can confirm it. `explain(blockedBy:)` lets `why` examine another subject.
extension KubectlSession {
  /// Records why the server does not serve a kind in a version, and suggests a similar kind.
  package mutating func explainUnknown(
    kind: String, version: String, origin: (String) -> Origin? = { _ in nil }
  ) {
    if kind == "Kustomization", version.hasPrefix("kustomize.config.") {
      return explainKustomization()
    }
    let all: [Resource] = kinds().map(\.resource)
    // A third-party API group may reuse the name of a built-in kind.
    let isForeign: Bool = version.contains(".") && !version.contains("k8s.io/")
    let nearest: String? = Spelling.nearest(to: kind, among: all.map { $0.kind.lowercased() })
    let served: Resource? = all.first {
      $0.kind.lowercased() == nearest && (!isForeign || version.hasPrefix($0.group + "/"))
    }
    let field: String = served?.kind == kind ? "apiVersion" : "kind"
    let correction: String? = served.map { "apiVersion: \($0.apiVersion), kind: \($0.kind)" }
    system.explain(
      Reason(
        .command, .invalid(.field(field), value: served?.kind == kind ? version : kind),
        Text(
          "This cluster does not serve kind \(kind) in apiVersion \(version)",
          "本集群的 \(version) 中没有 \(kind) 类型"),
        fix: correction.map { Text("Write " + $0, "改为 " + $0) }
          ?? Text("Install its CustomResourceDefinition first", "先安装它的 CustomResourceDefinition"),
        evidence: [
          served.map { Evidence("kubectl api-resources", shows: $0.apiVersion) }
            ?? Evidence("kubectl api-resources").lacking(version)
        ]
      ).from(origin(field)))
  }

  mutating func explainKustomization() {
    system.explain(
      Reason(
        .command, .missing(.flag("--kustomize")),
        Text(
          "A kustomization is input for kustomize, not an object of the API",
          "kustomization 是 kustomize 的输入，不是 API 对象"),
        fix: Text("Pass its folder with -k instead of -f", "用 -k 而不是 -f 指定它所在的目录")))
  }

  mutating func explainUnknown(resource word: String) {
    let names: [String] = kinds().flatMap { [$0.resource.plural, $0.resource.singular] }
    let nearest: String? = Spelling.nearest(to: word, among: names)
    system.explain(
      Reason(
        .command, .missing(.object(kind: "resource type", name: word), namedBy: .command),
        Text(
          "kubectl reads \(word) as a resource type, and this cluster has none of that name",
          "kubectl 把 \(word) 当作资源类型，但本集群没有这种类型"),
        fix: nearest.map { Text("Write " + $0, "改为 " + $0) }
          ?? Text(
            "Put the type before an object's name, or install the type's CustomResourceDefinition",
            "在对象名称前写上类型，或安装该类型的 CustomResourceDefinition"),
        evidence: [Evidence("kubectl api-resources", shows: nearest ?? "")]))
  }

  mutating func explainUnknown(container name: String, of pod: Value) {
    let names: String = pod.allContainers.map { $0.text("name") }.joined(separator: ", ")
    system.explain(
      Reason(
        .command, .mismatch(.flag("--container"), wanted: name, found: names),
        Text(
          "Pod \(pod.name) has no container \(name), only \(names)",
          "Pod \(pod.name) 没有容器 \(name)，只有 \(names)"),
        fix: Text("Name one of those with -c", "用 -c 指定其中之一"),
        evidence: [description(of: pod, shows: "Containers:")]))
  }

  /// Records the first unknown field that the server dropped from a request without a manifest,
  /// such as a patch. Also reports fields that the real release has but that are not simulated.
  mutating func explainUnknownFields(of request: Request, _ response: Response) {
    // An unknown field shows as one of these errors, or as a warning on a successful request.
    guard case .tree(let body) = request.body, ["", "status"].contains(request.subresource),
      response.failure.map({ [400, 422, 500].contains($0.code) }) ?? !response.warnings.isEmpty
    else { return }
    let type: any KindType = kinds()[request.kind]
    let misfits: [ManifestCheck.Fault] = ManifestCheck(
      type: type, manifest: body, minor: system.serverRelease().minor
    ).schemaFaults()
    // The body of a JSON patch is a list of operations, each with a `path`.
    NewerFeatures.report(
      fields: misfits.map(\.field) + body.items().map { $0.text("path") }, &system)
    // A request without layers did not come from a manifest file.
    if response.failure == nil, request.source?.layers.isEmpty == true {
      system.explain(misfits.first.map { ManifestCheck.dropped($0, from: .command) })
    }
  }

  /// Records that a list was empty. `why` mentions this if the objects are in another namespace.
  mutating func explainEmptyList(of kind: Int) {
    let sentence = Text(
      "The command looks only in namespace \(namespace)", "这条命令只查看命名空间 \(namespace)")
    system.explain(
      Reason(
        .object(kind: kind, ObjectKey(namespace, "")), .applies(.flag("--namespace")),
        sentence, severity: .remark))
  }

  /// Records why the configured server did not respond.
  mutating func explainNoResponse() {
    let actualServer: String = system.initialKubeconfig().server
    // The API server has several addresses, so a usual port counts as correct: that of the
    // `kubernetes` Service, of kubeadm or of minikube.
    let hasUsualPort: Bool = [":443", ":6443", ":8443"].contains { server.hasSuffix($0) }
    if server == actualServer || hasUsualPort {
      return system.explain(blockedBy: .component(.apiServer))
    }
    system.explain(
      Reason(
        .command, .mismatch(.flag("--server"), wanted: server, found: actualServer),
        Text(
          "kubectl is configured for \(server), but the API server is at \(actualServer)",
          "kubectl 配置的是 \(server)，但 API 服务器位于 \(actualServer)"),
        fix: Text("Correct server in the kubeconfig", "改正 kubeconfig 中的 server"),
        evidence: [Evidence("kubectl config view")]))
  }

  /// Returns a `kubectl describe pod` command whose output contains `excerpt`, as evidence.
  func description(of pod: Value, shows excerpt: String) -> Evidence {
    .kubectl("describe pod " + pod.name, in: pod.text("metadata", "namespace"), shows: excerpt)
  }

  /// Records that the command fails because of the pod or its node's kubelet.
  mutating func explain(needs pod: Value) {
    let key = ObjectKey(pod.text("metadata", "namespace"), pod.name)
    system.explain(
      blockedBy: .component(.kubelet(pod.text("spec", "nodeName"))),
      .object(kind: Catalog.pods, key))
  }
}

extension Reason {
  /// The reason for a failure to read a file. `folder` is the working directory.
  static func missingFile(_ path: String, in folder: String, namedBy setting: Setting) -> Reason {
    let absolutePath: String = FilePath.absolute(path, in: folder)
    let (parent, name) = FilePath.split(absolutePath)
    return Reason(
      .command, .missing(.file(absolutePath), namedBy: setting),
      Text(
        "kubectl is told to read \(path), but \(absolutePath) does not exist",
        "kubectl 要读取 \(path)，但 \(absolutePath) 不存在"),
      fix: Text("Correct the path; a relative one starts at \(folder)", "改正路径；相对路径从 \(folder) 算起"),
      evidence: [Evidence("ls " + shellQuoted(parent + "/")).lacking(name)])
  }
}

extension Target {
  package var subject: Reason.Subject { .object(kind: kind, ObjectKey(namespace, name)) }
}

extension Configuration {
  /// Records why the kubeconfig selects no server. Does nothing in a pod, which needs no
  /// kubeconfig.
  func explainMissingServer(in files: [String], _ system: inout System) {
    guard namesNoServer, system.session.environment["KUBERNETES_SERVICE_HOST"] == nil else {
      return
    }
    let file = files.joined(separator: ":")
    let names = tree.items("contexts").map { $0.text("name") }
    system.explain(
      Reason(
        .command, .missing(.object(kind: "context", name: currentContext), namedBy: .file(file)),
        Text(
          "kubectl finds no server for the context \"\(currentContext)\" in \(file), which \(names.isEmpty ? "is missing or empty" : "has the contexts \(names)")",
          "kubectl 在 \(file) 中找不到上下文“\(currentContext)”的 server；该文件\(names.isEmpty ? "不存在或为空" : "的上下文有 \(names)")"
        ),
        fix: names.isEmpty
          ? Text(
            "Copy a kubeconfig such as admin.conf there, or set KUBECONFIG",
            "把 admin.conf 等 kubeconfig 复制到那里，或设置 KUBECONFIG"
          )
          : Text("Select a context that names an existing cluster", "选择一个指向现有集群的上下文"),
        evidence: [Evidence("kubectl config view")]))
  }
}
