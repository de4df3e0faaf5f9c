import Cluster
import Resources
import Tree

/// `kubectl get --raw`: a path of the API server, and what it answers as it is.
struct RawPath {
  private let path: ResourcePath

  init(_ text: String) { path = ResourcePath(text) }

  func print(_ kubectl: inout Session) throws(Halt) {
    let types = kubectl.kinds()
    let apiRequest: Request?
    do throws(Status) { apiRequest = try path.request("GET", types) } catch {
      throw kubectl.fail(error)
    }
    guard let apiRequest else {
      throw kubectl.fail(
        Status(404, "NotFound", "the server could not find the requested resource"))
    }
    let response = try kubectl.demand(apiRequest)
    kubectl.write(APIDocument.text(response, types))
  }
}
