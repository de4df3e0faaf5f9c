import AppSupport
import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Messages
import Replay
import Simulation
import Synchronization
import TranscriptFormat
import Tree

/// Content that may enter a transcript, with the paths that `transcript` lists for it.
///
/// A recording accepts files only in this form, and only this source file can create one, so no
/// file can bypass `ReadPolicy`.
package struct Admitted<Content> {
  package fileprivate(set) var content: Content
  /// Empty if nothing in it comes from the user's computer. A folder's listing ends in `/`.
  package let paths: [String]

  fileprivate init(_ content: Content, paths: [String] = []) {
    self.content = content
    self.paths = paths
  }
}

/// The only path by which files on the user's computer enter a transcript, whether for commands,
/// worlds or imported questions.
package struct ReadPolicy {
  /// The response to a program's request for a file, a listing or metadata.
  package struct Response {
    package let request: String
    package let text: String?
    package let problem: String
  }

  private var rules: ReadRules
  /// The copies of likely secrets about which the learner has not been asked.
  private var unaskedCopies: [(file: DeferredFile, secret: SecretConsent.Secret)] = []
  /// The resolved paths of the copies that have no content for lack of consent, by path.
  private var withheldCopies: [String: String] = [:]

  package init(allowing allowed: [String]) { rules = ReadRules(allowing: allowed) }

  // MARK: Commands

  /// Keeps an assignment's course from being read.
  package mutating func protect(_ course: CourseGuard) { rules.course = course }

  /// Allows the secrets that a resumed session's transcript already holds.
  package mutating func resume(_ transcript: Transcript) { rules.consent.resume(transcript) }

  /// - Parameter isConfined: true if the line may read only the start folder and the allowed paths.
  package mutating func begin(
    _ line: String, in session: any Session, isConfined: Bool, secrets: SecretConsent.Rule,
    budget: ReadBudget
  ) {
    rules.isConfined = isConfined
    rules.consent.rule = secrets
    rules.budget = budget
    rules.begin(line, running: session.console.world.runningCommands)
    guard secrets == .allow else { return }
    while let copy = unaskedCopies.popLast() { copy.file.resolveConsent(isGiven: true) }
  }

  /// Returns nil if the learner must first be asked about `unaskedRead`.
  package mutating func read(_ request: String, from source: FileSource, for session: any Session)
    -> Admitted<Response>?
  {
    let traversal: DiskTraversal? = session.console.traversal(waitingFor: request)
    rules.traversals.resume(session.console.world.commands(waitingFor: request))
    rules.unapproved = nil
    let (text, problem): ReadRules.Result = source.read(request, in: traversal, &rules)
    if text == nil, unaskedRead != nil, traversal?.purpose.isRecordedAtOnce != false { return nil }
    return Admitted(
      Response(request: request, text: text, problem: problem),
      paths: RecordedFiles.paths(revealedBy: text, for: request))
  }

  // MARK: Secrets

  /// The likely secret of the last `read`, if the learner has not been asked about it.
  package var unaskedRead: SecretConsent.Secret? {
    rules.unapproved.flatMap { $0.isAllowed == nil ? $0.secret : nil }
  }

  /// A likely secret whose copy a program has read. Until `answer`, that read is not recorded, and
  /// the output that follows it must not be.
  package var unaskedCopy: SecretConsent.Secret? {
    unaskedCopies.first(where: \.file.awaitsConsent)?.secret
  }

  /// Call this with the deferred file that holds the text of the last `read`.
  package mutating func guardCopy(_ file: DeferredFile) {
    guard let (secret, isAllowed) = rules.unapproved else { return }
    file.requireConsent()
    unaskedCopies.append((file, secret))
    if isAllowed == false { answer(secret, isAllowed: false) }
  }

  package mutating func answer(_ secret: SecretConsent.Secret, isAllowed: Bool) {
    rules.consent.answer(secret, isAllowed: isAllowed)
    for (file, other) in unaskedCopies where other.real == secret.real {
      file.resolveConsent(isGiven: isAllowed)
      withheldCopies[file.path] = isAllowed ? nil : secret.real
    }
    unaskedCopies.removeAll { $0.secret.real == secret.real }
  }

  // MARK: Other files

  /// Loads the files that a resumed session has copied but not read yet. It records nothing.
  package func reload(_ deferred: DeferredFiles, from source: FileSource, isConfined: Bool) {
    var rules: ReadRules = rules
    rules.isConfined = isConfined
    deferred.reload { path in
      source.uploads?(path)?.text ?? (source.readsDisk ? rules.read(path, in: nil).text : nil)
    }
  }

  /// Records text from the editor, because it can name files, as a Dockerfile does.
  package mutating func noteEdited(_ text: String) { rules.traversals.noteWritten(text) }

  package mutating func noteSaved(_ path: String, _ bytes: [UInt8]) { rules.noteSaved(path, bytes) }

  /// The notices for a finished line.
  package mutating func notices(after reads: [LineRecord.Read]) -> [Text] {
    rules.notices.add(reads) { [withheldCopies, budget = rules.budget] path in
      if let real = withheldCopies[path] { return (.withheld, real) }
      return (budget?.hasRefused(path) == true ? .tooLarge : .lost, "")
    }
    return rules.notices.drain()
  }

  // MARK: The start of a session

  /// Reads a world, and prints what it leaves out of its folders.
  ///
  /// - Parameter isRecorded: true to also name the files that a transcript of this world holds.
  package static func world(at path: String, isRecorded: Bool) throws -> Admitted<LessonStart> {
    let source = try WorldSource(path)
    let read = Mutex<[String: String]>([:])
    let world: LessonStart = try source.world { location, text in
      read.withLock { $0[location] = text }
    }
    let files: [(key: String, value: String)] = read.withLock { $0.sorted { $0.key < $1.key } }
    var notices = ReadNotices()
    notices.add(world.omissions, in: source.files)
    if isRecorded { for (location, text) in files { notices.addRecorded(location, text) } }
    for notice in notices.drain() { CLIMessages.message(notice[CLIMessages.language] + "\n") }
    return Admitted(world, paths: [source.location] + files.map(\.key))
  }

  /// Reads a file of questions, in the form that a transcript stores.
  package static func questions(at path: String, _ language: Language) throws -> Admitted<String> {
    Admitted(Practice.text(of: try QuestionExchange.read(path, language)), paths: [path])
  }
}

