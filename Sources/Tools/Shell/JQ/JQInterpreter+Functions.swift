import Patterns
import Tree

// jq's built-in functions, selected by name and number of arguments.
extension JQInterpreter {
  func call(
    _ name: String, _ arguments: [JQNode], _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    if name.hasPrefix("yq") { return try callYQ(String(name.dropFirst(2)), arguments, input, emit) }
    switch (name, arguments.count) {
    case ("empty", 0): return
    case ("recurse", 0): return try run(.recursiveDescent, input, emit)
    case ("select", 1):
      for condition in try values(arguments[0], input.value) where condition.isTrue {
        try emit(input)
      }
    case ("map", 1): try run(.array(.pipe(.iterate(.identity), arguments[0])), input, emit)
    case ("map_values", 1):
      let value: JQNode = .call("first", arguments)
      guard case .object(let members) = input.value else {
        return try call("map", [value], input, emit)
      }
      var result = Datum.Members()
      for key in members.keys { result[key] = try values(value, members[key] ?? .null).first }
      try emit(LocatedValue(value: .object(result)))
    case ("first", 1):
      if let value = try values(arguments[0], input.value).first {
        try emit(LocatedValue(value: value))
      }
    case ("last", 1):
      if let value = try values(arguments[0], input.value).last {
        try emit(LocatedValue(value: value))
      }
    case ("limit", 2):
      for count in try values(arguments[0], input.value) {
        guard case .number(let number) = count else { throw .message("limit takes a number") }
        for value in try values(arguments[1], input.value).prefix(max(0, number.floor.int ?? 0)) {
          try emit(LocatedValue(value: value))
        }
      }
    case ("range", 1...2):
      let bounds = try arguments.map { node throws(JQFailure) in try rangeBound(node, input) }
      let (low, high) = bounds.count == 1 ? (0, bounds[0]) : (bounds[0], bounds[1])
      for number in low..<max(low, high) {
        try effort.spend()
        try emit(LocatedValue(value: .number(Decimal(Int64(number)))))
      }
    case ("del", 1):
      var result = input.value
      for path in try paths(arguments[0], input.value).sorted(by: {
        $1.lexicographicallyPrecedes($0)
      }) {
        result = try Self.set(path[...], in: result, to: nil)
      }
      try emit(LocatedValue(value: result))
    case ("path", 1):
      for path in try paths(arguments[0], input.value) {
        try emit(LocatedValue(value: .array(path)))
      }
    case ("paths", 0):
      for path in try paths(.recursiveDescent, input.value) where !path.isEmpty {
        try emit(LocatedValue(value: .array(path)))
      }
    case ("nulls", 0), ("booleans", 0), ("numbers", 0), ("strings", 0), ("arrays", 0),
      ("objects", 0):
      if name == input.value.kind + "s" { try emit(input) }
    case ("error", 0): throw .value(input.value)
    case ("error", 1): throw .value(try values(arguments[0], input.value).first ?? .null)
    case ("with_entries", 1):
      let entries = JQNode.call("to_entries", [])
      try run(
        .pipe(.pipe(entries, .call("map", arguments)), .call("from_entries", [])), input, emit)
    case ("any", 1), ("all", 1):
      var flags: [Bool] = []
      for located in try Self.parts(of: input) {
        flags += try values(arguments[0], located.value).map(\.isTrue)
      }
      try emit(
        LocatedValue(value: .bool(name == "any" ? flags.contains(true) : !flags.contains(false))))
    case ("any", 2), ("all", 2):
      var flags: [Bool] = []
      for item in try values(arguments[0], input.value) {
        flags += try values(arguments[1], item).map(\.isTrue)
      }
      try emit(
        LocatedValue(value: .bool(name == "any" ? flags.contains(true) : !flags.contains(false))))
    case ("sort_by", 1), ("group_by", 1), ("unique_by", 1), ("min_by", 1), ("max_by", 1):
      try emit(LocatedValue(value: arranged(name, arguments[0], input.value)))
    case ("values", 0): if input.value != .null { try emit(input) }
    case (_, 0):
      if !Self.shallow.contains(name) { try effort.spend(reading: input.value) }
      try emit(LocatedValue(value: Self.function(name, input.value)))
    case (_, 1):
      for argument in try values(arguments[0], input.value) {
        if name != "has" {
          try effort.spend(reading: input.value)
          try effort.spend(reading: argument)
        }
        try emit(LocatedValue(value: function(name, input.value, argument)))
      }
    case ("sub", 2), ("gsub", 2):
      for pattern in try values(arguments[0], input.value) {
        for new in try values(arguments[1], input.value) {
          let result = try replaced(input.value, pattern, new, everywhere: name == "gsub")
          try emit(LocatedValue(value: result))
        }
      }
    default: throw Self.unknown(name, arguments.count)
    }
  }

