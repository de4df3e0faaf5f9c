import Pictures
import Snapshots
import Tree

extension Lesson {
  /// The web view's scene for a step: the one it names, else the one it suggests, else the lesson's.
  /// Nil leaves the choice to the world.
  package func scene(ofStep index: Int) -> SceneKind? {
    let step = steps[index]
    if let named = step.scene { return named }
    guard let suggested = step.suggestedScene else { return scene }
    return suggested == .cluster && scene == .docker ? .docker : suggested
  }

  /// The last `stage` up to a step in its part.
  package func declaredStage(ofStep index: Int) -> Framing? {
    steps[partRange(ofStep: index).lowerBound...index].compactMap(\.stage).last
  }

  /// The declared stage, or else the machines of a part's pictures and the subjects of those before a step.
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

  /// A definition without one field of the lesson, its steps and their pauses.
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
