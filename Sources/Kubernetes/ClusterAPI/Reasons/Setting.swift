import Resources

/// The thing that a `Reason.Rule` is about. `why` uses it to choose a picture and to look up the
/// value's origin.
public enum Setting: Hashable, Sendable {
  /// An object of Kubernetes, Docker or Helm, by its kind as a sentence shows it, such as `Service` or `network`.
  case object(kind: String, name: String)
  /// A field by its path, such as `spec.ports[0].targetPort`. A container's path starts at its own entry.
  /// The end of a path is enough where it is unambiguous.
  case field(String)
  /// A field that selects by labels.
  case selector(String)
  /// A command-line flag, with its dashes.
  case flag(String)
  /// An environment variable.
  case variable(String)
  /// A Helm value, such as `service.port`.
  case value(String)
  case file(String)
  /// A directive in a configuration file, such as `proxy_pass` or `COPY`.
  case directive(String, file: String)
  /// A mount, by its path in the container.
  case mount(String)
  case image(String)
  /// A compute resource, such as `cpu`.
  case resource(String)
  case port(Int)
  /// A host name or an IP address.
  case address(String)
  /// A program, a library or a component.
  case program(String)
  /// A verb and a resource, such as `get pods`.
  case permission(String)
  /// A container's command, or the line that the learner typed.
  case command
  /// The path between two machines or containers.
  case network

  public init(_ record: any Record) {
    self = .object(kind: record.resource.kind, name: record.name)
  }
}
