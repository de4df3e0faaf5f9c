import Tree

/// The functions and methods that a program adds to text/template.
package protocol TemplateFunctions {
  /// A function replaces the builtin of the same name, except for `and` and `or`.
  var names: Set<String> { get }

  func call(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue

  func hasMethod(_ name: String, _ receiver: TemplateValue) -> Bool

  func callMethod(
    _ call: TemplateArguments, of receiver: TemplateValue
  ) throws(TemplateFailure) -> TemplateValue
}

extension TemplateFunctions {
  package func hasMethod(_ name: String, _ receiver: TemplateValue) -> Bool { false }

  package func callMethod(
    _ call: TemplateArguments, of receiver: TemplateValue
  ) throws(TemplateFailure) -> TemplateValue {
    throw .notSimulated("the method \(call.name) of \(receiver.goType)")
  }
}

/// For a program that has only the builtins.
package struct NoFunctions: TemplateFunctions, Sendable {
  package let names: Set<String> = []

  package init() {}

  package func call(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    throw .notSimulated("the template function \(call.name)")
  }
}

/// The function that kubectl adds. It is in this target because the executor is tested against
/// recordings of kubectl.
package struct KubectlFunctions: TemplateFunctions, Sendable {
  package let names: Set<String> = ["base64decode"]

  package init() {}

  package func call(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    let text: String = try call.onlyString()
    try call.engine.spend(text.utf8.count)
    do throws(Base64.DecodingError) {
      return .string(String(decoding: try Base64.decoding(text), as: UTF8.self))
    } catch {
      throw .function("base64 decode failed: \(error.description)")
    }
  }
}
