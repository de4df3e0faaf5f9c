import Cluster

extension StateCheck {
  /// The fields that say what a check is about, other than `object` and `output`.
  static let subjects: [String] =
    [
      "objects", "container", "backends", "quota", "request", "permissions", "rolledOut", "gone",
      "happened",
    ] + computedSubjects

  /// - Parameter head: the field that says what the check is about.
  init(_ entry: Entry, head: String) throws(LessonProblem) {
    let operand = try entry.required(head)
    switch head {
    case "permissions": try self.init(permissions: entry)
    case "rolledOut":
      try entry.only(head, "replicas")
      self = .rolledOut(
        try operand.objectName(), replicas: try entry["replicas"]?.integer(in: 1...1_000_000))
    case "gone":
      try entry.only(head, "namespace", "selector")
      self = .gone(try ObjectSelection(kind: operand.string(), entry))
    case "happened":
      try entry.only(head)
      let writes = try operand.list().mapping(Write.init)
      guard !writes.isEmpty else { throw operand.problem("expected at least one item") }
      self = .happened(writes)
    case _ where Self.computedSubjects.contains(head): try self.init(computed: entry, head: head)
    default: try self.init(CheckSubject(entry, head: head), entry)
    }
  }

  private init(_ subject: CheckSubject, _ entry: Entry) throws(LessonProblem) {
    let path = try entry["path"]?.fieldPath()
    let hasPattern = entry.value["matches"] != nil
    if try entry.asksUnchanged() {
      guard !hasPattern else { throw entry.problem("use either matches or unchanged") }
      let exceptions = try entry["except"]?.list().mapping { item throws(LessonProblem) in
        try item.fieldPath()
      }
      self = .unchanged(subject, path: path, except: exceptions ?? [])
      return
    }
    if let exceptions = entry["except"] { throw exceptions.problem("requires unchanged: true") }
    var pattern = try entry["matches"].mapping(ValuePattern.init) ?? .empty
    if !hasPattern {
      guard case .request(let target, _, _) = subject, path == nil else {
        throw entry.problem("missing required field matches or unchanged")
      }
      let (field, value) = target.contains("://") ? ("status", "200") : ("connected", "true")
      pattern = .fields([(field, .scalar(value))], isExhaustive: false)
    }
    self = .matches(subject, path: path, pattern, isForEvery: try entry["every"]?.flag() ?? false)
  }

  private init(permissions entry: Entry) throws(LessonProblem) {
    try entry.only("permissions", "exactly", "atLeast", "atMost", "unchanged")
    let subject = try entry.required("permissions")
    guard let user = User(subject: try subject.string()) else {
      throw subject.problem("expected user/NAME, group/NAME or NAMESPACE:sa/NAME")
    }
    func rules(_ name: String) throws(LessonProblem) -> [Permission]? {
      try entry[name]?.list().mapping(Permission.list).flatMap { $0 }
    }
    switch try (rules("exactly"), rules("atLeast"), rules("atMost"), entry.asksUnchanged()) {
    case (nil, nil, nil, true): self = .permissionsUnchanged(user)
    case (let exact?, nil, nil, false): self = .permissions(user, atLeast: exact, atMost: exact)
    case (nil, let least, let most, false) where least != nil || most != nil:
      self = .permissions(user, atLeast: least ?? [], atMost: most)
    default: throw entry.problem("use one of exactly, unchanged, or atLeast and atMost")
    }
  }
}

extension CheckSubject {
  fileprivate init(_ entry: Entry, head: String) throws(LessonProblem) {
    let operand = try entry.required(head)
    let options: [String]
    switch head {
    case "object": (self, options) = (.object(try operand.objectName()), [])
    case "objects":
      self = .objects(try ObjectSelection(kind: operand.string(), entry))
      options = ["namespace", "selector"]
    case "container":
      var lists = ["containers"]
      if let flag = entry["init"], flag.value != false {
        guard flag.value == true || flag.value == "any" else {
          throw flag.problem("expected true, false or any")
        }
        lists = ["initContainers"] + (flag.value == true ? [] : lists)
      }
      self = .containers(
        of: try operand.objectName(), lists: lists, name: try entry["name"]?.word(),
        file: try entry["file"]?.string())
      options = ["name", "init", "every", "file"]
    case "backends": (self, options) = (.backends(service: try operand.objectName()), [])
    case "quota": (self, options) = (.quota(namespace: try operand.word()), [])
    case "request":
      let target = try operand.string()
      let parts = target.split(separator: ":")
      guard target.contains("://") || parts.count == 2 && UInt16(parts[1]) != nil else {
        throw operand.problem("expected a URL or HOST:PORT")
      }
      self = .request(
        target, from: try entry["from"]?.objectName(), host: try entry["host"]?.string())
      options = ["from", "host"]
    default: (self, options) = (.output(try operand.string()), [])
    }
    try entry.only([head] + options + ["path", "matches", "unchanged", "except"])
  }
}

extension StateCheck.Write {
  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("created", "changed", "deleted", "namespace", "selector", "matches")
    let verbs = Verb.allCases.filter { entry[$0.rawValue] != nil }
    guard let verb = verbs.first, verbs.count == 1 else {
      throw entry.problem("expected one of created, changed, deleted")
    }
    let operand = try entry.required(verb.rawValue)
    let scoped = try operand.string().split(separator: ":", maxSplits: 1)
    let parts = (scoped.last ?? "").split(separator: "/", maxSplits: 1).map(String.init)
    guard let kind = parts.first else { throw operand.problem("expected KIND or KIND/NAME") }
    self.init(
      verb: verb,
      selection: try ObjectSelection(
        kind: kind, entry, namespace: scoped.count == 2 ? String(scoped[0]) : "default"),
      name: parts.dropFirst().first, pattern: try entry["matches"].mapping(ValuePattern.init))
  }
}

extension ObjectSelection {
  /// - Parameter namespace: the namespace if the entry names none.
  init(kind: String, _ entry: Entry, namespace: String = "default") throws(LessonProblem) {
    self.init(
      kind: kind, namespace: try entry["namespace"]?.string() ?? namespace,
      selector: try entry["selector"]?.selector() ?? "")
  }
}

extension Entry {
  fileprivate func objectName() throws(LessonProblem) -> String {
    let text = try string()
    if text.split(separator: "/").count != 2 {
      try report("expected KIND/NAME or NAMESPACE:KIND/NAME")
    }
    return text
  }

  fileprivate func asksUnchanged() throws(LessonProblem) -> Bool {
    guard let flag = self["unchanged"] else { return false }
    guard try flag.flag() else { throw flag.problem("must be true; use not for the opposite") }
    return true
  }
}
