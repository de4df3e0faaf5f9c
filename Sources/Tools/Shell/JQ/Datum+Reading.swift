import Tree

extension Datum {
  /// Consumes one value from JSON that `JSONReader` has already validated.
  init(validJSON rest: inout ArraySlice<UInt8>) { self.init(ordered: OrderedJSON(valid: &rest)) }

  private init(ordered json: OrderedJSON) {
    switch json {
    case .scalar(let value): self = Datum(value)
    case .array(let items): self = .array(items.map(Datum.init(ordered:)))
    case .object(let fields):
      var members = Members()
      for (key, value) in fields { members[key] = Datum(ordered: value) }
      self = .object(members)
    }
  }
}