extension Admitted<ReadPolicy.Response> {
  /// A request that fails, and so reveals nothing.
  package init(failing request: String, problem: String) {
    self.init(ReadPolicy.Response(request: request, text: nil, problem: problem))
  }

  /// The faults of `incident`, which are part of the course.
  package static func faults(requestedAs request: String) -> Self {
    do {
      let text: String = try CourseFiles.find(nil).text(FaultTable.path)
      return Self(ReadPolicy.Response(request: request, text: text, problem: ""))
    } catch {
      let problem: String = ExitError(error).message
      return Self(failing: request, problem: problem)
    }
  }

  /// A page of `docs`, which is built from the course and not read from a file.
  package init(_ request: String, page: DocsRequest, in library: DocsLibrary) {
    let (text, problem): (String?, String) = library.page(on: page.topic)
    self.init(ReadPolicy.Response(request: request, text: text, problem: problem))
  }
}

extension Admitted<LessonStart> {
  package init(builtIn setup: WorldSetup) { self.init(LessonStart(setup)) }

  package mutating func use(_ release: Release) { content.setup.use(release) }
  package mutating func use(seed: UInt64) { content.setup.seed = seed }
}

extension SessionStart {
  package mutating func embed(_ world: Admitted<LessonStart>) {
    embed(world.content.tree, as: "world", from: world.paths)
  }

  package mutating func embed(questions: Admitted<String>) {
    embed(.string(questions.content), as: "questions", from: questions.paths)
  }

  /// The files whose content is in the start record. Records before 0.10.0 do not list them, so for
  /// those this returns the paths in the world.
  var embeddedPaths: [String] {
    if let paths = setup["files"]?.array { return paths.compactMap(\.string) }
    guard let world = setup["world"] else { return [] }
    let files: [Value] = ([world] + world.list("images")).flatMap { $0.list("files") }
    return files.compactMap { $0["path"]?.string } + (world["urls"]?.object?.names ?? [])
  }

  private mutating func embed(_ content: Value, as key: String, from paths: [String]) {
    // The key comes first, as in the records of earlier releases.
    setup = .object(
      Fields([(key, content)] + (setup.object ?? Fields()).map { ($0.key, $0.value) }))
    if !paths.isEmpty { setup["files"] = .array(paths.map(Value.string)) }
  }
}
