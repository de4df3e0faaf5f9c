import Cluster
import Files
import Messages
import Tree

// For `why`: traces a container's environment variable to its source, and explains why it is
// missing or overridden. `sources` is what the client read when it created the container:
// `assignments` from `env_file`, `interpolated` from `.env`, and `shell` from the exported
// variables. `written(_:)` returns a Compose key's values before interpolation, and `supplier(of:)`
// says whether the shell or `.env` provides a `$NAME`. A layer's `origin` is its Dockerfile's path,
// its parent, its instruction and that instruction's arguments.
extension ContainerSources {
  /// A source that sets a variable.
  enum Definition {
    case baseImage
    case layer(DockerLayer)
    case envFile(DockerSources.Assignment)
    case compose(SourceValue)
    case flag(String)
  }

  /// Every source that sets a variable. The last one wins.
  func definitions(of name: String) -> [Definition] {
    var found: [Definition] = []
    if image?.configuration.variables[name] != nil {
      let layer: DockerLayer? = builtLayers.last {
        $0.instruction == "ENV" && $0.createdBy.contains(" \(name)=")
      }
      found.append(layer.map(Definition.layer) ?? .baseImage)
    }
    found += sources.assignments.filter { $0.name == name }.map(Definition.envFile)
    for list in written("environment") {
      // A name without a value sets the variable only if the shell or `.env` provides one.
      guard let value = ComposeShortSyntax.pairs(list.value)[name],
        !value.isNull || supplier(of: name) != nil
      else { continue }
      let index: Int? = list.value.array?.lastIndex {
        RunFlags.splitAssignment($0.scalarText).0 == name
      }
      found.append(
        .compose(
          SourceValue(
            file: list.file, path: list.path + (index.map { "[\($0)]" } ?? "." + name),
            value: value.isNull ? .string("$" + name) : value)))
    }
    return found
      + (sources.flags["env"] ?? []).filter {
        $0.hasPrefix(name + "=") || $0 == name && supplier(of: name) != nil
      }.map(Definition.flag)
  }

  func origin(ofVariable name: String, _ definition: Definition) -> Origin {
    let text: String = assignment(of: name)
    switch definition {
    case .baseImage: return Origin(text, from: baseImage)
    case .layer(let layer):
      // For `ENV NAME=$ARG`, follow the value on to the build argument.
      let argument: String? = references(in: .string(layer.origin[3])).map(\.name).first {
        image?.buildArguments[$0] != nil
          && image?.buildArguments[$0] == image?.configuration.variables[name]
      }
      return Origin(
        text, from: layer.source,
        argument.map { [written("build.args").last.map(source) ?? .command("--build-arg " + $0)] }
          ?? [])
    case .envFile(let assignment): return Origin(text, from: assignment.source)
    case .compose(let written):
      return Origin(text, from: source(of: written), suppliers(of: written.value))
    case .flag(let word):
      return Origin(
        text, from: .command("\(runCommand) -e \(name)"),
        word == name ? suppliers(of: .string("$" + name)) : [])
    }
  }

  private func assignment(of name: String) -> String {
    "\(name)=\(container.configuration.variables[name]?.concealed(asValueOf: name) ?? "")".clipped(
      to: 70)
  }

  /// A command that shows the container's value for a variable, or that the variable is absent.
  func environment(showing name: String) -> Evidence {
    let command: String = "docker inspect -f '{{json .Config.Env}}' " + container.name
    // The expected excerpt ends before the first character that JSON output would escape.
    return container.configuration.variables[name].map {
      Evidence(
        command,
        shows: name + "="
          + $0.publicPrefix(asValueOf: name).prefix(40).prefix { !"\"\\<>&".contains($0) })
    }
      ?? Evidence(command).lacking(name + "=")
  }

  /// Why a variable is unset or empty, or lacks a value that the learner wrote somewhere.
  package func reason(forVariable name: String) -> Reason? {
    if case .compose(let written)? = definitions(of: name).last,
      let reason = interpolationReasons(at: written, key: "environment." + name).first
    {
      return reason
    }
    guard container.configuration.variables[name] != nil else {
      return interpolationOnly(name) ?? buildOnly(name) ?? notPassed(name)
    }
    return literalQuotes(name) ?? override(of: name, includesImage: true)
  }

