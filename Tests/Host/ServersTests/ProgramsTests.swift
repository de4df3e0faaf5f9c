import Files
import Testing

@testable import Servers

/// The other servers, each by a conversation.
@Suite struct ProgramsTests {
  /// Starts a server; returns its start-up output, and its exit status if it ends at once.
  private func start(
    _ arguments: [String], _ variables: [String: String] = [:],
    _ files: KeyValuePairs<String, String> = [:]
  ) throws -> (server: (any Server)?, host: ServerHost, status: Int32?) {
    var host = ServerHost(
      arguments: arguments, variables: variables, files: ProgramFiles(files))
    let type = try #require(Servers.find(arguments[0]))
    do throws(ServerHalt) { return (try type.init(&host), host, nil) } catch {
      guard case .exit(let status) = error else { return (nil, host, -1) }
      return (nil, host, status)
    }
  }

  private func ask(
    _ server: inout any Server, _ host: inout ServerHost, _ port: UInt16, _ text: String
  ) throws -> String {
    let request = ServerRequest(
      connection: 1, port: port, peer: "127.0.0.1", bytes: Array(text.utf8))
    guard case .bytes(let bytes, _) = try server.answer(request, &host) else { return "…" }
    return String(decoding: bytes, as: UTF8.self)
  }

  @Test func redisKeepsKeys() throws {
    var (found, host, _) = try start(["redis-server", "/c"], [:], ["/c": "maxmemory 2mb\n"])
    var redis = try #require(found)
    let lines: [(String, String)] = [
      ("PING", "+PONG\r\n"), ("SET a 5", "+OK\r\n"), ("INCR a", ":6\r\n"), ("GET a", "$1\r\n6\r\n"),
      ("SET b x EX 0", "-ERR invalid expire time in 'set' command\r\n"),
      (
        "INCR nosuch extra", "-ERR wrong number of arguments for 'incr' command\r\n"
      ), ("LPUSH l 1 2", ":2\r\n"), ("GET l", Redis.wrongType.wire),
      ("LRANGE l 0 -1", "*2\r\n$1\r\n2\r\n$1\r\n1\r\n"), ("KEYS ?", "*2\r\n$1\r\na\r\n$1\r\nl\r\n"),
      ("CONFIG GET maxmemory", "*2\r\n$9\r\nmaxmemory\r\n$7\r\n2097152\r\n"),
      ("DEL a l nosuch", ":2\r\n"), ("GET a", "$-1\r\n"),
      ("FLY away", "-ERR unknown command 'FLY', with args beginning with: 'away' \r\n"),
    ]
    for (line, answer) in lines {
      #expect(try ask(&redis, &host, 6379, line + "\r\n") == answer, "\(line)")
    }
  }

  @Test func redisRefusesWhatItDoesNotKnow() throws {
    let (_, host, status) = try start(["redis-server", "/c"], [:], ["/c": "maxmemry 2mb\n"])
    #expect(status == 1)
    #expect(host.log.last?.text.contains("Bad directive") == true)
  }

  @Test func databasesWantPasswords() throws {
    for name in ["postgres", "mysqld", "mariadbd"] {
      let (server, host, status) = try start([name])
      #expect(server == nil && status == 1, "\(name)")
      #expect(host.log.contains { $0.text.contains("_PASSWORD") }, "\(name)")
    }
    let (server, _, _) = try start(
      ["postgres"], ["POSTGRES_PASSWORD": "secret"], ["/var/lib/postgresql/.profile": ""])
    #expect(server != nil)
  }

  @Test func postgresRunsSimpleStatements() throws {
    let facts = SQLDatabase.Facts(user: "me", database: "db", version: "v", now: "now")
    var database = SQLDatabase()
    func run(_ text: String) -> String {
      do throws(SQLProblem) {
        let result = try database.run(text, facts)
        let rows = result.rows.map { $0.map { $0 ?? "NULL" }.joined(separator: ",") }
        return ([result.tag] + rows).joined(separator: " | ")
      } catch { return error.text }
    }
    let statements = [
      ("CREATE TABLE t (id serial PRIMARY KEY, name varchar(20) NOT NULL)", "CREATE TABLE"),
      ("INSERT INTO t (name) VALUES ('ann'), ('o''neil')", "INSERT 0 2"),
      ("SELECT * FROM t", "SELECT 2 | 1,ann | 2,o'neil"),
      ("select name from t where id > 1 order by name desc limit 1", "SELECT 1 | o'neil"),
      ("select count(*) from t", "SELECT 1 | 2"), ("select 1 + 2", "SELECT 1 | 3"),
      ("UPDATE t SET name = 'bob' WHERE id = 1", "UPDATE 1"), ("DELETE FROM t", "DELETE 2"),
      ("SELECT * FROM u", "relation \"u\" does not exist"),
      ("SELEC 1", "syntax error at or near \"selec\""),
      ("select max(id) from t", SQLDatabase.unsupportedMessage),
    ]
    for (statement, answer) in statements { #expect(run(statement) == answer, "\(statement)") }
  }

  @Test func nginxSaysWhyItDoesNotStart() throws {
    let text = "events {}\nhttp { server { location / { proxy_pass http://nowhere; } } }\n"
    var host = ServerHost(
      arguments: ["nginx"], files: ProgramFiles(["/etc/nginx/nginx.conf": text]),
      answers: [.addresses([])])
    #expect(throws: ServerHalt.exit(1)) { try Nginx(&host) }
    #expect(
      host.log.last?.text
        == "nginx: [emerg] host not found in upstream \"nowhere\" in /etc/nginx/nginx.conf:2\n")
  }

