import Messages
import Resources
import Store
import Tree

// Notes about the Ingresses and the ConfigMap of a running ingress-nginx, and about Gateway API
// objects.
extension IngressStore {
  package func limitations(of change: Change) -> [Limitation] {
    let found: [Limitation?]
    if let map = change.new as? Object<ConfigMap>, map.key == settingsKey {
      found = map.body.data.map { IngressLimitations.settings[$0.key] }
    } else if let ingress = change.new as? Object<Ingress>, let controller = serving(ingress) {
      let old = change.old as? Object<Ingress>
      // Status updates bypass the webhook.
      let skipsWebhook =
        old?.spec == ingress.spec && old?.metadata.annotations == ingress.metadata.annotations
      let rejection = skipsWebhook ? nil : controller.webhookRejection(of: ingress)
      found =
        [rejection.map { IngressLimitations.webhook(rejecting: ingress.key.text, $0) }]
        + annotationLimitations(of: ingress)
    } else if let object = change.new as? CustomObject {
      found = GatewayLimitations.notes(for: object)
    } else {
      return []
    }
    return found.compactMap { $0 }
  }

  private func annotationLimitations(of ingress: Object<Ingress>) -> [Limitation?] {
    let annotations = IngressAnnotations(ingress: ingress)
    let table = IngressLimitations.annotations
    var found = ingress.metadata.annotations.map { annotation -> Limitation? in
      guard annotation.key.hasPrefix(IngressAnnotations.prefix) else { return nil }
      let name = String(annotation.key.dropFirst(IngressAnnotations.prefix.count))
      return table["\(name): \(annotation.value.lowercased())"] ?? table[name]
    }
    if let passwords = passwords(for: annotations),
      passwords.contains(":$2") || passwords.contains(":{SHA}")
    {
      found.append(IngressLimitations.passwordHashes["bcrypt, SHA"])
    }
    return found
  }

  /// The error with which the validating webhook would deny an Ingress (`CheckIngress`).
  private func webhookRejection(of ingress: Object<Ingress>) -> String? {
    guard let home else { return nil }
    // Treat an installation from static manifests as having the webhook. With the Helm chart, it is
    // optional.
    if home.pod.metadata.labels["helm.sh/chart"] != nil, home.option("validating-webhook") == nil {
      return nil
    }
    let tag: String = ImageName(home.pod.spec.containers.first?.image ?? "").tag
    // The defaults below became stricter in v1.9 and v1.12. An unknown tag counts as the latest.
    let minor: Int = tag.split(separator: ".").dropFirst().first.flatMap { Int($0) } ?? .max
    let settings = self.settings
    let paths = ingress.spec.rules.flatMap { $0.http?.paths ?? [] }
    if settings["strict-validate-path-type"].map({ $0 != "false" }) ?? (minor >= 12),
      let path = paths.first(where: { path in
        path.pathType != "ImplementationSpecific"
          && !path.path.allSatisfy {
            $0.isASCII && ($0.isLetter || $0.isNumber || "/_-.".contains($0))
          }
      })
    {
      return
        "ingress contains invalid paths: path \(path.path) cannot be used with pathType \(path.pathType ?? "")"
    }
    for annotation in ingress.metadata.annotations where annotation.key.hasSuffix("-snippet") {
      if settings["allow-snippet-annotations"].map({ $0 != "true" }) ?? (minor >= 9) {
        return
          "\(annotation.key) annotation cannot be used. Snippet directives are disabled by the Ingress administrator"
      }
      if annotation.key.hasPrefix(IngressAnnotations.prefix),
        settings["annotations-risk-level"].map({ $0.lowercased() != "critical" }) ?? (minor >= 12)
      {
        return "annotation group contains risky annotation based on ingress configuration"
      }
    }
    let canary = IngressAnnotations(ingress: ingress).flag("canary")
    // A canary has no locations of its own, so only Ingresses without the annotation can overlap.
    for other in servedIngresses where other.key != ingress.key && canary == nil {
      guard IngressAnnotations(ingress: other).flag("canary") == nil else { continue }
      let taken = Self.routes(of: other)
      if let route = Self.routes(of: ingress).first(where: { route in taken.contains { $0 == route }
      }) {
        return
          "host \"\(route.host)\" and path \"\(route.path)\" is already defined in ingress \(other.key.text)"
      }
    }
    return nil
  }

  private static func routes(of ingress: Object<Ingress>) -> [(host: String, path: String)] {
    ingress.spec.rules.flatMap { rule in
      (rule.http?.paths ?? []).filter { $0.backend.service != nil }.map {
        (rule.host.isEmpty ? "_" : rule.host, $0.path.isEmpty ? "/" : $0.path)
      }
    }
  }
}
