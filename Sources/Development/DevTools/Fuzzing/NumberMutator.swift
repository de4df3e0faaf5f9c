import Tree

/// Puts large, tiny and zero numbers into the numeric fields of a sample, and keeps it valid.
struct NumberMutator: Sendable {
  private static let int32s: [Value] = [
    0, 1, 2, -1, 100, 65_535, 1_000_000_000, 2_147_483_646, 2_147_483_647, 2_147_483_647,
    -2_147_483_648,
  ]
  /// These include the seconds that overflow as nanoseconds, microseconds and milliseconds.
  private static let int64s: [Value] = [
    0, 1, -1, 2_147_483_647, 4_294_967_296, 9_223_372_037, 9_223_372_036_855, 9_223_372_036_854_776,
    .int(.max), .int(.max), .int(.min),
  ]
  private static let percentages: [Value] = [
    "0%", "1%", "99%", "100%", "2147483647%", "9223372036854775807%",
  ]
  private static let quantities: [Value] = [
    "0", "1n", "1m", "1", "1.5", "-1", "10Gi", "100Ti", "8Pi", "10P", "1E", "7Ei", "8Ei", "10E",
    "9223372036854775807m", "9223372036854775807", "9223372036854775808", "1e100", "1e-100",
  ]
  private static let days: [String] = ["0001-01-01", "1970-01-01", "9999-12-31"]

  let sample: ManifestSample
  private let fields: [ManifestSample.Field]

  init(_ sample: ManifestSample) {
    self.sample = sample
    // Nothing reads the generation or the timestamps of a template.
    fields = sample.fields.filter {
      !Self.values(for: $0).isEmpty && $0.path.dropLast().last != .key("metadata")
    }
  }

  /// Changes a few of the fields whose paths pass the filter.
  func mutate(_ start: Value, _ random: inout Mutator, where isIncluded: ([Extremes.Step]) -> Bool)
    -> Value
  {
    let all: [ManifestSample.Field] = fields.filter { isIncluded($0.path) }
    // Without the narrower pools, a pod template's many fields would crowd out those of its workload.
    let pools: [[ManifestSample.Field]] = [
      all, all.filter(\.hasParent), all.filter { $0.value != nil },
      all.filter { $0.path.count <= 4 },
    ].filter { !$0.isEmpty }
    guard !pools.isEmpty else { return start }
    var tree: Value = start
    for _ in 0...random.below(8) {
      let pool: [ManifestSample.Field] = random.pick(pools)
      let field: ManifestSample.Field = random.pick(pool)
      let value: Value = random.pick(Self.values(for: field))
      // Sometimes set all fields of the same name, because a request can only grow with its limit,
      // and a sum overflows only with several large terms.
      let namesakes: [ManifestSample.Field] =
        random.below(3) > 0 ? [] : all.filter { $0.value != nil && $0.path.last == field.path.last }
      let variant: Value = ([field] + namesakes).reduce(tree) {
        Extremes.replacing($1.path[...], in: $0, with: value)
      }
      if sample.isValid(variant) { tree = variant }
    }
    return tree
  }

  private static func values(for field: ManifestSample.Field) -> [Value] {
    switch field.shape {
    case .int32: int32s
    case .int64: int64s
    case .intOrString: int32s + percentages
    case .quantity: quantities
    case .time: days.map { .string($0 + "T00:00:00Z") }
    case .microTime: days.map { .string($0 + "T00:00:00.000000Z") }
    // Annotations hold numbers as text.
    case .string where Int(field.value?.string ?? "") != nil: int64s.map { .string($0.json()) }
    default: []
    }
  }
}
