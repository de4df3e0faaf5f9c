import Lessons
import Messages
import Scoring
import Tree

extension Controls {
  /// The controls as JSON for the page: `TutorControls` in `Data/js/types/tutor.d.ts`.
  package func tree(_ language: Language) -> Value {
    var tree: Value = [
      "actions": .array(
        actions.map { action in
          [
            "label": .string(action.label[language]), "line": .string(action.line),
            "isPrimary": .bool(action.isPrimary),
            "warning": .string(action.warning?[language] ?? ""),
          ]
        }),
      "checklist": .array(checklist.map { ["parts": $0.parts.tree, "isMet": .bool($0.isMet)] }),
      "hintCost": .int(Int64(hintCost)),
      "steps": .array(
        steps.map { title, result, isCurrent, line, part in
          [
            "id": .string(result.id), "title": .sanitized(title),
            "outcome": .string(result.outcome.rawValue),
            "score": .int(Int64(result.score)), "maximum": .int(Int64(result.maximum)),
            "isCurrent": .bool(isCurrent), "line": .string(line), "part": .sanitized(part ?? ""),
          ]
        }),
      "tasks": .array(
        tasks.map { task in
          [
            "label": .sanitized(task.label[language]), "line": .string(task.line),
            "weight": .int(Int64(task.weight)), "isCurrent": .bool(task.isCurrent),
            "isOpened": .bool(task.isOpened), "isFlagged": .bool(task.isFlagged),
          ]
        }),
    ]
    tree["choices"] = choices.map {
      ["form": .string($0.form.rawValue), "letters": .array($0.letters.map(Value.string))]
    }
    return tree
  }
}
