import Resources
import Tree

// Placeholders, which stand in for images outside the catalogue.
extension ImageRegistry {
  /// Why an image cannot become a placeholder; nil if it can.
  package func placeholderProblem(_ reference: String) -> Text? {
    if Self.invalidity(of: reference) != nil {
      return Text("\(reference) is not a valid image name.", "\(reference) 不是有效的镜像名称。")
    }
    guard find(reference)?.isPlaceholder == false || build(reference) != nil
    else { return nil }
    return Text(
      "\(reference) can already be pulled, so it needs no placeholder.",
      "\(reference) 已经可以拉取，不需要占位容器。")
  }
}
