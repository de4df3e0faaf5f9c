import Cluster
import Resources
import Tree

/// `kubectl get --raw`: a path of the API server, and what it answers as it is.
struct RawPath {
  private let path: ResourcePath
  private static let missing = Status(
    404, "NotFound", "the server could not find the requested resource")

  init(_ text: String) { path = ResourcePath(text) }

  func print(_ kubectl: inout Session) throws(Halt) {
    let types = kubectl.kinds()
    let apiRequest: Request?
    do throws(Status) { apiRequest = try path.request("GET", types) } catch {
      throw kubectl.fail(error)
    }
    guard let apiRequest else { throw kubectl.fail(Self.missing) }
    let response = try kubectl.demand(apiRequest)
    guard let page = try kubectl.system.proxiedPage(path, response) else {
      return kubectl.write(APIDocument.text(response, types))
    }
    let text = String(decoding: page.body, as: UTF8.self)
    if page.status < 400 { return kubectl.write(text) }
    if page.status == 404 { throw kubectl.fail(Self.missing) }
    var reader = JSONReader(page.body)
    let failure = try? reader.document()
    throw kubectl.fail(
      Status(page.status, failure?["reason"]?.string ?? "", failure?["message"]?.string ?? text))
  }
}
