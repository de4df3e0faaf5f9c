import Cluster
import Files
import Messages
import Tree

// The explanations that `why` gives for a build: failed steps, cache misses and ignored arguments.
// The builder records them as it runs, and does not print them. `earlierLayers` come from earlier
// builds of the same Dockerfile. A layer's `origin` is the Dockerfile's path, the parent layer, the
// instruction and its arguments. A stage's `result` is nil if the stage was not built.
extension Builder {
  /// A command that shows a step's line in the Dockerfile.
  func dockerfileEvidence(_ step: DockerfileInstruction) -> Evidence {
    let path: String = options.file ?? "Dockerfile"
    let file: String = shellQuoted(path) == path ? path.fromHome : shellQuoted(path)
    let line: String =
      dockerfile.source.scannedLines.dropFirst(step.lines.lowerBound - 1).first ?? ""
    return Evidence("grep -n \(step.keyword) \(file)", shows: step.isTrigger ? "" : line.trimmed)
  }

  func origin(of step: DockerfileInstruction) -> Origin? {
    options.file == nil
      ? nil
      : Origin(
        (step.name + " " + step.rest).clipped(to: 50),
        from: .file(dockerfilePath.asTyped, line: step.lines.lowerBound))
  }

  /// The most relevant explanation for a build that succeeded.
  var outcome: Reason? {
    reason?.severity == .fault ? reason : unusedArgument ?? reason ?? reuse ?? skippedStage
  }

  private var skippedStage: Reason? {
    guard let stage = stages.first(where: { $0.result == nil }),
      let target = stages.last(where: { $0.result != nil })
    else { return nil }
    return Reason(
      .command, .applies(.flag("--target")),
      Text(
        "BuildKit skipped stage \(stage.name), because the target stage, \(target.name), doesn't depend on it",
        "BuildKit 跳过了阶段 \(stage.name)，因为目标阶段 \(target.name) 不依赖它"), severity: .remark,
      fix: Text(
        "To build it, use --target \(stage.name) or COPY --from=\(stage.name)",
        "要构建它，请使用 --target \(stage.name) 或 COPY --from=\(stage.name)"),
      evidence: [dockerfileEvidence(stage.start)])
  }

  /// Explains a FROM whose image name uses a variable that has no value.
  func emptyBase(in step: DockerfileInstruction) -> Reason? {
    // A name that contains `:` has a modifier, as in `${NAME:-default}`.
    guard step.name == "FROM",
      let name = Self.variables(in: step).first(where: {
        globals[$0] ?? "" == "" && !$0.contains(":")
      })
    else { return nil }
    return Reason(
      .command, .missing(.variable(name), namedBy: .directive("FROM", file: options.file ?? "-")),
      Text(
        "$\(name) is empty in line \(step.lines.lowerBound), because FROM sees only an ARG that has a value and comes before the first FROM",
        "第 \(step.lines.lowerBound) 行的 $\(name) 是空的，因为 FROM 只能使用第一个 FROM 之前且有值的 ARG"),
      fix: Text(
        "Put ARG \(name) at the top, with a default or --build-arg",
        "把 ARG \(name) 放在文件开头，并给出默认值或 --build-arg"), evidence: [dockerfileEvidence(step)])
  }

  private var unusedArgument: Reason? {
    let declared: [String] = dockerfile.instructions.filter { $0.name == "ARG" }.flatMap(\.words)
      .map { RunFlags.splitAssignment($0).0 }
    // Proxy settings and BuildKit's own arguments work without an ARG.
    let name: String? = options.arguments.keys.first {
      !declared.contains($0) && globals[$0] == nil && !$0.uppercased().hasSuffix("_PROXY")
        && !$0.hasPrefix("BUILDKIT_") && $0 != "SOURCE_DATE_EPOCH"
    }
    guard let name else { return nil }
    return Reason(
      .command, .missing(.directive("ARG", file: dockerfilePath), namedBy: .variable(name)),
      Text(
        "The build argument \(name) has no effect, because the Dockerfile has no ARG \(name)",
        "构建参数 \(name) 没有生效，因为 Dockerfile 中没有 ARG \(name)"), severity: .remark,
      fix: Text(
        "Add ARG \(name) after FROM, and ENV \(name)=$\(name) if containers need it",
        "在 FROM 之后加上 ARG \(name)；如果容器也需要它，再加上 ENV \(name)=$\(name)")
    ).suggesting(Spelling.nearest(to: name, among: declared))
  }