  /// Functions that do not descend into a value, so they are not charged for its full size.
  private static let shallow: Set = [
    "not", "type", "length", "keys", "keys_unsorted", "to_entries", "first", "last", "reverse",
  ]

  private static func unknown(_ name: String, _ count: Int) -> JQFailure {
    .syntax("\(name)/\(count) is not defined")
  }

  private func rangeBound(_ node: JQNode, _ input: LocatedValue) throws(JQFailure) -> Int {
    guard case .number(let number)? = try values(node, input.value).first,
      let whole = number.floor.int
    else { throw .message("Range bounds must be numeric") }
    return whole
  }

  /// Runs `sort_by`, `group_by`, `unique_by`, `min_by` or `max_by`, with `filter` as the key.
  private func arranged(
    _ name: String, _ filter: JQNode, _ value: Datum
  ) throws(JQFailure) -> Datum {
    let items = try Self.items(of: value, "sorted")
    var keyed: [(key: Datum, index: Int, item: Datum)] = []
    for (index, item) in items.enumerated() {
      let key = Datum.array(try values(filter, item))
      try effort.spend(reading: key)
      keyed.append((key, index, item))
    }
    keyed.sort { $0.key == $1.key ? $0.index < $1.index : $0.key < $1.key }
    switch name {
    case "sort_by": return .array(keyed.map(\.item))
    case "min_by": return keyed.first?.item ?? .null
    case "max_by": return keyed.last?.item ?? .null
    default: break
    }
    var groups: [[Datum]] = []
    for (index, entry) in keyed.enumerated() {
      if index > 0, keyed[index - 1].key == entry.key {
        groups[groups.count - 1].append(entry.item)
      } else {
        groups.append([entry.item])
      }
    }
    return .array(name == "group_by" ? groups.map { .array($0) } : groups.compactMap(\.first))
  }

  private static func items(of value: Datum, _ action: String) throws(JQFailure) -> [Datum] {
    guard case .array(let items) = value else {
      throw .message("\(value.kind) (\(value.brief)) cannot be \(action), as it is not an array")
    }
    return items
  }

  // MARK: Functions of the input alone

