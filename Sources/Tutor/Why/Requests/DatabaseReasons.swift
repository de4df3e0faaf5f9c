import Cluster
import Files
import Messages
import Servers

/// Explains a database server's rejection, by comparing the client's request with the server's
/// accounts and data. No sentence or rule may contain a password.
struct DatabaseReasons {
  /// The explanation of the client's request, which this one is part of.
  let asker: RequestReasons
  /// The server's container.
  let place: Place
  let catalog: DatabaseCatalog
  private var world: World { _read { yield asker.world } }
  private var product: String { catalog.product.rawValue }
  private var server: Text {
    Text("\(product) in \(asker.title(of: place))", "\(asker.title(of: place)) 中的 \(product)")
  }

  /// Nil if the server did not reject anything.
  var causes: [Reason]? {
    if ["curl", "wget"].contains(asker.request.program) || asker.proxy != nil {
      return [
        Reason(
          asker.subject, .mismatch(asker.targetSetting, wanted: "HTTP", found: product),
          Text(
            "The request reached \(server.english), which speaks its own protocol, not HTTP",
            "请求到达了 \(server.chinese)，但它使用自己的协议，而不是 HTTP"),
          fix: Text(
            "Connect with a \(product) client over plain TCP, or send the request to a web server",
            "用 \(product) 客户端直接通过 TCP 连接，或把请求发给 Web 服务器"), evidence: passwordSetting)
      ]
    }
    guard case .database(let refusal)? = asker.request.refusal else { return nil }
    let reason: Reason? =
      switch refusal {
      case .login(let user, let password): login(user, password)
      case .database(let name): database(name)
      case .table(let name): table(name)
      case .noData: lostData
      case .protectedMode: protection
      }
    return reason.map { [$0] } ?? []
  }

  // MARK: Logins

  private func login(_ user: String, _ password: String) -> Reason? {
    guard let expected = catalog.accounts.first(where: { $0.user == user })?.password else {
      return unknownUser(user)
    }
    guard password != expected else { return nil }
    let serverKey: String = serverVariable(
      catalog.product == .mysql && user == "root" ? "ROOT_PASSWORD" : "PASSWORD")
    if let reason = ignored(serverKey, password) ?? stale(password, at: place)
      ?? stale(expected, at: asker.request.place)
    {
      return reason
    }
    if let reason = unsetInWordPress("PASSWORD") { return reason }
    let clientKey: String? = clientVariable(password, hints: ["PASS", "PWD", "AUTH"])
    let isFromVariable: Bool = world.variables(at: place)[serverKey] == expected
    let source: String = catalog.product == .redis ? "requirepass" : serverKey
    if let flaw = ValueFlaw(of: password, meaning: { $0 == expected }) {
      return reason(flaw, clientKey, at: asker.request.place)
    }
    if let flaw = ValueFlaw(of: expected, meaning: { $0 == password }) {
      return reason(flaw, isFromVariable ? serverKey : nil, at: place)
    }
    let via: Text = clientKey.map { Text(" from " + $0, "（来自 \($0)）") } ?? .none
    var sentence = Text(
      "The password that \(asker.sender) sent\(via.english) is not the one that \(server.english) has for user \(user)",
      "\(asker.sender) 发送的密码\(via.chinese)与 \(server.chinese) 为用户 \(user) 保存的密码不同")
    var fix: Text =
      isFromVariable || catalog.product == .redis
      ? Text("Give the client the value of the server's \(source)", "让客户端使用服务器的 \(source) 的值")
      : Text("Use the password that the account was created with", "使用创建该账号时设置的密码")
    if password.isEmpty {
      sentence = Text(
        "\(server.english) requires a password for user \(user), but \(asker.sender) sent none",
        "\(server.chinese) 要求用户 \(user) 提供密码，但 \(asker.sender) 没有发送密码")
    } else if expected.isEmpty {
      sentence = Text(
        "\(asker.sender) sent a password, but \(server.english) has none for user \(user)",
        "\(asker.sender) 发送了密码，但 \(server.chinese) 没有为用户 \(user) 设置密码")
      fix = Text("Send no password, or set \(source) on the server", "不要发送密码，或在服务器上设置 \(source)")
    }
    let shown: [Evidence] =
      value(of: clientKey, at: asker.request.place)
      + (isFromVariable ? value(of: serverKey, at: place) : world.logEvidence(at: place))
    return Reason(
      asker.subject,
      .denied(.object(kind: "user", name: user), by: clientKey.map(Setting.variable)),
      sentence, fix: fix, evidence: shown
    ).owned(by: asker.client).because(
      lostPart(of: serverKey, at: place)
        ?? clientKey.flatMap { lostPart(of: $0, at: asker.request.place) })
  }

