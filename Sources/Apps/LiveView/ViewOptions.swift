import AppSupport
import ArgumentParser
import HTTPServer
import Messages
import Platform
import Terminal

/// The `--view` and `--view-address` options.
package struct ViewOptions: ParsableArguments {
  @Flag(
    name: .customLong("view"),
    help: .localized(
      "Serve a live picture of the cluster to your browser, and print its URL.",
      "启动可在浏览器中查看的集群实时视图，并显示其地址。"))
  var isRequested: Bool = false
  @Option(
    name: .customLong("view-address"),
    help: .localized(
      "Serve the live view on this IP address instead of 127.0.0.1, such as 0.0.0.0:8080 in a container. Implies --view.",
      "在指定的 IP 地址（而不是 127.0.0.1）上启动实时视图，例如在容器中使用 0.0.0.0:8080。隐含 --view。",
      valueName: "host[:port]"))
  var address: String?

  package var isEnabled: Bool { isRequested || address != nil }

  package init() {}

  /// Starts the view if an option asks for it.
  @MainActor package func start(_ language: Language) throws {
    guard isEnabled else { return }
    if let address { LiveView.address = try ListenAddress(address, option: "--view-address") }
    do { Output.message(try LiveView.start(language)) } catch { throw ExitError(error.text) }
  }
}

extension ListenAddress {
  package init(_ text: String, option: String) throws {
    guard let parsed = ListenAddress(text) else {
      throw ExitError(
        Text(
          "\(option) must be an IP address with an optional port, such as 0.0.0.0:8080 or [::1], not '\(text)'",
          "\(option) 应为 IP 地址，可带端口，例如 0.0.0.0:8080 或 [::1]，而不是“\(text)”"))
    }
    self = parsed
  }
}

extension SystemError {
  /// Why a server cannot listen.
  package var listeningText: Text {
    switch self {
    case .addressInUse: Text("the port is already in use", "端口已被占用")
    case .addressNotAvailable: Text("this machine has no such address", "本机没有这个地址")
    default: text
    }
  }
}
