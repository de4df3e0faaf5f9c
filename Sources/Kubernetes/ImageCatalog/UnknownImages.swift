import Messages
import Resources

extension ImageRegistry {
  /// Returns the "not simulated" note for a failed pull. Returns nil if the image can be pulled or
  /// its name is clearly a mistake.
  package func limitation(pulling reference: String) -> Limitation? {
    let name = ImageName(reference)
    guard find(name) == nil, Self.referenceError(of: reference) == nil, !hasPushed(name.repository)
    else { return nil }
    let mayExist: Bool =
      recipe(name.repository).map { ImagePlausibility.isPlausible(tag: name.tag, of: $0) }
      ?? ImagePlausibility.isPlausible(repository: name.repository)
    let tag: String? = recipe(name.repository)?.tags.newestPublished
    return mayExist ? ImageLimitations.unknown(FamiliarName.text(reference), suggesting: tag) : nil
  }
}
