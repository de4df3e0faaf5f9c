import Cluster
import Resources
import Tree

/// An object that the command line selects.
package struct Target: Sendable {
  /// The index of the kind in `KubectlSession.kinds()`.
  package var kind: Int
  package var resource: Resource
  package var namespace: String
  package var name: String
  /// The live object, once it has been fetched.
  package var record: (any Record)?
  /// The object as defined in a manifest.
  package var tree: Value?
  /// The manifest's path. Empty if the object was named by an argument.
  package var source = ""

  /// `pod/web`, `deployment.apps/web`.
  package var qualifiedName: String { resource.qualifiedKind + "/" + name }
  /// `pod "web"` or `deployment.apps "web"`, as `delete` prints it.
  package var quotedName: String { resource.qualifiedKind + " " + goQuoted(name) }

  package init(_ kind: Int, _ resource: Resource, _ namespace: String, _ name: String) {
    self.kind = kind
    self.resource = resource
    self.namespace = namespace
    self.name = name
  }

  package init(_ kind: Int, _ record: any Record) {
    self.init(kind, record.resource, record.namespace, record.name)
    self.record = record
  }

  package func request(_ verb: RequestVerb) -> Request {
    Request(verb, kind, namespace: namespace, name: name)
  }
}

/// The parsed resource arguments and selectors, before any lookup (client-go's `resource.Builder`).
package struct TargetQuery: Sendable {
  package var kinds: [Int] = []
  package var names: [String] = []
  /// Objects named as `TYPE/NAME`.
  package var pairs: [(kind: Int, name: String)] = []
  package var labelSelector: String?
  package var fieldSelector: String?
  package var allNamespaces = false
  package var files: [String] = []

  /// True when the query names objects instead of selecting them.
  package var isNamed: Bool { !names.isEmpty || !pairs.isEmpty }

  package static let missing = """
    You must provide one or more resources by argument or filename.
    Example resource specifications include:
       '-f rsrc.yaml'
       '--filename=rsrc.json'
       '<resource> <name>'
       '<resource>'
    """
}
