import Cluster
import Pictures
import Resources
import Snapshots
import Store
import Tree
import Why

// The commands that a click on a card offers.
extension Snapshot {
  /// The commands that may apply to a thing, before they are tested.
  private struct Candidates {
    let name: String
    var describe: String?
    var logs: String?
    /// The arguments for `why`.
    var subject: String?
  }

  /// Returns the commands for a card as `ThingCommands` in `Web/Data/js/types/viewer.d.ts`,
  /// omitting those that would fail now. Returns nil if commands cannot name the thing.
  package func commands(about id: String) -> Value? {
    guard let found = machineCandidates(id) ?? objectCandidates(id) else { return nil }
    var tree: Value = ["name": .string(shellQuoted(found.name))]
    for case (let key, let line?) in [("describe", found.describe), ("logs", found.logs)]
    where world.reader == nil {
      var look = ReadOnlyTrial(line, context, in: world)
      if case .readOnly = look.run(), look.exitStatus != 0 { continue }
      tree[key] = .string(line)
    }
    // The tutor's own commands do not support quoting.
    if let words = found.subject, shellQuoted(found.name) == found.name {
      var given: ReportedCause?
      let arguments: [String] = words.split(separator: " ").map(String.init)
      if WhyVerb().answer(arguments, in: self, given: &given).exit == 0 {
        tree["why"] = .string("why " + words)
      }
    }
    return tree
  }

  /// Handles an ID of the form `KIND NAMESPACE/NAME`, or `Pod NAMESPACE/NAME/CONTAINER`.
  private func objectCandidates(_ id: String) -> Candidates? {
    let (title, key): (String, ObjectKey) = Card.kindAndKey(ofID: id)
    let names: [String] = key.name.split(separator: "/").map(String.init)
    guard let name = names.first else { return nil }
    if world.isLaboratory { return title == "Pod" ? Candidates(name: name) : nil }
    let isImplied: Bool = key.namespace.isEmpty || key.namespace == currentNamespace
    let scope: String = isImplied ? "" : " -n " + shellQuoted(key.namespace)
    let word: String = shellQuoted(name)
    if title == "Release" {
      return Candidates(
        name: name, describe: "helm status \(word)\(scope)", subject: "release/" + name + scope)
    }
    let owner = ObjectKey(key.namespace, name)
    guard let index = kind(title), let record = world.api.store.get(index, owner)
    else { return nil }
    let resource: String = record.resource.cliName
    var found = Candidates(
      name: names.last ?? name, describe: "kubectl describe \(resource) \(word)\(scope)",
      subject: arguments(for: .object(kind: index, owner)))
    if index == Catalog.pods {
      let container: String = names.count > 1 ? " -c " + shellQuoted(names[1]) : ""
      found.logs = "kubectl logs \(word)\(container)\(scope)"
    } else if ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job"].contains(title) {
      found.logs = "kubectl logs \(resource)/\(word)\(scope)"
    }
    return found
  }

  /// Handles an ID of the form `KIND NAME@HOST`, `Host NAME` or `Container ID`.
  private func machineCandidates(_ id: String) -> Candidates? {
    let title = String(id.prefix { $0 != " " })
    let rest = String(id.dropFirst(title.count + 1))
    let sign: String.Index = rest.lastIndex(of: "@") ?? rest.endIndex
    let name = String(rest[..<sign])
    let host = String(rest[sign...].dropFirst())
    switch title {
    case "Host": return Candidates(name: name, subject: name)
    case "Component": return Candidates(name: name, subject: rest)
    case "Network", "Volume", "Image":
      return Candidates(
        name: name, describe: docker(title.lowercased() + " inspect", name, on: host),
        subject: title == "Image" ? "image/" + name : nil)
    case "Container":
      for engine in world.dockers where host.isEmpty || engine.host == host {
        guard let found = engine.containers.first(where: { $0.id == name || $0.name == name })
        else { continue }
        return Candidates(
          name: found.name, describe: docker("inspect", found.name, on: engine.host),
          logs: docker("logs", found.name, on: engine.host), subject: "container/" + found.name)
      }
      return nil
    default: return nil
    }
  }

  private func docker(_ verb: String, _ name: String, on host: String) -> String {
    let prefix: String = Place(machine: host) == context.place ? "" : "on \(shellQuoted(host)) "
    return "\(prefix)docker \(verb) \(shellQuoted(name))"
  }
}