  /// Explains why a RUN step came from the cache.
  func reuse(of step: DockerfileInstruction, _ position: BuildPosition) -> Reason {
    let title: String = Self.title(of: step, position.state).clipped(to: 50)
    return Reason(
      .command, .applies(.directive("RUN", file: dockerfilePath)),
      Text(
        "\(title) came from the cache, because neither its text nor an earlier layer changed; the cache ignores what a command would download or print",
        "\(title) 使用了缓存，因为它的文本和前面的层都没有变；缓存不考虑命令会下载或输出什么"), severity: .remark,
      fix: Text("To run it again, build with --no-cache", "要重新执行它，请在构建时加上 --no-cache"),
      evidence: [dockerfileEvidence(step)])
  }

  /// Explains a cache miss by the input that differs from the last build of the same Dockerfile.
  /// Returns nil for a first build, or if the cache is disabled.
  func miss(of layer: DockerLayer, _ step: DockerfileInstruction, _ position: BuildPosition)
    -> Reason?
  {
    let instruction: String = Self.title(of: step, position.state)
    let title: Substring = instruction.prefix(50)
    guard !earlierLayers.isEmpty, usesCache(in: position.stage) else { return nil }
    // After one miss, every later step of the stage misses too.
    if let first = position.steps.first(where: { !$0.isCached }) {
      guard let cause = first.miss else { return nil }
      // Single out the classic mistake: an install that reruns because source code was copied
      // before it. Any other step just repeats the first miss's explanation.
      let installers: [String] = ["pip install -r", "npm install", "npm ci", "apt-get", "apk add"]
      guard case .applies(.file(let path)) = cause.rule, !Self.listsDependencies(path),
        installers.contains(where: instruction.contains)
      else {
        return cause
      }
      return Reason(
        .command, .applies(.directive("COPY", file: dockerfilePath)),
        Text(
          "\(title) ran again after \(cause.sentence.english)",
          "\(cause.sentence.chinese)，其后的 \(title) 也就重新执行了"),
        fix: Text(
          "Copy only the dependency list before the install step, and the rest after it",
          "安装之前只复制依赖清单，其余文件放到安装之后再复制"), evidence: cause.evidence + [dockerfileEvidence(step)])
    }
    // This is the stage's first miss. Blame the instruction's text if no earlier layer has it. If
    // one has the same text and parent, blame a copied file or a variable that differs.
    var changed: Setting = .directive(step.name, file: dockerfilePath)
    var changedInput = Text("it or a step before it", "它或它前面的步骤")
    if !earlierLayers.contains(where: { $0.origin.suffix(2) == layer.origin.suffix(2) }) {
      changedInput = Text("that line of the Dockerfile", " Dockerfile 中的这一行")
    } else if let old = earlierLayers.last(where: { $0.origin == layer.origin }) {
      let paths: [String] = (layer.files.all(below: "") + old.files.all(below: "")).map(\.path)
        .filter {
          !layer.files.isEmpty
            && FileNode.fileDiffers(old.files.node(at: $0), layer.files.node(at: $0))
        }
      if let path = paths.first(where: Self.listsDependencies) ?? paths.first {
        changed = .file(path)
        changedInput = Text(path, " \(path) ")
      } else if let name = layer.variables.first(where: { old.variables[$0.key] != $0.value })?.key
      {
        changed = .variable(name)
        changedInput = Text("$" + name, " $\(name) ")
      }
    }
    let sentence = Text(
      "\(title) missed the cache because \(changedInput.english) changed",
      "\(title) 未命中缓存，因为\(changedInput.chinese)变了")
    return Reason(
      .command, .applies(changed), sentence, severity: .remark, evidence: [dockerfileEvidence(step)]
    )
  }

  /// True for a dependency manifest, such as `requirements.txt` or `package.json`.
  private static func listsDependencies(_ path: String) -> Bool {
    ["requirements", "package"].contains(where: path.contains)
  }

