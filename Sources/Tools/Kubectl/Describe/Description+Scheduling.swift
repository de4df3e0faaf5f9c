import Resources
import Tree

extension Description {
  mutating func tolerations(_ tolerations: [Value], level: Int = 0) {
    let sorted = tolerations.sorted { $0.text("key").precedes($1.text("key")) }
    lines("Tolerations", sorted.map { Self.text($0) }, level: level)
  }

  private static func text(_ toleration: Value) -> String {
    var text = toleration.text("key")
    let value = toleration.text("value")
    let effect = toleration.text("effect")
    if !value.isEmpty { text += "=" + value }
    if !effect.isEmpty { text += ":" + effect }
    if toleration.text("operator") == "Exists", value.isEmpty {
      text += text.isEmpty ? "op=Exists" : " op=Exists"
    }
    if toleration.has("tolerationSeconds") {
      text += " for \(toleration.int("tolerationSeconds"))s"
    }
    return text
  }

  mutating func topologySpread(_ constraints: [Value], level: Int = 0) {
    if constraints.isEmpty { return }
    let sorted = constraints.sorted { $0.text("topologyKey").precedes($1.text("topologyKey")) }
    let texts = sorted.map { constraint in
      var text =
        "\(constraint.text("topologyKey")):\(constraint.text("whenUnsatisfiable")) when max skew "
        + "\(constraint.int("maxSkew")) is exceeded"
      if let selector = constraint.at("labelSelector") {
        text += " for selector " + SelectorText.text(selector)
      }
      return text
    }
    lines("Topology Spread Constraints", texts, level: level)
  }

  mutating func podTemplate(_ template: Value?) {
    line("Pod Template:")
    guard let template else { return line("<unset>", level: 1) }
    labels(template.members("metadata", "labels"), level: 1)
    let templateAnnotations = template.members("metadata", "annotations")
    if !templateAnnotations.isEmpty { annotations(templateAnnotations, level: 1) }
    optional("Service Account", template.text("spec", "serviceAccountName"), level: 1)
    let initContainers = template.items("spec", "initContainers")
    if !initContainers.isEmpty { containers("Init Containers", initContainers, [], of: nil) }
    containers("Containers", template.items("spec", "containers"), [], of: nil)
    volumes(template.items("spec", "volumes"), inTemplate: true)
    topologySpread(template.items("spec", "topologySpreadConstraints"), level: 1)
    optional("Priority Class Name", template.text("spec", "priorityClassName"), level: 1)
    labels(template.members("spec", "nodeSelector"), "Node-Selectors", level: 1)
    tolerations(template.items("spec", "tolerations"), level: 1)
  }
}

/// A set-based selector as `metav1.FormatLabelSelector`.
enum SelectorText {
  static func text(_ selector: Value) -> String {
    (try? LabelSelector(tree: selector))?.formatted ?? "<error>"
  }
}
