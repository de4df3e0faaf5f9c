import Files
import Resources
import Tree

/// The user, groups and privileges of a container's processes, from the container's security
/// context, the pod's security context (`pkg/securitycontext`) and the image.
package struct ContainerIdentity: Sendable {
  package let user: Int64
  package let group: Int64
  /// The primary and supplemental groups, sorted and without duplicates.
  package let groups: [Int64]
  /// The capability bounding set.
  private let bounds: Capabilities
  /// True when the root file system is read-only, so that only mounts can be written.
  let hasReadOnlyRoot: Bool
  /// The security context's `runAsNonRoot`, and whether it sets `runAsUser`.
  private let (mustNotBeRoot, hasUser): (Bool, Bool)

  init(_ spec: Container, _ pod: PodSpec, _ image: Image?) {
    let containerContext = spec.rest["securityContext"]
    let podContext = pod.securityContext
    func number(_ name: String) -> Int64? { containerContext?[name]?.int ?? podContext[name]?.int }
    user = number("runAsUser") ?? image?.user ?? 0
    hasUser = number("runAsUser") != nil
    group = number("runAsGroup") ?? (hasUser ? image?.account(user).group : image?.group) ?? 0
    var all = podContext["supplementalGroups"]?.array?.compactMap(\.int) ?? []
    if let group = podContext["fsGroup"]?.int { all.append(group) }
    all.append(group)
    groups = all.sorted().reduce(into: []) { if $0.last != $1 { $0.append($1) } }
    func names(_ field: String) -> [String] {
      containerContext?["capabilities"]?[field]?.array?.compactMap(\.string) ?? []
    }
    bounds = Capabilities(
      adding: names("add"), dropping: names("drop"),
      isPrivileged: containerContext?["privileged"]?.bool == true)
    hasReadOnlyRoot = containerContext?["readOnlyRootFilesystem"]?.bool ?? false
    mustNotBeRoot =
      containerContext?["runAsNonRoot"]?.bool ?? podContext["runAsNonRoot"]?.bool ?? false
  }

  var fileUser: FileUser {
    var result = FileUser(user: user, group: group, groups: groups)
    result.boundingSet = bounds
    return result
  }

  /// Why the kubelet does not start a container that must not run as root (`verifyRunAsNonRoot`).
  static func problem(of spec: Container, _ pod: Object<Pod>, _ image: @autoclosure () -> Image?)
    -> String?
  {
    if spec.rest["securityContext"] == nil, pod.spec.securityContext["runAsNonRoot"] == nil {
      return nil
    }
    let image: Image? = image()
    let identity = ContainerIdentity(spec, pod.spec, image)
    let name: String = identity.hasUser ? "" : image?.userName ?? ""
    guard identity.mustNotBeRoot, identity.user == 0 || !name.isEmpty else { return nil }
    let location =
      "(pod: \(quoted("\(pod.name)_\(pod.namespace)(\(pod.uid))")), container: \(spec.name))"
    if !name.isEmpty {
      return
        "container has runAsNonRoot and image has non-numeric user (\(name)), cannot verify user is non-root \(location)"
    }
    return identity.hasUser
      ? "container's runAsUser breaks non-root policy \(location)"
      : "container has runAsNonRoot and image will run as root \(location)"
  }
}