  @Test func nodeAndPythonServe() throws {
    let script =
      "const http = require('http');\nhttp.createServer((request, response) => response.end('hi ' + request.url + '\\n')).listen(8080);\n"
    var (found, host, _) = try start(["node", "server.js"], [:], ["/server.js": script])
    var node = try #require(found)
    let request = "GET /x HTTP/1.1\r\nHost: a\r\n\r\n"
    #expect(try ask(&node, &host, 8080, request).hasSuffix("\r\n\r\nhi /x\n"))
    var (other, second, _) = try start(
      ["python3", "-m", "http.server", "8080"], [:], ["/a.txt": "text"])
    var python = try #require(other)
    #expect(try ask(&python, &second, 8080, request).hasPrefix("HTTP/1.0 404 File not found"))
    let file = try ask(&python, &second, 8080, "GET /a.txt HTTP/1.1\r\nHost: a\r\n\r\n")
    #expect(file.hasSuffix("\r\n\r\ntext"))
  }

  @Test func scriptsKeepTheirVariablesAndOutliveBadRequests() throws {
    let script =
      "const app = require('express')();\napp.all('/', (request, response) => response.send(process.env.WHO));\napp.listen(8080);\n"
    let (found, started, _) = try start(
      ["node", "/a.js"], ["WHO": "ann"], ["/a.js": script, "/node_modules/express": ""])
    var node = try #require(found)
    // Only a start has the environment.
    var host = ServerHost(arguments: started.arguments, ports: started.ports)
    let head = "Host: a\r\nContent-Type: application/json\r\n"
    #expect(try ask(&node, &host, 8080, "GET / HTTP/1.1\r\n\(head)\r\n").hasSuffix("\r\n\r\nann"))
    let bad = "POST / HTTP/1.1\r\n\(head)Content-Length: 1\r\n\r\n{"
    #expect(try ask(&node, &host, 8080, bad).hasPrefix("HTTP/1.1 400 "))
  }

  @Test func pythonSortsByValueAndKey() throws {
    let lines = [
      ("print(sorted([10, 9]), end='.')", "[9, 10]."),
      (
        "print(sorted(['a', 'ccc', 'bb'], key=lambda word: len(word), reverse=True))",
        "['ccc', 'bb', 'a']\n"
      ),
      ("print(sorted([[2, 'a'], [1, 'b']]))", "[[1, 'b'], [2, 'a']]\n"),
    ]
    for (line, output) in lines {
      let (_, host, status) = try start(["python3", "-c", line])
      #expect(status == 0 && host.log.map(\.text) == [output], "\(line)")
    }
  }

  /// Each statement of these makes more than the one before.
  @Test(arguments: [
    ["node", "-e", "let a = 'x'; while (true) a += a"],
    ["node", "-e", "let a = [1]; while (true) a.push(...a)"],
    ["node", "-e", "let a = [1, 2]; for (let i = 0; i < 60; i++) a = [a, a]; JSON.stringify(a)"],
    ["node", "-e", "let a = 'aaaaaaaa'; while (true) a = a.replaceAll('a', a)"],
    ["python3", "-c", "a = 'x' * 1000000000000"],
    ["python3", "-c", "a = list(range(9000))\nb = [a for i in a]\nc = [b for i in a]\nprint(c)"],
    ["python3", "-c", "a = 'x' * 9000\nfor i in range(9):\n  a = a.join(list(a))"],
  ])
  func scriptsGrowToAnEnd(_ arguments: [String]) throws {
    let (_, host, status) = try start(arguments)
    #expect(status == 1)
    let last = host.log.last?.text ?? ""
    #expect(last.contains("takes more than 100000 steps in one go"), "\(last.prefix(300))")
    #expect(host.log.count == 1)
  }

  @Test(arguments: [
    ("-", "1"), ("(", "1"), ("not ", "1"), ("1 + ", "1"), ("if 1: ", "pass"), ("a = ", "1"),
  ])
  func pythonNestsToADepth(_ part: String, _ end: String) throws {
    let line = String(repeating: part, count: 20_000) + end
    let (_, host, status) = try start(["python3", "-c", line])
    #expect(status == 1 && host.log.count == 1, "\(host.log.last?.text.prefix(300) ?? "")")
  }

  @Test(arguments: [
    ("!", "1"), ("{", ""), ("if (1) ", ";"), ("a.", "b"), ("1 + ", "1"), ("1 ? 1 : ", "1"),
    ("() => ", "1"), ("for (;;) ", ";"), ("try {", "}"), ("`${", ""), ("let [", ""), ("new ", "a"),
  ])
  func nodeNestsToADepth(_ part: String, _ end: String) throws {
    let line = String(repeating: part, count: 20_000) + end
    let (_, host, status) = try start(["node", "-e", line])
    #expect(status == 1 && !host.log.isEmpty, "\(host.log.last?.text.prefix(300) ?? "")")
  }
}