  /// Explanations for likely mistakes in the variables, whether or not the program reads them.
  var variableReasons: [Reason] {
    var found: [Reason] = []
    for key in Set(services.flatMap { $0.value.object?.names ?? [] }).sortedByBytes()
    where key != "environment" {
      if let last = written(key).last { found += interpolationReasons(at: last, key: key) }
    }
    for name in container.createOptions.environment.prefix(60).map({
      RunFlags.splitAssignment($0).0
    }) {
      if case .compose(let written)? = definitions(of: name).last {
        found += interpolationReasons(at: written, key: "environment." + name)
      }
      if let reason = literalQuotes(name) ?? override(of: name, includesImage: false) {
        found.append(reason)
      }
      if found.count > 3 { break }
    }
    return found
  }

  // MARK: Interpolation

  private func interpolationReasons(at written: SourceValue, key: String) -> [Reason] {
    references(in: written.value).prefix(8).compactMap { reference in
      supplier(of: reference.name) == nil
        ? unset(reference, at: written, key: key) : shellValue(reference.name, key: key)
    }
  }

  /// Explains a reference that Compose replaced with its default or an empty string.
  private func unset(
    _ reference: ComposeInterpolation.Reference, at written: SourceValue, key: String
  )
    -> Reason?
  {
    let name: String = reference.name
    let envFileEntry: DockerSources.Assignment? = sources.assignments.last { $0.name == name }
    // Compose sets the project name itself, and included files have their own variables. Falling
    // back on `${NAME:-default}` is normal, unless `env_file` shows that another value was meant.
    guard name != "COMPOSE_PROJECT_NAME", !sources.includedFiles.contains(written.file),
      reference.modifier == nil
        || envFileEntry != nil && envFileEntry?.value != reference.modifier?.text
    else { return nil }
    let field: String = "services.\(container.service).\(key)"
    let file: String = sources.composeFlags["env-file"]?.last ?? ".env"
    let used: Text =
      reference.modifier == nil ? Text("an empty string", "空字符串") : Text("the default", "默认值")
    let isSetInContainer: Bool =
      envFileEntry != nil || container.configuration.variables[name]?.isEmpty == false
    let aside: Text =
      isSetInContainer
      ? Text(
        "; env_file and environment set variables only inside the container",
        "；env_file 和 environment 只在容器内设置变量") : .none
    let fix: Text =
      isSetInContainer && ["command", "entrypoint", "healthcheck"].contains(key)
      ? Text(
        "Write $$\(name), so that a shell in the container expands it",
        "写成 $$\(name)，交给容器中的 shell 展开")
      : Text(
        "Set it in \(file) (not env_file), or write $$\(name) to keep the $",
        "在 \(file)（而不是 env_file）中设置它，或写成 $$\(name) 以保留 $")
    let line: Origin.Source = source(of: written)
    return Reason(
      subject, .missing(.variable(name), namedBy: .field(key)),
      Text(
        "$\(name) is not set in the shell or in \(file), so Compose put \(used.english) into \(field)"
          + aside.english,
        "shell 和 \(file) 中都没有设置 $\(name)，因此 Compose 在 \(field) 中填入了\(used.chinese)" + aside.chinese),
      fix: fix,
      evidence: Evidence.search(name, in: line) + [
        Evidence(
          container.composeCommand("config"),
          shows: reference.modifier?.text ?? "variable is not set")
      ]
    ).from(Origin("$" + name, from: line))
  }

  /// Explains a shell variable that overrides `.env`, or that Compose substituted into a command
  /// which probably meant the container's variable.
  private func shellValue(_ name: String, key: String) -> Reason? {
    guard let value = sources.shell[name]?.concealed(asValueOf: name) else { return nil }
    guard let overridden = interpolated(name) else {
      guard ["command", "entrypoint"].contains(key),
        ["HOME", "HOSTNAME", "PATH", "PWD", "USER"].contains(name)
      else { return nil }
      return Reason(
        subject, .overridden(.variable(name), by: .field(key)),
        Text(
          "Compose replaced $\(name) in services.\(container.service).\(key) with the value from your shell, before the container existed",
          "容器创建之前，Compose 就把 services.\(container.service).\(key) 中的 $\(name) 换成了你的 shell 中的值"),
        severity: .remark,
        fix: Text("Write $$\(name) for the container's value", "写成 $$\(name) 才能取到容器中的值"),
        evidence: [Evidence(container.composeCommand("config"), shows: value)])
    }
    let line: Text = overridden.source.name
    return Reason(
      subject, .overridden(.file(overridden.path), by: .variable(name)),
      Text(
        "Compose took \(name)=\(value) from the shell, which overrides \(line.english)",
        "Compose 使用了 shell 中的 \(name)=\(value)，它的优先级高于 \(line.chinese)"),
      severity: .remark,
      fix: Text(
        "To use the file's value, run unset \(name) and \(container.composeCommand("up -d"))",
        "要使用文件中的值，请执行 unset \(name)，再执行 \(container.composeCommand("up -d"))"),
      evidence: Evidence.search(name, in: overridden.source) + [
        Evidence(container.composeCommand("config"), shows: value.publicPrefix(asValueOf: name))
      ])
  }