  private static func function(_ name: String, _ value: Datum) throws(JQFailure) -> Datum {
    switch name {
    case "not": return .bool(!value.isTrue)
    case "type": return .string(value.kind)
    case "length": return try length(value)
    case "keys", "keys_unsorted":
      switch value {
      case .object(let members):
        return .array((name == "keys" ? members.sortedKeys : members.keys).map { .string($0) })
      case .array(let items): return .array(items.indices.map { .number(Decimal(Int64($0))) })
      default: throw .message("\(value.kind) (\(value.brief)) has no keys")
      }
    case "tostring": return .string(value.text)
    case "tojson": return .string(value.json())
    case "fromjson":
      guard case .string(let text) = value, let tree = try? Value(json: text) else {
        throw .message("\(value.brief) (while parsing '\(value.text)')")
      }
      return Datum(tree)
    case "tonumber":
      if case .number = value { return value }
      guard case .string(let text) = value, let tree = try? Value(json: text),
        case .number = Datum(tree)
      else { throw .message("Cannot use \(value.kind) (\(value.brief)) as number") }
      return Datum(tree)
    case "floor":
      guard case .number(let number) = value else {
        throw .message("\(value.kind) (\(value.brief)) number required")
      }
      return .number(number.floor)
    case "ascii_downcase", "ascii_upcase":
      guard case .string(let text) = value else {
        throw .message("\(name.dropFirst(6)) input must be a string")
      }
      return .string(name == "ascii_downcase" ? text.lowercased() : text.uppercased())
    case "to_entries":
      return .array(
        try parts(of: LocatedValue(value: value, path: [])).map { located in
          var entry = Datum.Members()
          entry["key"] = located.path?.last ?? .null
          entry["value"] = located.value
          return .object(entry)
        })
    case "from_entries": return try fromEntries(value)
    case "add":
      var sum = Datum.null
      for located in try parts(of: LocatedValue(value: value)) {
        sum = try result(of: "+", sum, located.value)
      }
      return sum
    case "any":
      return .bool(try parts(of: LocatedValue(value: value)).contains(where: \.value.isTrue))
    case "all": return .bool(try parts(of: LocatedValue(value: value)).allSatisfy(\.value.isTrue))
    case "flatten": return .array(flattened(try items(of: value, "flattened")))
    case "reverse": return .array(try items(of: value, "reversed").reversed())
    case "sort": return .array(try items(of: value, "sorted").sorted())
    case "unique":
      return .array(
        try items(of: value, "sorted").sorted().reduce(into: []) {
          if $0.last != $1 { $0.append($1) }
        })
    case "min": return try items(of: value, "iterated").min() ?? .null
    case "max": return try items(of: value, "iterated").max() ?? .null
    case "first": return try member(LocatedValue(value: value), .number(Decimal(0))).value
    case "last": return try member(LocatedValue(value: value), .number(Decimal(-1))).value
    default: throw unknown(name, 0)
    }
  }

  private static func length(_ value: Datum) throws(JQFailure) -> Datum {
    let count: Int
    switch value {
    case .null: count = 0
    case .bool: throw .message("boolean (\(value.brief)) has no length")
    case .number(let number): return .number(number < Decimal(0) ? Decimal(0) - number : number)
    case .string(let text): count = text.unicodeScalars.count
    case .array(let items): count = items.count
    case .object(let members): count = members.keys.count
    }
    return .number(Decimal(Int64(count)))
  }

  private static func flattened(_ items: [Datum]) -> [Datum] {
    items.flatMap { item in
      if case .array(let inner) = item { flattened(inner) } else { [item] }
    }
  }

  private static func fromEntries(_ value: Datum) throws(JQFailure) -> Datum {
    var members = Datum.Members()
    for located in try parts(of: LocatedValue(value: value)) {
      guard case .object(let entry) = located.value else {
        throw .message("Cannot index \(located.value.kind) with string \"key\"")
      }
      let key =
        entry["key"] ?? entry["k"] ?? entry["name"] ?? entry["Key"] ?? entry["Name"] ?? .null
      members[key.text] = entry["value"] ?? entry["v"] ?? entry["Value"] ?? .null
    }
    return .object(members)
  }

  // MARK: Functions of the input and one argument

