import GoTemplates
import Tree

/// An error in parsing or executing a Go template.
struct TemplateProblem: Error, Hashable { let message: String }

/// A parsed template for `-o go-template`.
package struct OutputTemplate: Sendable {
  private let template: GoTemplate
  private let allowsMissingKeys: Bool

  init(_ text: String, allowsMissingKeys: Bool) throws(TemplateProblem) {
    self.allowsMissingKeys = allowsMissingKeys
    do throws(GoTemplateError) {
      template = try GoTemplate(parsing: text, functions: KubectlFunctions())
    } catch {
      throw TemplateProblem(message: error.description)
    }
  }

  func text(of tree: Value) throws(TemplateProblem) -> String {
    do throws(GoTemplateError) {
      return try template.output(for: tree, allowingMissingKeys: allowsMissingKeys)
    } catch { throw TemplateProblem(message: error.description) }
  }
}
