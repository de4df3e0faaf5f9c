import Console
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

  /// A definition without its `scene` fields, which change neither the terminal's output nor a grade.
  static func withoutScenes(_ definition: Value) -> Value {
    var definition = definition
    definition["scene"] = nil
    definition["steps"] = definition["steps"]?.array.map { steps in
      .array(
        steps.map { step in
          var step = step
          step["scene"] = nil
          return step
        })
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

extension Walkthrough {
  /// The index of the step on the screen: an earlier one after `previous`.
  package var itemIndex: Int { shownPause.map { pastPauses[$0].index } ?? index }
}