  private func function(
    _ name: String, _ value: Datum, _ argument: Datum
  ) throws(JQFailure) -> Datum {
    switch (name, value, argument) {
    case ("has", .object(let members), .string(let key)): return .bool(members[key] != nil)
    case ("has", .array(let items), .number(let number)):
      return .bool(number.int.map { items.indices.contains($0) } ?? false)
    case ("has", _, _):
      throw .message("Cannot check whether \(value.kind) has a \(argument.kind) key")
    case ("contains", _, _): return .bool(try Self.contains(value, argument))
    case ("inside", _, _): return .bool(try Self.contains(argument, value))
    case ("join", .array(let items), .string(let separator)):
      try effort.spend(bytes: items.count.multipliedReportingOverflow(by: separator.utf8.count).0)
      let texts = try items.map { item throws(JQFailure) -> String in
        switch item {
        case .null: return ""
        case .array, .object:
          throw .message("string (\"\") and \(item.kind) (\(item.brief)) cannot be added")
        default: return item.text
        }
      }
      return .string(texts.joined(separator: separator))
    case ("split", .string(let text), .string(let separator)):
      return .array(text.pieces(separatedBy: separator).map { .string($0) })
    case ("startswith", .string(let text), .string(let other)): return .bool(text.hasPrefix(other))
    case ("endswith", .string(let text), .string(let other)): return .bool(text.hasSuffix(other))
    case ("ltrimstr", .string(let text), .string(let other)):
      return .string(text.hasPrefix(other) ? String(text.dropFirst(other.count)) : text)
    case ("rtrimstr", .string(let text), .string(let other)):
      return .string(
        text.hasSuffix(other) && !other.isEmpty ? String(text.dropLast(other.count)) : text)
    case ("ltrimstr", _, _), ("rtrimstr", _, _): return value
    case ("test", .string(let text), .string(let pattern)):
      return .bool(
        try Self.expression(pattern).match(Array(text.unicodeScalars), &effort.sum) != nil)
    case ("index", .string(let text), .string(let other)):
      guard let found = text.firstRange(of: other) else { return .null }
      return .number(Decimal(Int64(text[..<found.lowerBound].unicodeScalars.count)))
    case ("index", .array(let items), _) where argument.kind != "array":
      return items.firstIndex(of: argument).map { .number(Decimal(Int64($0))) } ?? .null
    case ("startswith", _, _), ("endswith", _, _):
      throw .message("\(name)() requires string inputs")
    case ("join", _, _), ("split", _, _), ("test", _, _), ("index", _, _):
      throw .message("\(value.kind) (\(value.brief)) cannot be matched, as it is not a string")
    default: throw Self.unknown(name, 1)
    }
  }

  private static func contains(_ whole: Datum, _ part: Datum) throws(JQFailure) -> Bool {
    switch (whole, part) {
    case (.string(let text), .string(let other)): return other.isEmpty || text.contains(other)
    case (.array(let items), .array(let others)):
      for other in others {
        var isThere = false
        for item in items where !isThere && item.kind == other.kind {
          isThere = try contains(item, other)
        }
        guard isThere else { return false }
      }
      return true
    case (.object(let members), .object(let others)):
      for key in others.keys {
        guard let mine = members[key], let other = others[key], try contains(mine, other) else {
          return false
        }
      }
      return true
    case _ where whole.kind == part.kind: return whole == part
    default:
      throw .message(
        "\(whole.kind) (\(whole.brief)) and \(part.kind) (\(part.brief)) cannot have their containment checked"
      )
    }
  }

  // MARK: Regular expressions

  private static func expression(_ pattern: String) throws(JQFailure) -> Regex {
    do throws(Expression.Failure) { return try Regex(pattern, .perl) } catch {
      throw .message("\(pattern) (at offset 0) is not a valid regex")
    }
  }

  private func replaced(
    _ value: Datum, _ pattern: Datum, _ new: Datum, everywhere: Bool
  ) throws(JQFailure) -> Datum {
    guard case .string(let text) = value, case .string(let pattern) = pattern else {
      throw .message("\(value.kind) (\(value.brief)) cannot be matched, as it is not a string")
    }
    let expression = try Self.expression(pattern)
    var result = ""
    var rest = Array(text.unicodeScalars)[...]
    while let found = expression.match(Array(rest), &effort.sum) {
      result.unicodeScalars.append(contentsOf: rest.prefix(found[0]))
      result += new.text
      // Each search copies the rest of the string, so charge for that too.
      try effort.spend(bytes: new.text.utf8.count + rest.count)
      rest = rest.dropFirst(found[1])
      guard everywhere, !rest.isEmpty else { break }
      if found[0] == found[1], let next = rest.popFirst() { result.unicodeScalars.append(next) }
    }
    return .string(result + String(scalars: rest))
  }
}
