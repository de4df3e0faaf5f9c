import Messages

// Traces a value that a program cannot use back to the environment variable that holds it.
extension ContainerAccount {
  /// Formats a variable as `NAME=value`, with secrets masked.
  package func assignment(_ name: String) -> String {
    name + "=" + masked(variables[name] ?? "").concealed(asValueOf: name).clipped(to: 50)
  }

  private func environment(showing excerpt: String) -> Evidence {
    let pod: Substring = surroundings.name.prefix { $0 != " " }
    return isPod
      ? .kubectl("set env pod/\(pod) --list", in: surroundings.namespace, shows: excerpt)
      : Evidence("docker inspect -f '{{json .Config.Env}}' \(pod)", shows: excerpt)
  }

  func unsetVariable(_ name: String) -> Reason? {
    guard variables[name] ?? "" == "", name.first?.isNumber == false else { return nil }
    let parts = Set(name.split(separator: "_"))
    let near: String? = variables.map(\.key).first {
      let candidateParts = Set($0.uppercased().split(separator: "_"))
      return Spelling.distance($0.prefix(80).uppercased(), name) <= min(2, name.count / 5)
        || candidateParts.count > 1 && candidateParts.isSubset(of: parts)
    }
    let isEmpty: Bool = variables[name] != nil
    if let holder = variables.first(where: {
      Lines.split($0.value).contains { $0.hasPrefix(name + "=") }
    })?.key {
      return Reason(
        subject, .missing(.variable(name), namedBy: .variable(holder)),
        titled(
          Text(
            "needs the environment variable \(name), but that is only a line in the value of \(holder)",
            "需要环境变量 \(name)，但它只是 \(holder) 的值中的一行")),
        fix: Text(
          "Make \(name) a key of its own\(isPod ? ", as --from-env-file does and --from-file does not" : "")",
          "让 \(name) 成为单独的键\(isPod ? "：使用 --from-env-file 而不是 --from-file" : "")"),
        evidence: [environment(showing: "")])
    }
    return Reason(
      subject, .missing(.variable(name)),
      titled(
        Text(
          "needs the environment variable \(name), which is \(isEmpty ? "empty" : "not set" + (near.map { "; the nearest name is " + $0 } ?? ""))",
          "需要环境变量 \(name)，但它\(isEmpty ? "是空的" : "没有设置" + (near.map { "；最接近的名称是 " + $0 } ?? ""))")),
      fix: Text(
        "Set \(name) \(isPod ? "in the container's env" : "with -e or environment")",
        "\(isPod ? "在容器的 env 中" : "用 -e 或 environment ")设置 \(name)"),
      evidence: [isEmpty ? environment(showing: "") : environment(showing: "").lacking(name + "=")])
  }

  func notNumber(_ text: String) -> Reason {
    let holders: [String] = variables.filter { $0.value == text }.map(\.key)
    // A Service has two variables with the same URL, and programs read the shorter name.
    guard let name = holders.min(by: { $0.count < $1.count }) else {
      let value: String = Self.shown([masked(text)])
      return unexpanded(in: text)
        ?? Reason(
          subject, .invalid(.command, value: value),
          titled(Text("needs a number, but gets \(value)", "需要一个数字，得到的却是 \(value)")),
          fix: Text("Correct that value", "改正该值"))
    }
    return unexpanded(in: text) ?? wrongValue(of: name, Text("is not a number", "不是数字"))
  }

  private func wrongValue(of name: String, _ problem: Text) -> Reason {
    let value: String = assignment(name)
    guard let service = surroundings.linkedService(name) else {
      return Reason(
        subject, .invalid(.variable(name), value: masked(variables[name] ?? "")),
        titled(
          Text("reads \(value), which \(problem.english)", "读取了 \(value)，这个值\(problem.chinese)")),
        fix: Text("Correct the value of \(name)", "改正 \(name) 的值"),
        evidence: [environment(showing: "")])
    }
    return Reason(
      subject, .invalid(.variable(name), value: variables[name]),
      titled(
        Text(
          "reads \(value), which \(problem.english): the kubelet sets that variable because Service \(service) exists",
          "读取了 \(value)，这个值\(problem.chinese)：因为存在 Service \(service)，kubelet 自动设置了该变量")),
      fix: Text(
        "Set \(name) in the container's env, set enableServiceLinks: false, or rename the Service",
        "在容器的 env 中设置 \(name)，或设置 enableServiceLinks: false，或给 Service 改名"),
      evidence: [
        .kubectl("get service " + service, in: surroundings.namespace, shows: service),
        environment(showing: "").lacking(name + "="),
      ])
  }