  /// The last assignment to a variable in `.env`. Only its name is recorded in the transcript, so
  /// an explanation must not depend on its value.
  private func interpolated(_ name: String) -> DockerSources.Assignment? {
    guard let found = sources.interpolated.last(where: { $0.name == name }) else { return nil }
    // Record the `NAME=` part of a real disk file, so that a replay finds the same assignment.
    if case .deferred(let file)? = sources.files[found.path] { file.use(found.nameRange) }
    return found
  }

  // MARK: Variables that the container lacks

  /// Explains a variable that is set in `.env`, which Compose uses only for interpolation.
  func interpolationOnly(_ name: String) -> Reason? {
    guard let found = interpolated(name) else { return nil }
    let line: Text = found.source.name
    return Reason(
      subject, .missing(.variable(name)),
      Text(
        "\(name) is set in \(line.english), but Compose reads that file only for interpolation, so container \(container.name) doesn't get it",
        "\(line.chinese)设置了 \(name)，但 Compose 只把这个文件用于变量插值，因此容器 \(container.name) 没有得到它"),
      fix: container.fix("\(name): ${\(name)}", flag: "-e", key: "environment"),
      evidence: Evidence.search(name, in: found.source) + [environment(showing: name)]
    )
  }

  /// The instructions of the image's Dockerfile that set variables, with their names.
  var buildVariables: [(name: String, step: DockerfileInstruction, source: Origin.Source)] {
    guard let path = builtLayers.last?.origin[0], let text = image?.dockerfile,
      let file = try? Dockerfile(parsing: text)
    else { return [] }
    return file.instructions.flatMap { step in
      let words: [String] =
        switch step.name {
        case "ARG": step.words
        case "ENV": step.pairs.map(\.0)
        case "RUN": zip(step.words, step.words.dropFirst()).filter { $0.0 == "export" }.map(\.1)
        default: []
        }
      return words.map {
        (
          RunFlags.splitAssignment($0).0, step,
          Origin.Source.file(path.asTyped, line: step.lines.lowerBound)
        )
      }
    }
  }

  /// Explains a variable that existed only during the build.
  func buildOnly(_ name: String) -> Reason? {
    guard let found = buildVariables.last(where: { $0.name == name }) else { return nil }
    let scope: Text =
      switch found.step.name {
      case "ARG": Text("an ARG exists only during the build", "ARG 只在构建期间存在")
      case "ENV":
        Text(
          "its ENV is in another stage, and each FROM starts afresh",
          "它的 ENV 位于另一个阶段，而每个 FROM 都会重新开始")
      default: Text("export lasts only for its own RUN step", "export 只对所在的 RUN 步骤有效")
      }
    let lines: String = found.step.name == "ARG" ? "ENV \(name)=$\(name)" : "ENV \(name)=…"
    let after: Text =
      found.step.name == "ARG" ? Text(" after ARG \(name)", "的 ARG \(name) 之后") : .none
    return Reason(
      subject,
      .missing(
        .variable(name),
        namedBy: .directive(found.step.name, file: builtLayers.last?.origin[0] ?? "")),
      Text(
        "Container \(container.name) has no \(name), because " + scope.english,
        "容器 \(container.name) 中没有 \(name)：" + scope.chinese),
      fix: Text(
        "Add \(lines)\(after.english) in the final stage, and rebuild",
        "在最终阶段\(after.chinese)加上 \(lines)，然后重新构建"),
      evidence: Evidence.search(name, in: found.source) + [environment(showing: name)]
    ).from(Origin(name, from: found.source))
  }

