import Messages

/// Where a value came from. A chain of reasons ends here.
public struct Origin: Hashable, Sendable {
  public enum Source: Hashable, Sendable {
    /// The learner's file, by the path that they typed. Lines start at 1.
    case file(String, line: Int?)
    /// A file that has changed since, with the line of a change that has not been applied.
    case earlierVersion(of: String, pendingLine: Int?)
    /// A typed command, or the part of it that matters, such as `--set replicaCount=2`.
    case command(String)
    /// A default value, with the name of its provider, such as `kube-apiserver` or a chart.
    case `default`(of: String)
    /// An admission plugin, with the title of the object that configures it.
    case admission(plugin: String, object: String?)
    /// An image, with the instruction that made the layer.
    case layer(image: String, instruction: String?)
    /// A mount, such as `hostPath /mnt/site`, with the machine if its content depends on that.
    case mount(String, host: String?)
    /// The container's writable layer.
    case writableLayer
    /// Another object, by its title, such as `ConfigMap options`.
    case object(String)
    /// The Helm values from which a template built the value, such as `service.port`.
    case values([String])
    /// An earlier revision of a Helm release, whose values an upgrade reused.
    case revision(Int, release: String)
    /// A component that sets the value, with the title of the object that it acts for.
    case component(String, for: String?)
  }

  /// The value as the learner would recognize it: `targetPort: 8080`, `MODE=quiet` or a path.
  public var value: String
  /// The nearest source first, such as a ConfigMap and then the file that defines it. Never empty.
  public private(set) var sources: [Source]
  /// True if `value` names a field that is not set, and the source is where it belongs.
  public var isAbsence: Bool = false
  /// How the source arrived at the value, as a clause.
  private var explanation: Text?

  public init(_ value: String, from source: Source, _ earlier: [Source] = []) {
    self.value = value
    sources = [source] + earlier
  }

  /// Appends the sources from which the last source got the value.
  public func from(_ earlier: Origin?) -> Origin {
    var origin: Origin = self
    origin.sources += earlier?.sources ?? []
    return origin
  }

  /// The file to edit, if the value started in one.
  public var file: Source? {
    if case .file? = sources.last { sources.last } else { nil }
  }

  public func explained(by clause: Text) -> Origin {
    var origin: Origin = self
    origin.explanation = clause
    return origin
  }

  public var sentence: Text {
    guard let explanation else { return statement }
    return Text(
      statement.english + "; " + explanation.english, statement.chinese + "；" + explanation.chinese)
  }

  private var statement: Text {
    let names: [Text] = sources.map(\.name)
    if isAbsence, let name = names.last {
      if case .file(_, _?)? = sources.last {
        return Text(
          "\(value) is not set in the block at \(name.english)", "\(name.chinese)开始的部分没有设置 \(value)"
        )
      }
      return Text("\(value) is not set in \(name.english)", "\(value) 未设置，见 \(name.chinese)")
    }
    return Text(
      "\(value) comes from " + names.map(\.english).joined(separator: ", which gets it from "),
      "\(value) 来自"
        + names.map { ($0.chinese.first?.isASCII == true ? " " : "") + $0.chinese }
        .joined(separator: "，后者又来自"))
  }
}

extension Origin.Source {
  public var name: Text {
    switch self {
    case .file(let path, let line?): Text("line \(line) of \(path)", "\(path) 第 \(line) 行")
    case .file(let name, nil), .object(let name), .component(let name, nil): Text(name, name)
    case .earlierVersion(let path, let line?):
      Text(
        "an earlier version of \(path); the change at line \(line) has not been applied",
        "\(path) 的旧版本；第 \(line) 行的修改尚未应用")
    case .earlierVersion(let path, nil): Text("an earlier version of \(path)", "\(path) 的旧版本")
    case .values(let paths):
      Origin.Source.object(paths.map { ".Values." + $0 }.joined(separator: " + ")).name
    case .command(let command): Text("`\(command)`", "`\(command)`")
    case .default(let owner): Text("a default of \(owner)", "\(owner) 的默认值")
    case .admission(let plugin, let object?):
      Text("\(object) (admission plugin \(plugin))", "\(object)（准入插件 \(plugin)）")
    case .admission(let plugin, nil): Text("admission plugin \(plugin)", "准入插件 \(plugin)")
    case .layer(let image, let instruction?):
      Text("`\(instruction)` in image \(image)", "镜像 \(image) 的 `\(instruction)`")
    case .layer(let image, nil): Text("image \(image)", "镜像 \(image)")
    case .mount(let volume, let host?): Text("\(volume) on \(host)", "\(host) 上的 \(volume)")
    case .mount(let volume, nil): Text("the mount of \(volume)", "挂载的 \(volume)")
    case .revision(let number, let release):
      Text("revision \(number) of release \(release)", "release \(release) 的修订版本 \(number)")
    case .writableLayer:
      Text("the container's writable layer, which is deleted with it", "容器的可写层，它会随容器一起删除")
    case .component(let name, let object?):
      Text("\(name), which sets it for \(object)", "\(name)，是它为 \(object) 设置的")
    }
  }
}