  /// Reports a part of a variable's value that Compose replaced with an empty string.
  private func lostPart(of variable: String, at holder: Place) -> Reason? {
    let reason: Reason? = asker.investigation.variableReason(
      for: .init(owner: .container(holder), name: variable))
    return if case .missing(.variable, .field?)? = reason?.rule { reason } else { nil }
  }

  /// Reports a user or database name that would match an existing one but for a `ValueFlaw`, such
  /// as stray whitespace, in the client's variable (`clientKey`) or the server's (`serverKey`).
  private func damaged(
    _ name: String, among existing: [String], clientKey: String?, serverKey: String
  )
    -> Reason?
  {
    if let flaw = ValueFlaw(of: name, meaning: { existing.contains($0) }) {
      return reason(flaw, clientKey, at: asker.request.place, noun: Text("name", "名称"))
    }
    guard let value = world.variables(at: place)[serverKey], existing.contains(value),
      let flaw = ValueFlaw(of: value, meaning: { $0 == name })
    else { return nil }
    var found: Reason = reason(flaw, serverKey, at: place, noun: Text("name", "名称"))
    found.fix = Text(
      flaw.fix.english + "; the server reads it only when it starts with an empty data directory",
      flaw.fix.chinese + "；服务器只在以空数据目录启动时才读取它")
    return found
  }

  private func reason(
    _ flaw: ValueFlaw, _ variable: String?, at holder: Place, noun: Text = Text("password", "密码")
  ) -> Reason {
    let title: String = holder == place ? asker.title(of: place) : asker.sender
    let name: Text = variable.map { Text($0, " \($0) ") } ?? Text("a " + noun.english, noun.chinese)
    return Reason(
      asker.subject, .invalid(variable.map(Setting.variable) ?? .command),
      Text(
        "\(title) uses \(name.english), whose value \(flaw.text.english), so the \(noun.english)s differ",
        "\(title) 使用的\(name.chinese)的值\(flaw.text.chinese)，因此两边的\(noun.chinese)不一致"), fix: flaw.fix,
      evidence: value(of: variable, at: holder)
    ).owned(by: .container(holder))
  }

  private func unknownUser(_ user: String) -> Reason {
    let serverKey: String = serverVariable("USER")
    if let reason = ignored(serverKey, user) ?? stale(user, at: place) ?? unsetInWordPress("USER") {
      return reason
    }
    let users: String = catalog.accounts.map(\.user).brief
    let clientKey: String? = clientVariable(user, hints: ["USER"])
    if let reason = damaged(
      user, among: catalog.accounts.map(\.user), clientKey: clientKey, serverKey: serverKey)
    {
      return reason
    }
    let fix: Text =
      catalog.product == .postgres && user == "root" && clientKey == nil
      ? Text(
        "Add -U \(users); without it, psql uses the name of the system user",
        "加上 -U \(users)；否则 psql 会使用系统用户名")
      : Text(
        "Log in as an existing user, or set \(serverKey) before the server's first start",
        "改用现有用户登录，或在服务器首次启动前设置 \(serverKey)")
    return Reason(
      asker.subject,
      .missing(.object(kind: "user", name: user), namedBy: clientKey.map(Setting.variable)),
      Text(
        "\(server.english) has no user \(user), only \(users)",
        "\(server.chinese) 没有用户 \(user)，只有 \(users)"), fix: fix,
      evidence: value(of: clientKey, at: asker.request.place) + environment(serverKey)
    ).owned(by: asker.client)
  }

  private var protection: Reason? {
    guard catalog.isProtected else { return nil }
    return Reason(
      .container(place), .applies(.flag("--protected-mode")),
      Text(
        "\(server.english) has protected-mode yes and no password, so it accepts only local clients",
        "\(server.chinese) 开启了 protected-mode 且没有密码，因此只接受本机的客户端"),
      fix: Text(
        "Set requirepass or, on a trusted network, protected-mode no",
        "设置 requirepass；在可信网络中也可以设置 protected-mode no"),
      evidence: world.execEvidence("redis-cli config get protected-mode", at: place, shows: "yes"))
  }

  // MARK: Data

