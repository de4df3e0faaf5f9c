import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// Reviews: kinds that support only `create`, which returns the result in `status` and stores
/// nothing.
extension APIServer {
  func review(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    var warnings: [String] = []
    let record = try decode(request, &warnings)
    let answer: any Record
    switch record {
    case let review as Object<SelfSubjectAccessReview>:
      var body = review.body
      body.status = status(of: body.spec, request.user)
      answer = Object(review.metadata, body)
    case let review as Object<SubjectAccessReview>:
      var body = review.body
      body.status = status(of: body.spec, User(body.spec.user, groups: body.spec.groups))
      answer = Object(review.metadata, body)
    case let review as Object<LocalSubjectAccessReview>:
      var body = review.body
      body.status = status(of: body.spec, User(body.spec.user, groups: body.spec.groups))
      answer = Object(review.metadata, body)
    case let review as Object<SelfSubjectRulesReview>:
      var body = review.body
      body.status = rulesStatus(request.user, body.spec["namespace"]?.string ?? "")
      answer = Object(review.metadata, body)
    case let review as Object<SelfSubjectReview>:
      var body = review.body
      body.status = ["userInfo": request.user.tree]
      answer = Object(review.metadata, body)
    case let review as Object<TokenReview>:
      var body = review.body
      body.status = self.review(
        ofToken: body.spec["token"]?.string ?? "",
        for: body.spec["audiences"]?.array?.compactMap(\.string) ?? [], moment)
      answer = Object(review.metadata, body)
    default: throw .methodNotAllowed(record.resource, request.verb)
    }
    var response = Response(.record(answer), warnings: warnings)
    response.isCreated = true
    return response
  }

  private func status(of spec: AccessReviewSpec, _ user: User) -> AccessReviewStatus {
    let decision = Authorizer(store).decide(user, AccessAttributes(spec))
    var status = AccessReviewStatus()
    status.allowed = decision.isAllowed
    status.reason = decision.reason
    return status
  }

  private func rulesStatus(_ user: User, _ namespace: String) -> Value {
    let rules = Authorizer(store).rules(for: user, in: namespace)
    func list(_ texts: [String]) -> Value { .array(texts.map(Value.string)) }
    let resources = rules.filter { $0.nonResourceURLs.isEmpty }.map { rule -> Value in
      var tree: Value = [
        "verbs": list(rule.verbs), "apiGroups": list(rule.apiGroups),
        "resources": list(rule.resources),
      ]
      if !rule.resourceNames.isEmpty { tree["resourceNames"] = list(rule.resourceNames) }
      return tree
    }
    let paths = rules.filter { !$0.nonResourceURLs.isEmpty }.map { rule -> Value in
      ["verbs": list(rule.verbs), "nonResourceURLs": list(rule.nonResourceURLs)]
    }
    return [
      "resourceRules": .array(resources), "nonResourceRules": .array(paths), "incomplete": false,
    ]
  }

  /// Handles the `bindings` resource, an equivalent of `pods/binding` that names the pod in the
  /// body's metadata.
  mutating func bindByName(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    guard case .tree(let tree) = request.body else { throw .badRequest("the request has no body") }
    var binding = request
    binding.kind = Catalog.pods
    binding.subresource = "binding"
    binding.name = tree["metadata"]?["name"]?.string ?? request.name
    return try bind(binding, moment)
  }
}