  /// Detects a variable reference, such as `$HOME`, that reached a program unexpanded.
  package func unexpanded(in text: String) -> Reason? {
    guard let reference = VariableReference(in: text) else { return nil }
    let name: String = reference.name
    let word: String = reference.text
    if let holder = variables.first(where: { $0.value.contains(word) })?.key {
      let why: Text =
        if !isPod {
          Text("Docker does not expand a variable's value", "Docker 不会展开变量的值")
        } else if reference.isKubernetes {
          Text(
            "Kubernetes expands it only in an env value, from a variable that is defined earlier",
            "Kubernetes 只在 env 的 value 中展开它，而且被引用的变量必须先定义")
        } else {
          Text(
            "Kubernetes expands only the form $(\(name)), and not from the image's variables",
            "Kubernetes 只展开 $(\(name)) 这种写法，而且不会引用镜像中的变量")
        }
      return Reason(
        subject, .invalid(.variable(holder), value: word),
        titled(
          Text(
            "has \(word) unexpanded in \(holder): \(why.english)",
            "的 \(holder) 中的 \(word) 没有被展开：\(why.chinese)")),
        fix: isPod && (reference.isKubernetes || lookup.search.image?.environment[name] == nil)
          && name != holder
          ? Text(
            "Define \(name) before \(holder) in env and write $(\(name)), or write the value itself",
            "在 env 中先定义 \(name)，再在 \(holder) 中写 $(\(name))，或者直接写出它的值")
          : Text("Write the whole value of \(holder)", "写出 \(holder) 的完整值"),
        evidence: (secrets.isEmpty ? execEvidence(["printenv", holder], shows: word) : []) + [
          environment(showing: "")
        ])
    }
    guard !isShell, words.contains(where: { $0.contains(word) }) else { return nil }
    if reference.isKubernetes, isPod { return unsetVariable(name) }
    return Reason(
      subject, .invalid(.command, value: word),
      titled(
        Text(
          "runs \(line) without a shell, so nothing expands \(word)",
          "运行 \(line) 时没有经过 shell，因此 \(word) 不会被展开")),
      fix: Text(
        "Run the line with sh -c\(isPod ? ", or write $(\(name))" : "")",
        "用 sh -c 运行这一行\(isPod ? "，或写成 $(\(name))" : "")"), evidence: specEvidence(word))
  }

  /// Checks a variable that an error message names, such as `DB_HOST is required`, against the
  /// environment.
  func variableProblem(reportedBy message: String) -> Reason? {
    let words: [String] = message.split { !$0.isLetter && !$0.isNumber && !"_/".contains($0) }.map(
      String.init
    ).filter { !$0.contains("/") }
    let names: [String] = words.filter { $0.first?.isUppercase == true && $0 == $0.uppercased() }
    let prose: String = words.filter { !names.contains($0) }.joined(separator: " ")
    let script: String = self.words.joined(separator: " ")
    if prose.mentions("not set|unset|required|missing|must be set|is empty"),
      let cause = names.filter({ $0.contains("_") || script.contains("$" + $0) }).compactMap(
        unsetVariable
      ).first
    {
      return cause
    }
    guard prose.mentions("invalid|unknown|unsupported|must be"),
      let name = names.first(where: { variables[$0] != nil })
    else { return nil }
    return unexpanded(in: variables[name] ?? "")
      ?? wrongValue(of: name, Text("its program rejects", "不被程序接受"))
  }

  var ignoredVariable: Reason? {
    guard let name = notes.ignoredVariable else { return nil }
    return Reason(
      subject, .stale(.variable(name)),
      titled(
        Text(
          "has a volume that already holds a database, so the new \(name) is ignored: the image reads it only when the data directory is empty",
          "的卷里已经有数据库，所以新的 \(name) 被忽略了：镜像只在数据目录为空时才读取它")),
      fix: Text(
        "Log in with the old password, or delete the volume and lose its data",
        "用旧密码登录，或者删除该卷（数据会丢失）"), evidence: logEvidence(of: "Skipping initialization"))
  }
}

/// The first `$NAME`, `${NAME}` or `$(NAME)` in a string.
package struct VariableReference {
  package let name: String
  let text: String
  package var isKubernetes: Bool { text.hasPrefix("$(") }

  package init?(in value: String) {
    let rest: Substring = value.drop { $0 != "$" }
    let isEnclosed: Bool = rest.hasPrefix("$(") || rest.hasPrefix("${")
    name = String(
      rest.dropFirst(isEnclosed ? 2 : 1).prefix { $0.isLetter || $0.isNumber || $0 == "_" })
    text = String(rest.prefix(name.count + (isEnclosed ? 3 : 1)))
    guard name.first?.isLetter == true else { return nil }
  }
}