  private func database(_ name: String) -> Reason? {
    guard !catalog.databases.contains(name) else { return nil }
    let serverKey: String = serverVariable(catalog.product == .postgres ? "DB" : "DATABASE")
    if let reason = ignored(serverKey, name) ?? stale(name, at: place) { return reason }
    let clientKey: String? = clientVariable(name, hints: ["NAME", "DATABASE"])
    if let reason = damaged(
      name, among: catalog.databases, clientKey: clientKey, serverKey: serverKey)
    {
      return reason
    }
    let others: Text =
      catalog.databases.isEmpty
      ? .none : Text(", only " + catalog.databases.brief, "，只有 " + catalog.databases.brief)
    let setting: Text =
      (clientKey ?? (isWordPress ? "WORDPRESS_DB_NAME" : nil)).map { Text($0, " " + $0) }
      ?? Text("the name", "名称")
    let fix: Text =
      catalog.product == .postgres && catalog.accounts.first?.user == name
      ? Text(
        "Add -d \(catalog.databases[0]); without it, the client uses the user's name",
        "加上 -d \(catalog.databases[0])；否则客户端会把用户名当作数据库名")
      : Text(
        "Create it, set \(serverKey) before the server's first start, or correct \(setting.english)",
        "创建该数据库、在服务器首次启动前设置 \(serverKey)，或改正\(setting.chinese)")
    return Reason(
      asker.subject,
      .missing(.object(kind: "database", name: name), namedBy: clientKey.map(Setting.variable)),
      Text(
        "\(server.english) has no database named \(name)\(others.english)",
        "\(server.chinese) 没有名为 \(name) 的数据库\(others.chinese)"), fix: fix,
      evidence: value(of: clientKey, at: asker.request.place) + environment(serverKey)
    ).owned(by: asker.client).because(
      catalog.product == .mysql && !isWordPress ? absence(of: name, among: catalog.databases) : nil)
  }

  private func table(_ name: String) -> Reason? {
    guard !catalog.tables.contains(name) else { return nil }
    if let home = catalog.otherTables.first(where: { $0.name == name })?.database {
      return Reason(
        asker.subject, .missing(.object(kind: "table", name: name)),
        Text(
          "The table \(name) is in the database \(home), but the client is connected to another one",
          "表 \(name) 在数据库 \(home) 中，但客户端连接的是另一个数据库"),
        fix: Text(
          "Connect to \(home), as with psql -d \(home)", "连接到 \(home)，例如使用 psql -d \(home)"),
        evidence: world.execEvidence(
          "psql -U \(catalog.accounts.first?.user ?? "") -d \(home) -c '\\dt'", at: place))
    }
    let others: Text =
      catalog.tables.isEmpty
      ? Text(", nor any other", "，也没有其他表")
      : Text(", only " + catalog.tables.brief, "，只有 " + catalog.tables.brief)
    let listing: String =
      "psql -U \(catalog.accounts.first?.user ?? "") -d \(catalog.databases.first ?? "") -c '\\dt'"
    return Reason(
      asker.subject, .missing(.object(kind: "table", name: name)),
      Text(
        "\(server.english) has no table \(name)\(others.english)",
        "\(server.chinese) 没有表 \(name)\(others.chinese)"),
      fix: Text(
        "Correct the name, or create the table; scripts in \(Self.scripts) run on the first start",
        "改正表名，或创建该表；\(Self.scripts) 中的脚本会在首次启动时执行"),
      evidence: catalog.product == .postgres
        ? world.execEvidence(listing, at: place) : world.logEvidence(at: place)
    ).because(absence(of: name, among: catalog.tables))
  }

  private static let scripts: String = "/docker-entrypoint-initdb.d"

  private var lostData: Reason? {
    asker.investigation.lostDataReason(at: catalog.folder, in: place)
  }

  /// Why a table or a database was lost or never created; nil if the name looks like a typo.
  private func absence(of name: String, among existing: [String]) -> Reason? {
    guard Spelling.nearest(to: name, among: existing) == nil else { return nil }
    let view: FileView = world.fileView(at: place)
    for file in view.names(in: Self.scripts, world.files) where file.hasSuffix(".sql") {
      let path: String = Self.scripts + "/" + file
      guard let node = (try? view.find(path, world.files))?.node else { continue }
      if node.isFolder {
        return Reason(
          .container(place), .invalid(.mount(path)),
          Text(
            "\(path) is a directory, so \(server.english) ran no script from it",
            "\(path) 是一个目录，因此 \(server.chinese) 没有执行它"),
          fix: Text(
            "Mount the file itself (check its source path or subPath), and start from an empty volume",
            "挂载文件本身（检查来源路径或 subPath），并从空卷重新启动"),
          evidence: world.execEvidence("ls -ld " + path, at: place))
      }
      // A file on the learner's disk that was never read cannot have run.
      let text: String?
      if case .deferred(let file) = node.content {
        if case .whole(let whole) = file.access { text = whole } else { text = nil }
      } else {
        text = node.text
      }
      guard catalog.isRestored,
        text?.lowercased().contains(name.split(separator: ".").last ?? "") ?? true
      else { continue }
      return Reason(
        .container(place), .overridden(.file(path), by: .mount(catalog.folder)),
        Text(
          "\(server.english) skipped \(path): the image runs such scripts only when \(catalog.folder) is empty, and its volume already holds a database",
          "\(server.chinese) 跳过了 \(path)：镜像只在 \(catalog.folder) 为空时才执行这些脚本，而它的卷里已经有数据库"),
        fix: Text(
          "Run the script yourself, or delete the volume and lose its data", "手动执行该脚本，或者删除该卷（数据会丢失）"
        ), evidence: skippedInitialization)
    }
    return lostData ?? asker.investigation.account(at: place)?.unreadFiles(hasFailed: true)
  }

