import Resources
import Tree

/// What a lesson is about, for its thumbnail. It is read from `lesson.yaml` without running anything.
package struct LessonSubjects: Sendable {
  /// Maps a word in a picture, scene or command to the kind of thing that it names.
  private static let kindsByWord: [String: String] = {
    var kinds: [String: String] = [
      "addresses": "Address", "balancer": "LoadBalancer", "component": "Component",
      "components": "Component", "container": "Container", "containers": "Container",
      "docker": "Container", "etcd": "Etcd", "etcdctl": "Etcd", "gateway": "Gateway",
      "helm": "Release", "host": "Host", "hosts": "Host", "httproute": "HTTPRoute",
      "image": "Image", "iptables": "Rules", "labels": "Selector", "layers": "Layer",
      "netns": "Network", "network": "Network", "packet": "Interface", "release": "Release",
      "releases": "Release", "request": "Client", "rules": "Rules", "selector": "Selector",
      "veth": "Interface", "volume": "Volume",
    ]
    for resource in Catalog.resources {
      for word in [resource.plural, resource.singular] + resource.shortNames
      where kinds[word] == nil {
        kinds[word] = resource.kind
      }
    }
    return kinds
  }()

  private let lines: [String]

  /// A lesson without pictures is described by its commands.
  package init(_ definition: Value = .null) {
    let steps: [Value] = definition["steps"]?.array ?? []
    let pauses: [Value] = steps.flatMap { $0["pauses"]?.array ?? [] }
    let all: [Value] = [definition] + steps + pauses
    func texts(_ field: String) -> [String] {
      let values: [Value] = all.compactMap { $0[field] }
      return values.flatMap { (value: Value) -> [Value] in value.array ?? [value] }
        .compactMap(\.string)
    }
    let pictures: [String] = texts("picture")
    lines = texts("scene") + (pictures.isEmpty ? texts("run") + texts("solution") : pictures)
  }

  /// How often the lesson names each kind of thing, by the kind's English name.
  package var counts: [String: Int] {
    var counts: [String: Int] = [:]
    for line in lines {
      for word in line.split(separator: " ") {
        // Take KIND from a word of the form `[NAMESPACE:]KIND[/NAME]`.
        let head: Substring = word.prefix { $0 != "/" }
        guard let name = head.split(separator: ":").last,
          let kind = Self.kindsByWord[name.lowercased()]
        else { continue }
        counts[kind, default: 0] += 1
      }
    }
    return counts
  }
}
