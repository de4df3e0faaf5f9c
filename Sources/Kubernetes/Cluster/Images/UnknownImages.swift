import Resources

extension ImageRegistry {
  /// The note for a pull that fails; nil if the image can be pulled or its name is evidently a mistake.
  func limitation(pulling reference: String) -> Limitation? {
    let name: ImageName = ImageName(reference)
    guard find(name) == nil, Self.invalidity(of: reference) == nil, !hasPushed(name.repository)
    else { return nil }
    let mayExist: Bool =
      recipe(name.repository).map { ImagePlausibility.isPlausible(tag: name.tag, of: $0) }
      ?? ImagePlausibility.isPlausible(repository: name.repository)
    return mayExist ? ImageLimitations.unknown(FamiliarName.text(reference)) : nil
  }
}

extension DockerEnvironment {
  /// The note for a pull that fails: a mistake with one of the learner's images, or an image outside the catalogue.
  func limitation(pulling reference: String) -> Limitation? {
    mistake(pulling: reference) ?? registry.limitation(pulling: reference)
  }

  /// Reports that a pull has failed for an image that may exist in a real registry.
  mutating func reportUnknownImage(_ reference: String) {
    if let limitation = limitation(pulling: reference) { limitations.report(limitation) }
  }
}

extension System {
  /// Reports that a pull has failed for an image that may exist in a real registry.
  package mutating func reportUnknownImage(_ reference: String) {
    report(world.limitation(pulling: reference))
  }
}