  /// Why a source of COPY is not in the build context, or in the image that `--from` names.
  func reason(missing path: String, in image: DockerImage?, _ step: DockerfileInstruction) -> Reason
  {
    if image == nil,
      let line = context?.ignored.pattern(excluding: FilePath.absolute(path, in: "/"))
    {
      return Reason(
        .command, .denied(.file(path), by: .directive(line, file: ".dockerignore")),
        Text(
          "The line \(line) of .dockerignore keeps \(path) out of the build context",
          ".dockerignore 中的 \(line) 把 \(path) 排除在构建上下文之外"),
        fix: Text("Remove that line, or add an exception with !", "删除这一行，或用 ! 添加例外"),
        evidence: [
          dockerfileEvidence(step),
          Evidence("cat " + shellQuoted(context?.ignoreFile ?? ".dockerignore"), shows: line),
        ])
    }
    let folder: String = (options.folder ?? "-").fromHome
    let root =
      step.flag("from").map { Text($0, " " + $0) }
      ?? Text("the build context (\(folder))", "构建上下文（\(folder)）")
    let paths: [String] = image?.builtPaths ?? context?.listed ?? []
    let names: [String] = paths.map { FilePath.split($0).name.lowercased() }
    let near: String? = Spelling.nearest(to: FilePath.split(path).name, among: names)
    return Reason(
      .command, .missing(.file(path), namedBy: .directive(step.name, file: dockerfilePath)),
      Text(
        "\(step.name) reads only inside \(root.english), from its root, and \(path) is not there",
        "\(step.name) 只能从\(root.chinese)的根目录起读取其中的文件，而那里没有 \(path)"),
      fix: Text(
        "Write the path from that root, or build with a context that contains the file and -f DOCKERFILE",
        "写出从该根目录算起的路径，或改用包含该文件的上下文并用 -f 指定 Dockerfile"), evidence: [dockerfileEvidence(step)]
    ).from(origin(of: step)).suggesting(zip(paths, names).first { $0.1 == near }?.0)
  }

  private static func variables(in step: DockerfileInstruction) -> [String] {
    (" " + step.text).split(separator: "$").dropFirst().map {
      String($0.trimmingPrefix("{").prefix { $0.isLetter || $0.isNumber || "_:".contains($0) })
    }
  }

  /// Explains a step that uses an ARG outside its scope, or a variable that only an earlier RUN
  /// exported.
  func emptyVariable(in step: DockerfileInstruction, _ state: StageState) -> Reason? {
    let used: [String] = Self.variables(in: step).filter {
      state.variables[$0] == nil && !state.arguments.contains($0) && !step.text.contains($0 + "=")
    }
    // An unset variable is suspicious only if the build defines it somewhere else.
    let name: String? = used.prefix(20).first { name in
      globals[name] != nil || options.arguments[name] != nil
        || ["ARG \(name)=", "RUN export \(name)="].contains(where: dockerfile.source.contains)
    }
    guard let name, ["RUN", "COPY", "ENV", "WORKDIR"].contains(step.name) else { return nil }
    return Reason(
      .command, .missing(.variable(name), namedBy: .directive(step.name, file: dockerfilePath)),
      Text(
        "$\(name) is empty in line \(step.lines.lowerBound), because only ENV or an earlier ARG in the same stage defines a variable",
        "第 \(step.lines.lowerBound) 行的 $\(name) 是空的，因为只有 ENV 或同一阶段中靠前的 ARG 才能定义变量"),
      fix: Text(
        "Add ARG \(name) after that stage's FROM, or use ENV instead of export",
        "在该阶段的 FROM 之后加上 ARG \(name)，或用 ENV 代替 export"), evidence: [dockerfileEvidence(step)])
  }

