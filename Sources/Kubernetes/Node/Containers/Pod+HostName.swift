import Resources

// A pod's host names (`GeneratePodHostNameAndDomain`, `GetNodenameForKernel`).
extension Object where K == Pod {
  var shortHostName: String {
    let hostname = body.spec.rest["hostname"]?.string ?? ""
    // A DNS label has at most 63 characters and ends in a letter or digit.
    var label = String((hostname.isEmpty ? name : hostname).prefix(63))
    while label.hasSuffix("-") || label.hasSuffix(".") { label.removeLast() }
    return label
  }

  /// Nil for a pod without a subdomain.
  var qualifiedHostName: String? {
    guard let subdomain = body.spec.rest["subdomain"]?.string, !subdomain.isEmpty else {
      return nil
    }
    return "\(shortHostName).\(subdomain).\(namespace).svc.cluster.local"
  }

  var kernelHostName: String {
    body.spec.rest["setHostnameAsFQDN"]?.bool == true
      ? qualifiedHostName ?? shortHostName : shortHostName
  }
}
