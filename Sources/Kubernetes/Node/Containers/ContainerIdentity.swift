import Files
import Resources
import Tree

/// Whom a container's programs run as, and what they may write, by its security context, its pod's
/// (`pkg/securitycontext`) and its image.
package struct ContainerIdentity: Sendable {
  package let user: Int64
  package let group: Int64
  /// All of its groups, in order.
  package let groups: [Int64]
  private let bounds: Capabilities
  /// True when the root file system is read-only, so that only mounts can be written.
  let hasReadOnlyRoot: Bool
  /// The security context's `runAsNonRoot`, and whether it sets `runAsUser`.
  private let (mustNotBeRoot, hasUser): (Bool, Bool)

  init(_ spec: Container, _ pod: PodSpec, _ image: Image?) {
    let own = spec.rest["securityContext"]
    let common = pod.securityContext
    func number(_ name: String) -> Int64? { own?[name]?.int ?? common[name]?.int }
    user = number("runAsUser") ?? image?.user ?? 0
    hasUser = number("runAsUser") != nil
    group = number("runAsGroup") ?? (hasUser ? image?.account(user).group : image?.group) ?? 0
    var all = common["supplementalGroups"]?.array?.compactMap(\.int) ?? []
    if let group = common["fsGroup"]?.int { all.append(group) }
    all.append(group)
    groups = all.sorted().reduce(into: []) { if $0.last != $1 { $0.append($1) } }
    func names(_ field: String) -> [String] {
      own?["capabilities"]?[field]?.array?.compactMap(\.string) ?? []
    }
    bounds = Capabilities(
      adding: names("add"), dropping: names("drop"), isPrivileged: own?["privileged"]?.bool == true)
    hasReadOnlyRoot = own?["readOnlyRootFilesystem"]?.bool ?? false
    mustNotBeRoot = own?["runAsNonRoot"]?.bool ?? common["runAsNonRoot"]?.bool ?? false
  }

  var fileUser: FileUser {
    var who = FileUser(user: user, group: group, groups: groups)
    who.bounds = bounds
    return who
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
    let place =
      "(pod: \(quoted("\(pod.name)_\(pod.namespace)(\(pod.uid))")), container: \(spec.name))"
    if !name.isEmpty {
      return
        "container has runAsNonRoot and image has non-numeric user (\(name)), cannot verify user is non-root \(place)"
    }
    return identity.hasUser
      ? "container's runAsUser breaks non-root policy \(place)"
      : "container has runAsNonRoot and image will run as root \(place)"
  }
}
