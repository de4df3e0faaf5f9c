import Resources
import Tree

/// The semantic type of a value, inferred from its field's name. It determines which strings are
/// equal, such as the quantities `1Gi` and `1024Mi`.
package enum ScalarType {
  case text, image, schedule, quantity
  /// A container's `env`, and one variable in it.
  case environment, variable

  private static let quantityFields: [String] = [
    "requests", "limits", "hard", "used", "capacity", "allocatable", "default", "defaultRequest",
    "min", "max", "sizeLimit", "averageValue",
  ]

  /// The type of a field of a value of this type. Everything below a list of quantities is a quantity.
  package func ofField(_ name: String) -> ScalarType {
    switch name {
    case _ where self == .environment: .variable
    case "env" where self != .quantity: .environment
    case "image", "Image": .image
    case "schedule": .schedule
    default: self == .quantity || Self.quantityFields.contains(name) ? .quantity : .text
    }
  }

  /// The type at a path such as `.spec.containers[0].image`.
  package func at(_ path: String?) -> ScalarType {
    (path ?? "").split(separator: ".").reduce(self) { $0.ofField(String($1.prefix { $0 != "[" })) }
  }

  func areEqual(_ left: String, _ right: String) -> Bool {
    if left == right { return true }
    switch self {
    case .text, .environment, .variable: return false
    case .image: return ImageName(left) == ImageName(right)
    case .quantity:
      guard let quantity = try? Quantity(parsing: left) else { return false }
      return quantity == (try? Quantity(parsing: right))
    case .schedule:
      guard let first = try? CronSchedule(parsing: left),
        let second = try? CronSchedule(parsing: right)
      else { return false }
      return first == second || first.firesLike(second)
    }
  }
}

extension CronSchedule {
  /// True if both schedules fire at the same times. A schedule fires at the same times of day on
  /// each of its days, so it is enough to compare one whole day and the first time on each later
  /// day.
  fileprivate func firesLike(_ other: CronSchedule) -> Bool {
    let day: Int64 = 86_400
    // 2024-01-01, and the four years up to and including the next leap day.
    let start: Int64 = 1_704_067_200
    let end = start + 1_521 * day
    var time = start - 1
    var firstDay: Int64?
    while time < end {
      let upcoming = next(after: time)
      guard upcoming == other.next(after: time) else { return false }
      guard let upcoming else { break }
      firstDay = firstDay ?? upcoming / day
      time = upcoming / day == firstDay ? upcoming : (upcoming / day + 1) * day - 1
    }
    return true
  }
}
