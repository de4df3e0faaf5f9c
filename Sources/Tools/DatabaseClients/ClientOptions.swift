import Cluster
import Getopt
import Servers

/// Tells the real options of a database client that are not simulated from mistakes.
enum ClientOptions {
  static let psql: String =
    "-a -b -e -E -F -H -L -n -o -P -R -s -S -T -v -x -z -0 -1 -? --csv --echo-all --echo-errors --echo-hidden --echo-queries --expanded --field-separator --field-separator-zero --help --html --log-file --no-readline --output --pset --record-separator --record-separator-zero --set --single-line --single-step --single-transaction --table-attr --variable"
  static let mysql: String =
    "-c -C -E -G -H -i -I -j -L -n -o -q -T -U -w -X -? --auto-rehash --auto-vertical-output --binary-as-hex --binary-mode --bind-address --character-sets-dir --column-names --column-type-info --comments --compress --connect --connect-expired-password --connect-timeout --connect_timeout --count --default-auth --default-character-set --defaults-extra-file --defaults-file --defaults-group-suffix --delimiter --get-server-public-key --help --html --init-command --line-numbers --local-infile --login-path --max-allowed-packet --max_allowed_packet --no-auto-rehash --no-beep --no-defaults --one-database --pager --plugin-dir --print-defaults --prompt --quick --reconnect --safe-updates --server-public-key-path --show-warnings --skip-line-numbers --skip-ssl --sleep --ssl --ssl-ca --ssl-cert --ssl-key --ssl-mode --ssl-verify-server-cert --tee --tls-version --unbuffered --vertical --wait --xml"

  /// Reports a note for each real option that was not recognized. Any other problem is a usage error.
  static func check(
    _ given: Arguments, of name: String, real: String, _ system: inout System
  ) throws(Halt) {
    let options: [Substring] = real.split(separator: " ")
    guard let problem = given.problem else { return }
    guard !given.unknown.isEmpty, given.unknown.allSatisfy({ options.contains($0[...]) }) else {
      throw .exit(1, "\(name): \(problem)")
    }
    for option in given.unknown { system.report(ServerLimitations.option("\(name) \(option)")) }
    if given.unknown.contains(where: ["--help", "-?"].contains) { throw .exit(0, "") }
  }

  /// The version in an image's variable, without its packaging suffix.
  static func version(_ variable: String, _ system: System) -> String? {
    system.session.variables[variable].map { String($0.prefix { $0 != "-" }) }
  }
}
