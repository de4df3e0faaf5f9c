import CourseFormat
import Markdown
import Messages

extension LessonText.StepText {
  package var blocks: [Block] { opening + parts.flatMap(\.blocks) }

  /// The IDs of the `<details>` elements, in order.
  var folds: [Int] { blocks.compactMap { if case .summary = $0.content { $0.fold } else { nil } } }
}

extension Walkthrough {
  /// Handles `details [N]`, which expands a `<details>` element that has been shown, by default the
  /// first.
  mutating func showDetails(_ argument: String) {
    let folds: [Int] = text?.folds ?? []
    let opening = Set<Int>((text?.opening ?? []).compactMap(\.fold))
    let numbers: [Int] = folds.indices.map { $0 + 1 }
      .filter { opening.contains(folds[$0 - 1]) || shownFolds.contains($0) }
    guard let first = numbers.first else {
      return say(.note, Text("This step has no folded text.", "这一步没有折叠的内容。"))
    }
    guard let number = argument.isEmpty ? first : Int(argument.narrowed), numbers.contains(number)
    else {
      let list: String = numbers.map(String.init).joined(separator: ", ")
      return refuse(
        Text("details takes one of these numbers: \(list).", "details 后面应为以下编号之一：\(list)。"))
    }
    guard !hidesSolution else { return say(.note, .solutionsWithheld) }
    let blocks: [Block] = (text?.blocks ?? []).filter { $0.fold == folds[number - 1] }
    page { [values] in $0.unfold(blocks, values) }
  }
}
