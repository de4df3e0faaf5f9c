import Machines
import Servers
import Simulation
import Wire

/// DNS queries that reach a CoreDNS container, and its plugins that keep state or write logs.
enum CoreDNSHandler {
  /// The read timeout of the `forward` plugin, in microseconds.
  private static let forwardTimeout: Int64 = 2_000_000
  private static let cacheCapacity: Int = 256

  /// Answers a datagram. Returns false if the container does not run CoreDNS.
  static func serve(
    _ datagram: ServiceRequest, at place: ProcessContext.Place, port: UInt16, cause: EventID?,
    _ env: inout some ConnectionEnvironment
  ) -> Bool {
    guard let coreDNS = env.coreDNS(at: place) else { return false }
    if coreDNS.isReloadDue(at: env.now.unixSeconds) {
      let request = ServerRequest(port: port, peer: "", bytes: [])
      _ = ServerRunner.ask(place, request, cause: cause, &env)
    }
    guard let question = try? DNS.Message(parsing: datagram.request.bytes),
      let process = env.coreDNS(at: place)
    else { return true }
    var answer = question.failure(.refused)
    var delay = env.responseDelay(for: place)
    var lines: [String] = []
    if let server = process.corefile.server(for: question.name, on: port) {
      let subject = "\(question.name). \(DNS.mnemonic(question.type))"
      if let cached = cachedResponse(to: question, process, now: env.now) {
        answer = cached
      } else {
        let names = env.network?.fabric.names ?? ClusterNames()
        var query = CoreDNSQuery(env: env, place: place, server: server, records: names.answer)
        answer = query.answer(question)
        if query.hasTimedOut { delay += Self.forwardTimeout }
        if let error = query.error, server.logsErrors {
          lines.append("[ERROR] plugin/errors: 2 \(subject): \(error)")
        }
        if let cache = server.cache { store(&answer, in: cache, at: place, &env) }
      }
      if server.logsQueries { lines.insert(Self.logLine(datagram, question, answer), at: 0) }
    }
    ContainerLogging.appendLog(
      lines.map { ServerHost.LogEntry(text: $0 + "\n", isError: false) }, at: place, &env)
    env.reply(answer.bytes, to: datagram, closes: false, afterMicroseconds: delay, cause: cause)
    return true
  }

  private static func cachedResponse(to question: DNS.Message, _ process: CoreDNS, now: Instant)
    -> DNS.Message?
  {
    let entry = process.cached.last {
      $0.expires > now.unixSeconds && $0.type == question.type && $0.name == question.name
    }
    guard let entry, var answer = try? DNS.Message(parsing: entry.bytes) else { return nil }
    answer.identifier = question.identifier
    answer.extensionSize = question.extensionSize
    for index in answer.answers.indices {
      answer.answers[index].timeToLive = UInt32(clamping: entry.expires - now.unixSeconds)
    }
    return answer
  }

  /// Caps the response's TTLs and caches it. Outside names never change here, so only authoritative responses are kept.
  private static func store(
    _ answer: inout DNS.Message, in cache: Corefile.Cache, at place: ProcessContext.Place,
    _ env: inout some RuntimeEnvironment
  ) {
    let excluded = answer.answers.isEmpty ? cache.uncachedDenials : cache.uncachedAnswers
    guard Corefile.zone(of: answer.name, among: cache.zones) != nil,
      Corefile.zone(of: answer.name, among: excluded) == nil
    else { return }
    for index in answer.answers.indices {
      answer.answers[index].timeToLive = min(answer.answers[index].timeToLive, cache.seconds)
    }
    var all = env.servers(at: place)
    guard answer.isAuthoritative, answer.type != DNS.pointer,
      let seconds = (answer.answers + answer.authorities).map(\.timeToLive).min(),
      let index = all.firstIndex(where: { $0.server is CoreDNS }),
      var process = all[index].server as? CoreDNS
    else { return }
    let time = env.now.unixSeconds
    process.cached = process.cached.filter { $0.expires > time }.suffix(Self.cacheCapacity)
    process.cached.append(
      CoreDNS.CachedResponse(
        name: answer.name, type: answer.type, bytes: answer.bytes,
        expires: time + Int64(min(max(5, seconds), cache.seconds))))
    all[index].server = process
    env.runtime.servers[place] = all
  }

  /// The default format of the `log` plugin.
  private static func logLine(
    _ datagram: ServiceRequest, _ question: DNS.Message, _ answer: DNS.Message
  ) -> String {
    let request = datagram.request
    let flags =
      "qr" + (answer.isAuthoritative ? ",aa" : "") + ",rd"
      + (answer.isRecursionAvailable ? ",ra" : "")
    return
      "[INFO] \(request.peer):\(request.peerPort) - \(question.identifier) \"\(DNS.mnemonic(question.type)) IN \(question.name). udp \(request.bytes.count) false \(question.extensionSize ?? 512)\" \(answer.code.mnemonic) \(flags) \(answer.bytes.count) 0.00008s"
  }
}
