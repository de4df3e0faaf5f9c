/// Command lines with extreme numbers, lengths or nesting. The character U+0001 separates the lines
/// of an input that has several.
enum ExtremeLines {
  /// Templates, in which `{}` is replaced by each of `Extremes.numbers`.
  private static let numbered: [String] = EmbeddedFiles.lines("numbered.txt")

  /// Lines that try to exhaust time, memory or the stack with loops, repeated doubling or nesting.
  private static let explosive: [String] = EmbeddedFiles.lines("explosive.txt") + generated
  private static let generated: [String] = [
    "alias k=kubectl\u{1}X=$(k get no -o name)",
    "alias a='a;a' z='$(z)`z`' p='q;q' q='p;p'\u{1}a\u{1}z\u{1}p",
    "jq -n '" + times("[", 20_000) + "'", "jq -n '" + times("(", 20_000) + "1'",
    "docker run node node -e '" + times("(", 20_000) + "1'",
    "docker run python python -c '" + times("[", 20_000) + "'",
    "docker run -d --name web nginx; docker exec web sh -c 'echo \"" + times("server { ", 5_000)
      + "\" > /etc/nginx/conf.d/a.conf; nginx -t'",
    times("env ", 5_000) + "true", times("exec ", 5_000) + "true",
    times("command ", 5_000) + "true",
    times("time ", 5_000) + "true", times("eval ", 5_000) + "true", times("xargs ", 5_000) + "true",
    times("on node-1 ", 2_000) + "true", times("ssh node-1 ", 2_000) + "true",
    times("timeout 1 ", 5_000) + "true", times("sh -c ", 2_000) + "true",
    times("! ", 50_000) + "true",
    times("(", 50_000), times("{ ", 50_000), times("$(", 50_000), times("`", 50_001),
    times("if ", 50_000),
    times("${x:-", 20_000), times("$((", 20_000), "echo $((" + times("(", 20_000) + "1",
    "echo $((" + times("-", 50_000) + "1))", "echo $((" + times("1?", 50_000) + "1))",
    times("true | ", 5_000) + "true", times("true && ", 20_000) + "true", times("a=1 ", 20_000),
    "echo '" + times("(", 50_000) + "' | grep -E x",
    "echo x | grep -E '" + times("(", 20_000) + "'",
    "echo x | sed '" + times("{", 20_000) + "'", "echo x | awk '" + times("(", 20_000) + "'",
    "echo x | awk '{print " + times("!", 20_000) + "1}'",
    "echo x | awk '" + times("{", 20_000) + "'",
    "kubectl get pods -o jsonpath='" + times("{range .items[*]}", 2_000) + "'",
    "kubectl get pods -o jsonpath='" + times("{..*}", 50) + "'",
    "kubectl get pods -o go-template='" + times("{{if 1}}", 20_000) + "'",
    "kubectl get pods -l '" + times("a in (b),", 5_000) + "c'",
    "kubectl run deep --image=nginx --overrides='" + times("[", 50_000) + "'",
    "kubectl run deep --image=nginx --overrides='" + times("{\"a\":", 50_000) + "'",
    "kubectl get " + times("pods,", 5_000) + "pods", "kubectl delete pods " + times("a ", 20_000),
    "kubectl label pods --all " + (0..<5_000).map { "k\($0)=v" }.joined(separator: " "),
    "kubectl create configmap big "
      + (0..<3_000).map { "--from-literal=k\($0)=v" }.joined(separator: " "),
  ]

  private static func times(_ text: String, _ count: Int) -> String {
    String(repeating: text, count: count)
  }

  static let count = explosive.count + numbered.count * Extremes.numbers.count

  /// The input with this number. The explosive lines come first, then every template with the first
  /// extreme number, then with the second, and so on.
  static func line(_ number: Int) -> String {
    if number < explosive.count { return explosive[number] }
    let index = number - explosive.count
    return numbered[index % numbered.count].replacing(
      "{}", with: Extremes.numbers[index / numbered.count % Extremes.numbers.count])
  }
}

extension EmbeddedFiles {
  static func lines(_ path: String) -> [String] {
    self[path].split(separator: "\n").map(String.init)
  }
}