  /// Explains a shell variable that was not passed to the container, or a name without a value that
  /// the shell had not exported.
  private func notPassed(_ name: String) -> Reason? {
    let isListed: Bool =
      sources.flags["env"]?.contains(name) == true
      || sources.definition[["environment", name]] != nil
    // Otherwise, it must be a variable that the user exported, not one that every login has.
    guard
      isListed
        || sources.shell[name] != nil && ShellSession.workstationLogin.environment[name] == nil
          && !["PWD", "OLDPWD"].contains(name)
    else { return nil }
    return Reason(
      subject, .missing(.variable(name)),
      isListed
        ? Text(
          "\(name) is listed without a value and the shell had not exported it, so container \(container.name) doesn't get it",
          "\(name) 只写了名称，而 shell 没有导出它，因此容器 \(container.name) 没有得到它")
        : Text(
          "\(name) is set in your shell, but container \(container.name) doesn't inherit the shell's variables",
          "你的 shell 中设置了 \(name)，但容器 \(container.name) 不会继承 shell 的变量"),
      fix: container.fix(name + "=…", flag: "-e", key: "environment"),
      evidence: [environment(showing: name)])
  }

  // MARK: Variables with another value

  /// Explains a value that includes its quotes, because its syntax does not remove them.
  private func literalQuotes(_ name: String) -> Reason? {
    guard let value = container.configuration.variables[name], value.count > 2,
      value.first == value.last, "\"'".contains(value.prefix(1))
    else { return nil }
    // Quotes survive in `docker run --env-file` and in a YAML list item, whose path ends in `]`.
    let reader: String
    switch definitions(of: name).last {
    case .envFile? where container.composeService == nil: reader = "--env-file"
    case .compose(let written)? where written.path.hasSuffix("]"): reader = "`- NAME=VALUE`"
    default: return nil
    }
    return Reason(
      subject, .invalid(.variable(name), value: value),
      Text(
        "Container \(container.name) has \(assignment(of: name)) with the quotes, because \(reader) keeps them in the value",
        "容器 \(container.name) 中 \(assignment(of: name)) 的引号是值的一部分，因为 \(reader) 不会去掉引号"),
      fix: Text("Remove the quotes, and re-create the container", "去掉引号，然后重新创建容器"),
      evidence: [environment(showing: name)])
  }

  /// Explains a definition that a later one overrides with a different value.
  /// - Parameter includesImage: False to ignore the image's ENV and `.env`, which are usually meant
  ///   as defaults.
  private func override(of name: String, includesImage: Bool) -> Reason? {
    let all: [Definition] = definitions(of: name)
    guard let winner = all.last, let value = container.configuration.variables[name] else {
      return nil
    }
    let loser: Definition? = all.dropLast().last {
      switch $0 {
      case .baseImage, .flag: false
      case .layer: includesImage && image?.configuration.variables[name] != value
      case .envFile(let assignment): assignment.value != value
      case .compose(let written):
        written.value.scalarText != value && references(in: written.value).isEmpty
      }
    }
    guard let loser else {
      if case .layer = winner, includesImage { return interpolationOnly(name)?.with(.remark) }
      return nil
    }
    let winnerOrigin: Origin = origin(ofVariable: name, winner)
    let loserSource: Origin.Source = origin(ofVariable: name, loser).sources[0]
    let rule: Text =
      switch (winner, loser) {
      case (_, .layer): Text("ENV is only a default", "ENV 只是默认值")
      case (.flag, _): Text("-e wins over files", "-e 优先于文件")
      case (.compose, .envFile): Text("environment wins over env_file", "environment 优先于 env_file")
      case (.compose, _):
        Text("Compose merges the later definition over the earlier one", "Compose 合并时后面的定义优先")
      default: Text("the last assignment wins", "以最后一次赋值为准")
      }
    return Reason(
      subject, .overridden(.variable(name), by: .variable(name)),
      Text(
        "Container \(container.name) has \(winnerOrigin.value), because \(winnerOrigin.sources[0].name.english) overrides \(loserSource.name.english): "
          + rule.english,
        "容器 \(container.name) 中 \(winnerOrigin.value)，\(loserSource.name.chinese)的值被覆盖了："
          + rule.chinese),
      severity: .remark,
      fix: Text(
        "To use the other value, remove \(name) from \(winnerOrigin.sources[0].name.english)",
        "要使用另一个值，请删除这里的 \(name)：\(winnerOrigin.sources[0].name.chinese)"),
      evidence: Evidence.search(name, in: loserSource) + [environment(showing: name)]
    ).from(winnerOrigin)
  }
}