  // MARK: Variables

  /// The image's variable with this ending, such as `POSTGRES_USER`.
  private func serverVariable(_ ending: String) -> String {
    if catalog.product == .postgres { return "POSTGRES_" + ending }
    return (world.variables(at: place)["MARIADB_" + ending] == nil ? "MYSQL_" : "MARIADB_") + ending
  }

  /// Returns the name of the client's variable that holds `value` and contains one of `hints`.
  private func clientVariable(_ value: String, hints: [String]) -> String? {
    guard asker.request.place != place else { return nil }
    return world.variables(at: asker.request.place).first {
      $0.value == value && $0.key != "HOSTNAME"
        && hints.contains(where: $0.key.uppercased().contains)
    }?.key
  }

  /// Reports a server variable that has the value that the client used, but was ignored because the
  /// data directory was already initialized.
  private func ignored(_ variable: String, _ used: String) -> Reason? {
    guard catalog.isRestored, !used.isEmpty, world.variables(at: place)[variable] == used else {
      return nil
    }
    let old: Text =
      variable.hasSuffix("PASSWORD")
      ? Text("Log in with the old password", "用旧密码登录") : Text("Use the old value", "沿用旧值")
    return Reason(
      .container(place), .stale(.variable(variable)),
      Text(
        "\(server.english) started on a volume that already holds a database, so the new \(variable) is ignored: the image reads it only when the data directory is empty",
        "\(server.chinese) 启动时卷里已经有数据库，所以新的 \(variable) 被忽略了：镜像只在数据目录为空时才读取它"),
      fix: Text(
        "\(old.english), or delete the volume and lose its data", "\(old.chinese)，或者删除该卷（数据会丢失）"),
      evidence: value(of: variable, at: place) + skippedInitialization)
  }

  /// Reports a pod's variable whose ConfigMap or Secret has changed to `value` since the pod
  /// started.
  private func stale(_ value: String, at holder: Place) -> Reason? {
    guard !value.isEmpty, let view = world.container(at: holder) else { return nil }
    return view.staleValue(world.api.store, among: [value]) {
      asker.investigation.account(of: view, at: holder)
    }?.with(.fault)
  }

  private var isWordPress: Bool {
    asker.request.process == nil
      && world.variables(at: asker.request.place).contains { $0.key.hasPrefix("WORDPRESS_") }
  }

  private func unsetInWordPress(_ ending: String) -> Reason? {
    let name: String = "WORDPRESS_DB_" + ending
    guard isWordPress,
      !world.variables(at: asker.request.place).contains(where: {
        [name, name + "_FILE"].contains($0.key)
      })
    else { return nil }
    let users: String = catalog.accounts.map(\.user).brief
    return Reason(
      .container(asker.request.place), .missing(.variable(name)),
      Text(
        "\(asker.sender) has no \(name), so WordPress used its default, and \(server.english) refused the login",
        "\(asker.sender) 没有设置 \(name)，WordPress 使用了默认值，因此 \(server.chinese) 拒绝了登录"),
      fix: Text(
        "Set WORDPRESS_DB_USER and WORDPRESS_DB_PASSWORD to an account of that server (\(users))",
        "把 WORDPRESS_DB_USER 和 WORDPRESS_DB_PASSWORD 设为该服务器上的账号（\(users)）及其密码"),
      evidence: world.execEvidence("env", at: asker.request.place).map { $0.lacking(name + "=") })
  }

  // MARK: Evidence

  private func value(of variable: String?, at holder: Place) -> [Evidence] {
    variable.map { world.execEvidence("printenv " + $0, at: holder) } ?? []
  }

  private var passwordSetting: [Evidence] {
    let flag: String = "--requirepass"
    guard world.servers(at: place).contains(where: { $0.arguments.contains(flag) }) else {
      return world.logEvidence(at: place)
    }
    return [
      world.container(at: place).map { .describe($0.pod, shows: flag) }
        ?? Evidence("docker inspect " + asker.title(of: place), shows: flag)
    ]
  }

  private func environment(_ variable: String) -> [Evidence] {
    guard let value = world.variables(at: place)[variable] else {
      return world.execEvidence("env", at: place).map { $0.lacking(variable + "=") }
    }
    return world.execEvidence(
      "env", at: place, shows: variable + "=" + value.publicPrefix(asValueOf: variable))
  }

  private var skippedInitialization: [Evidence] {
    world.logEvidence(at: place, shows: "Skipping initialization").map {
      catalog.product == .postgres ? $0 : $0.lacking("Initializing database files")
    }
  }
}
