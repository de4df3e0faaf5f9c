import Tree

/// A template function and its Go signature.
struct Function: Sendable {
  typealias Body = @Sendable (Arguments, inout Sprig.Context) throws(Sprig.Failure) -> Value

  enum Parameter: String {
    case string
    case int
    case float = "float64"
    case map = "map[string]interface {}"
    case time = "time.Time"
    case any = "interface {}"

    func accepts(_ value: Value) -> Bool {
      switch (self, value) {
      case (.any, _), (.string, .string), (.int, .int), (.float, .decimal),
        (.float, .int), (.map, .object), (.map, .null), (.time, .int):
        true
      default: false
      }
    }
  }

  var name: String
  let parameters: [Parameter]
  /// The type of the variadic arguments.
  let rest: Parameter?
  /// False if the cost does not depend on the size of the arguments.
  var readsArguments: Bool = true
  let body: Body

  init(_ name: String, _ parameters: [Parameter], rest: Parameter? = nil, body: @escaping Body) {
    self.name = name
    self.parameters = parameters
    self.rest = rest
    self.body = body
  }

  /// A function from one string to another.
  static func text(_ name: String, _ body: @escaping @Sendable (String) -> String) -> Function {
    Function(name, [.string]) { arguments, _ in .string(body(arguments.string(0))) }
  }

  func named(_ name: String) -> Function {
    var alias: Function = self
    alias.name = name
    return alias
  }

  /// The function and its `must` form. A template reports a panic and an error alike.
  var withMustForm: [Function] {
    [self, named("must" + name.prefix(1).uppercased() + name.dropFirst())]
  }

  var constantCost: Function {
    var function: Function = self
    function.readsArguments = false
    return function
  }

  func check(_ arguments: [Value]) throws(Sprig.Failure) {
    guard rest == nil ? arguments.count == parameters.count : arguments.count >= parameters.count
    else {
      let want: String = (rest == nil ? "" : "at least ") + String(parameters.count)
      throw .argumentCount("wrong number of args for \(name): want \(want) got \(arguments.count)")
    }
    for (index, value) in arguments.enumerated() {
      let type: Parameter = index < parameters.count ? parameters[index] : rest ?? .any
      if type.accepts(value) { continue }
      throw .argumentType(
        index: index,
        value.isNull
          ? "invalid value; expected \(type.rawValue)"
          : "wrong type for value; expected \(type.rawValue); got \(value.typeInGo)",
        expected: type.rawValue)
    }
  }
}

/// The arguments of a call, after `Function.check`.
struct Arguments {
  let values: [Value]

  subscript(index: Int) -> Value { values.indices.contains(index) ? values[index] : .null }

  func string(_ index: Int) -> String { self[index].string ?? "" }
  func bytes(_ index: Int) -> [UInt8] { string(index).bytes }
  func int(_ index: Int) -> Int { Int(clamping: self[index].int ?? 0) }
  func map(_ index: Int) -> Fields { self[index].object ?? Fields() }

  /// - Parameter action: the words between "Cannot" and "type" in Sprig's error message.
  func list(_ index: Int, _ action: String) throws(Sprig.Failure) -> [Value] {
    if let items: [Value] = self[index].array { return items }
    if self[index].isNull { throw .nilPointer }
    throw .failed("Cannot \(action) type \(self[index].kindInGo)")
  }
}

extension Sprig.Failure {
  static let nilPointer: Self = .failed(
    "runtime error: invalid memory address or nil pointer dereference")
}