  /// Explains a failed RUN step by a mistake that is specific to Dockerfiles. Other causes come
  /// from the explanation for the step's container.
  func cause(
    ofFailed step: DockerfileInstruction, _ ending: RunExit, _ position: BuildPosition,
    _ view: FileView
  ) -> Reason? {
    let stage = stages[position.stage]
    let user = position.state.configuration.user
    let manager: String =
      if view.node(at: "/etc/alpine-release", Disks()) != nil {
        "apk add"
      } else if view.node(at: "/etc/debian_version", Disks()) != nil {
        "apt-get install"
      } else {
        "dnf install"
      }
    /// True if the step uses one of these programs and failed with "command not found".
    func lacks(_ programs: [String]) -> Bool {
      ending.exitCode == 127 && step.words.contains(where: programs.contains)
    }
    let managers: [[String]] = [["apt-get", "apt"], ["apk"], ["dnf", "yum"]]
    let cdStep = stage.steps.prefix { $0 != step }.last {
      $0.name == "RUN" && $0.words.first == "cd"
    }
    // In order: another distribution's package manager, `source` in Debian's /bin/sh, three errors
    // that the package manager reported itself, and last a `cd` in an earlier RUN.
    if lacks(managers.filter { !manager.hasPrefix($0[0]) }.flatMap { $0 }) {
      return Reason(
        .command,
        .mismatch(.directive("RUN", file: dockerfilePath), wanted: step.text, found: manager),
        Text(
          "\(stage.base) is of another distribution, which installs packages with \(manager)",
          "\(stage.base) 属于另一种发行版，它用 \(manager) 安装软件包"),
        fix: Text("Use \(manager), or another base image", "改用 \(manager)，或换一个基础镜像"),
        evidence: [dockerfileEvidence(stage.start)])
    } else if lacks(["source"]), manager == "apt-get install",
      position.state.configuration.shell.isEmpty
    {
      return Reason(
        .command, .missing(.program("source"), namedBy: .directive("RUN", file: dockerfilePath)),
        Text("RUN uses /bin/sh, and only bash has source", "RUN 使用 /bin/sh，而只有 bash 才有 source"),
        fix: Text("Write . instead of source, or set SHELL", "把 source 改成 .，或设置 SHELL"),
        evidence: [dockerfileEvidence(step)])
    } else if ending.reportedCause == .missing(.file("/var/lib/apt/lists")) {
      return Reason(
        .command,
        .missing(.file("/var/lib/apt/lists"), namedBy: .directive("RUN", file: dockerfilePath)),
        Text(
          "RUN installs without apt-get update, and base images have no package lists",
          "RUN 在安装之前没有执行 apt-get update，而基础镜像不带软件包列表"),
        fix: Text("Start that RUN with apt-get update &&", "在这条 RUN 开头加上 apt-get update &&"),
        evidence: [dockerfileEvidence(step)])
    } else if ending.reportedCause == .missing(.flag("-y")) {
      return Reason(
        .command, .missing(.flag("-y"), namedBy: .directive("RUN", file: dockerfilePath)),
        Text("apt-get asks for confirmation, and a build has no input", "apt-get 要求确认，而构建没有输入"),
        fix: Text("Add -y to apt-get install", "给 apt-get install 加上 -y"),
        evidence: [dockerfileEvidence(step)]
      )
    } else if case .denied(.permission("install packages"), _)? = ending.reportedCause {
      return Reason(
        .command, .denied(.program(manager), by: .directive("USER", file: dockerfilePath)),
        Text(
          "RUN installs packages as USER \(user), but only root may",
          "RUN 以 USER \(user) 安装软件包，但这需要 root"),
        fix: Text("Put it before USER, or after USER root", "把它放到 USER 之前，或 USER root 之后"),
        evidence: [dockerfileEvidence(step)])
    }
    guard let cdStep, cdStep.words.count == 2 else { return nil }
    let folders: [String] = [
      FilePath.absolute(cdStep.words[1], in: position.state.workingDirectory),
      position.state.workingDirectory,
    ]
    let names: [String] = step.words + (step.words.first == "npm" ? ["package.json"] : [])
    // Look for a file that exists in the folder of the `cd`, but not in the working directory.
    let isOnlyInCdFolder: Bool = names.contains { name in
      let exists = folders.map { view.node(at: FilePath.absolute(name, in: $0), Disks()) != nil }
      return exists == [true, false]
    }
    guard isOnlyInCdFolder else { return nil }
    return Reason(
      .command, .invalid(.directive("RUN", file: dockerfilePath), value: cdStep.text),
      Text(
        "RUN \(cdStep.text) lasts only for its own step, so this RUN starts in \(position.state.workingDirectory)",
        "RUN \(cdStep.text) 只对它自己那一步有效，因此这条 RUN 从 \(position.state.workingDirectory) 开始"),
      fix: Text("Use WORKDIR instead of RUN cd", "用 WORKDIR 代替 RUN cd"),
      evidence: [dockerfileEvidence(cdStep)]
    )
  }
}
