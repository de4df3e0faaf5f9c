import Cluster
import Tree

/// A pod template as `rollout history --revision` shows it (`describe.DescribePodTemplate`).
enum PodTemplateText {
  static func text(_ template: Value, _ release: Release) -> String {
    var description = Description(now: 0, release: release)
    description.podTemplate(template)
    // The template has no ages, so `now` is unused. kubectl leaves the tabs between columns
    // unexpanded here. A continuation line, such as a second label, starts with its tab and has
    // no indentation.
    return description.unaligned.split(separator: "\n", omittingEmptySubsequences: false).map {
      let content = $0.drop { $0 == " " }
      return content.first == "\t" ? content : $0
    }.joined(separator: "\n")
  }
}
