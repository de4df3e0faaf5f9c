import Pictures
import Snapshots
import Tree

/// Chooses what the web page draws beside each step. A scene is the kind of diagram. A `Framing` is
/// the list of subjects, such as `pod/web`, in a step's `picture` or `stage` field.
extension Lesson {
  /// The kind of diagram that the web view shows for a step: the step's `scene`, else one inferred
  /// from its commands, else the lesson's. If nil, the view chooses one from the state of the
  /// world.
  package func scene(ofStep index: Int) -> SceneKind? {
    let step = steps[index]
    if let named = step.scene { return named }
    guard let suggested = step.suggestedScene else { return scene }
    // Docker commands suggest the cluster scene, but a Docker lesson keeps its own.
    return suggested == .cluster && scene == .docker ? .docker : suggested
  }

  /// The latest `stage` field at or before a step, within the same part of the lesson.
  package func declaredStage(ofStep index: Int) -> Framing? {
    steps[partRange(ofStep: index).lowerBound...index].compactMap(\.stage).last
  }

  /// The subjects that the web page keeps in view around a step's picture. Without a `stage` field,
  /// they are the machines in any picture of the part, and the lasting subjects pictured so far.
  package func stage(ofStep index: Int) -> [Framing.Subject] {
    if let declared = declaredStage(ofStep: index) { return declared.subjects }
    var seen: Set<Framing.Subject> = []
    return partRange(ofStep: index).flatMap { other in
      (steps[other].framing?.subjects ?? []).filter {
        ($0.isMachine || $0.isLasting && other <= index) && seen.insert($0).inserted
      }
    }
  }

  /// The indices of the steps in the same part.
  package func partRange(ofStep step: Int) -> Range<Int> {
    let starts: [Int] = parts.compactMap { index(of: $0.start) }
    return (starts.last { $0 <= step } ?? 0)..<(starts.first { $0 > step } ?? steps.count)
  }

  /// Removes a field from a parsed `lesson.yaml`: at its top level, in its steps and in their
  /// pauses.
  static func removing(_ field: String, from definition: Value) -> Value {
    guard definition.object != nil else { return definition }
    var definition: Value = definition
    definition[field] = nil
    for list in ["steps", "pauses"] {
      guard let items = definition[list]?.array else { continue }
      definition[list] = .array(items.map { removing(field, from: $0) })
    }
    return definition
  }
}

extension Step {
  /// A trace suggests the packet scene. Walks, faults and Docker suggest the cluster scene, and
  /// commands that change labels, selectors or owners suggest the objects scene.
  fileprivate var suggestedScene: SceneKind? {
    if case .walk(let walk) = content {
      return walk.run.last?.hasPrefix("trace ") == true ? .packet : .cluster
    }
    let suggested = lines.compactMap { SceneKind(line: $0) }
    if suggested.contains(.packet) { return .packet }
    if let first = suggested.first { return first }
    let marks = ["kubectl label pod", "kubectl set selector", "kubectl expose", "--cascade"]
    return lines.contains { line in marks.contains { line.contains($0) } } ? .objects : nil
  }
}
