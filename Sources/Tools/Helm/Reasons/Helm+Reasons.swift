import Charts
import Cluster
import Kubectl
import Manifest
import Messages
import Resources
import Tree

extension Helm {
  /// Returns the reasons why the release in a Secret is not healthy.
  /// - Parameter troubled: Returns the subject for a manifest's object if that object has a
  ///   problem.
  package static func reasons(ofRelease secret: any Record, troubled: (Value) -> Reason.Subject?)
    -> [Reason]
  {
    guard let release = ClusterClient.decode(secret.tree) else { return [] }
    let name: String = release.name
    let status: String = release.status
    let history = Evidence("helm history \(name) -n \(release.namespace)", shows: status)
    let subject: Reason.Subject = .release(ObjectKey(release.namespace, name))
    let scope: String = release.namespace == "default" ? "" : " -n " + release.namespace
    let undo: String = "helm \(release.revision == 1 ? "uninstall" : "rollback") \(name)\(scope)"
    let pending = Reason(
      subject, .taken(.object(kind: "release", name: name)),
      Text(
        "Release \(name) is \(status): an earlier Helm command was interrupted or still runs",
        "release \(name) 处于 \(status) 状态：之前的 Helm 命令被中断或仍在运行"),
      fix: Text("Run \(undo), and try again", "运行 \(undo)，然后重试"), evidence: [history]
    ).fixed(by: undo)
    if release.isPending { return [pending] }
    let blockers: [Reason.Subject] = (release.hooks.map(\.manifest) + [release.manifest])
      .flatMap { Manifest.reading($0).documents }.compactMap { troubled($0.value) }
    guard status == "failed" || !blockers.isEmpty else { return [] }
    let sentence = Text(
      "Release \(name) (\(status)) does not work", "release \(name)（\(status)）未正常工作")
    return [Reason(subject, .symptom, sentence, evidence: [history]).blocked(by: blockers)]
  }

  /// The reason for a release that does not exist.
  /// - Parameter elsewhere: Another namespace that has a release of this name.
  package static func absence(of key: ObjectKey, elsewhere: String? = nil) -> Reason {
    let ending: Text =
      elsewhere.map { Text("; it is in namespace \($0)", "；它位于命名空间 \($0)") } ?? .none
    return Reason(
      .release(key), .missing(.object(kind: "release", name: key.name)),
      Text(
        "No release \(key.name) is installed in namespace \(key.namespace)\(ending.english)",
        "命名空间 \(key.namespace) 中没有安装 release \(key.name)\(ending.chinese)"),
      fix: elsewhere.map { Text("Add -n \($0)", "加上 -n \($0)") }
        ?? Text(
          "Correct the name, or install it with helm upgrade --install",
          "改正名称，或用 helm upgrade --install 安装"),
      evidence: [Evidence("helm list -A", shows: elsewhere ?? "")])
  }

  /// Returns why a values file cannot be parsed, or nil if it can.
  static func reason(forValues text: String, named name: String) -> Reason? {
    guard (try? ChartValues.parse(text)) == nil else { return nil }
    guard
      let index = text.scannedLines.firstIndex(where: {
        $0.contains(": {{") || $0.trimmed.hasPrefix("{{")
      }),
      index < Manifest.reading(text).error?.line ?? .max
    else { return YAMLMistake.reason(in: text, named: name) }
    return Reason(
      .command, .invalid(.file(name)),
      Text(
        "Line \(index + 1) of \(name) has {{ }}, but a values file is plain YAML, not a template",
        "\(name) 第 \(index + 1) 行含有 {{ }}，但 values 文件只是普通的 YAML，不是模板"),
      fix: Text("Quote the value, and render it in the template with tpl", "给该值加上引号，再在模板中用 tpl 渲染"),
      evidence: name == "STDIN" ? [] : [.line(index + 1, of: name, text)])
  }
}
