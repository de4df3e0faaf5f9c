/// A value of a running script. Mutable objects live in the script's memory and are referred to by index.
indirect enum ScriptValue: Hashable, Sendable {
  /// `None`, `null`, `undefined`.
  case nothing
  case flag(Bool)
  case number(Int64)
  /// A floating-point number, kept as text. It can be printed but not used in arithmetic.
  case decimal(String)
  case text(String)
  /// Python's `bytes`, as UTF-8.
  case bytes(String)
  case object(Int)
  /// A built-in or library function or module, such as `os.getenv`.
  case library(String)
  /// A built-in method bound to its receiver, such as `name.upper`.
  case method(ScriptValue, String)
}

/// A dictionary that keeps its insertion order.
struct ScriptFields: Sendable {
  private(set) var names: [String] = []
  private(set) var values: [ScriptValue] = []

  init(_ members: KeyValuePairs<String, ScriptValue> = [:]) {
    for (name, value) in members { self[name] = value }
  }

  subscript(name: String) -> ScriptValue? {
    get { names.firstIndex(of: name).map { values[$0] } }
    set {
      switch (names.firstIndex(of: name), newValue) {
      case (let index?, let value?): values[index] = value
      case (let index?, nil):
        names.remove(at: index)
        values.remove(at: index)
      case (nil, let value?):
        names.append(name)
        values.append(value)
      case (nil, nil): break
      }
    }
  }
}

/// The arguments of a call.
struct ScriptArguments {
  var values: [ScriptValue]
  var named = ScriptFields()

  init(_ values: [ScriptValue] = []) { self.values = values }

  subscript(index: Int) -> ScriptValue { values.indices.contains(index) ? values[index] : .nothing }
  subscript(name: String) -> ScriptValue? { named[name] }
}

/// An object on a script's heap.
struct ScriptObject: Sendable {
  /// `list`, `record`, `scope`, `function`, or a library's type, such as `express`.
  var kind: String
  var items: [ScriptValue] = []
  var fields = ScriptFields()
  /// The code, if the object is a function.
  var code: ScriptFunction?
  /// The enclosing scope of a function or a scope.
  var parent: Int?
  /// The names that a scope has declared `global` or `nonlocal`.
  var globalNames: [String] = []
  /// The names of a scope that cannot be assigned.
  var constants: [String] = []
  /// True for a list that Python calls a tuple.
  var isTuple: Bool = false
  /// For an error, the failed operation that caused it.
  var failure: FailedCall?
  /// True for `os.environ` and `process.env`.
  var isEnvironment: Bool = false
}

/// A script's state between runs: its heap, modules, listeners and timers.
struct ScriptMemory: Sendable {
  /// A copy of the environment, because `ServerHost` provides it only at startup.
  var variables: [String: String] = [:]
  private(set) var objects: [ScriptObject?] = []
  private var free: [Int] = []
  /// Modules that were loaded, by path or name.
  var modules: [(name: String, value: ScriptValue)] = []
  /// How the script handles SIGTERM.
  enum Termination: Sendable { case defaultAction, framework, handler }
  var termination: Termination = .defaultAction
  /// The application object that serves each port.
  var listeners: [(port: UInt16, object: Int)] = []
  var suspension: ScriptSuspension?
  var timers: [ScriptTimer] = []
  var timerCount: Int64 = 0
  /// True once a script has used `null`, which the interpreter treats as `undefined`.
  var hasNull: Bool = false
  /// True once Python has printed without flushing.
  var hasBufferedOutput: Bool = false

  mutating func add(_ object: ScriptObject) -> Int {
    guard let index = free.popLast() else {
      objects.append(object)
      return objects.count - 1
    }
    objects[index] = object
    return index
  }

  subscript(index: Int) -> ScriptObject {
    get { objects[index] ?? ScriptObject(kind: "record") }
    _modify {
      // The object is taken out while it is changed: a second reference would force a copy at each change.
      var object = objects[index] ?? ScriptObject(kind: "record")
      objects[index] = nil
      defer { objects[index] = object }
      yield &object
    }
  }

  /// Frees unreachable objects, such as the scopes of finished requests.
  mutating func collectGarbage() {
    let roots: [ScriptValue] = (suspension?.roots ?? []) + timers.flatMap(\.call)
    var isKept = [Bool](repeating: false, count: objects.count)
    var pending = roots + modules.map(\.value) + listeners.map { .object($0.object) }
    while let value = pending.popLast() {
      switch value {
      case .method(let inner, _): pending.append(inner)
      case .object(let index) where !isKept[index]:
        isKept[index] = true
        guard let object = objects[index] else { continue }
        pending += object.items + object.fields.values
        if let parent = object.parent { pending.append(.object(parent)) }
      default: continue
      }
    }
    for index in objects.indices where !isKept[index] && objects[index] != nil {
      objects[index] = nil
      free.append(index)
    }
  }
}

/// The reason that execution unwinds.
enum ScriptStop: Error {
  /// An error that the script can catch: an object with `name` and `message`.
  case raised(ScriptValue)
  /// The script exits, or waits for another machine.
  case host(ServerHalt)
  /// A feature that is not simulated.
  case unsupported(String)
  case sleeping(ScriptSuspension)
}
