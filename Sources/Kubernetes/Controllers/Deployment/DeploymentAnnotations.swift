import Hashing
import Resources
import Simulation
import Tree

/// The annotations in which a Deployment tracks its ReplicaSets' revisions and sizes
/// (`deployment_util.go`).
enum DeploymentAnnotation {
  static let revision = "deployment.kubernetes.io/revision"
  static let revisionHistory = "deployment.kubernetes.io/revision-history"
  static let desiredReplicas = "deployment.kubernetes.io/desired-replicas"
  static let maxReplicas = "deployment.kubernetes.io/max-replicas"
  static let lastApplied = "kubectl.kubernetes.io/last-applied-configuration"
}

extension Record {
  /// The object's `deployment.kubernetes.io/revision` annotation, or 0 if it has none.
  package var revision: Int64 {
    metadata.annotations[DeploymentAnnotation.revision].flatMap { Int64($0) } ?? 0
  }
}

extension DeploymentController {
  /// Copies a Deployment's annotations to a ReplicaSet, except the controller's own and kubectl's
  /// last applied configuration.
  func copyAnnotations(from deployment: Metadata, to set: inout Metadata) {
    let skipped = [
      DeploymentAnnotation.revision, DeploymentAnnotation.revisionHistory,
      DeploymentAnnotation.desiredReplicas, DeploymentAnnotation.maxReplicas,
      DeploymentAnnotation.lastApplied, "deprecated.deployment.rollback.to",
    ]
    for (name, text) in deployment.annotations where !skipped.contains(name) {
      set.annotations[name] = text
    }
  }

  /// Sets the revision annotation. A reused ReplicaSet keeps its earlier revisions in
  /// `revision-history`.
  func setRevision(_ revision: Int64, _ metadata: inout Metadata) {
    if let old = metadata.annotations[DeploymentAnnotation.revision], old != String(revision),
      metadata.ownerReferences.contains(where: { $0.kind == "Deployment" })
    {
      let history = metadata.annotations[DeploymentAnnotation.revisionHistory]
      metadata.annotations[DeploymentAnnotation.revisionHistory] =
        history.map { $0.isEmpty ? old : $0 + "," + old } ?? old
    }
    metadata.annotations[DeploymentAnnotation.revision] = String(revision)
  }

  func setReplicaAnnotations(_ rollout: Rollout, _ metadata: inout Metadata) {
    metadata.annotations[DeploymentAnnotation.desiredReplicas] = String(rollout.replicas)
    metadata.annotations[DeploymentAnnotation.maxReplicas] = String(
      limits(rollout).maxReplicas)
  }

  func writeRevision(_ revision: Int64, _ rollout: Rollout, _ context: inout Reconciliation) {
    var metadata = rollout.deployment.metadata
    metadata.annotations[DeploymentAnnotation.revision] = String(revision)
    context.update(Object(metadata, rollout.deployment.body))
  }
}

/// Computes the `pod-template-hash` label, which identifies a pod template.
package enum TemplateHash {
  /// The template's 32-bit hash, in the alphabet of generated names.
  ///
  /// Kubernetes applies FNV-1a to Go's dump of the struct. This applies FNV-1a to the JSON, so the
  /// hash has the same format but a different value.
  package static func text(_ template: PodTemplate, collisions: Int32?) -> String {
    // Transcripts refer to pods by name, so the hashed form must not change between releases. To
    // keep it fixed, hash with default requests filled in and without a fieldRef's `apiVersion`.
    var hashed = withoutHashLabel(template)
    hashed.spec.setDefaultRequests()
    let text = hashed.tree.json().replacing(
      #""fieldRef":{"apiVersion":"v1","#, with: #""fieldRef":{"#)
    var hash: UInt32 = FNV.hash32(text.utf8)
    if let collisions {
      let bytes: [UInt8] = [0, 8, 16, 24].map { UInt8(truncatingIfNeeded: collisions >> Int32($0)) }
      hash = FNV.hash32(bytes, start: hash)
    }
    return safe(String(hash))
  }

  /// True if two templates are equal apart from their `pod-template-hash` labels.
  package static func isSame(_ left: PodTemplate, _ right: PodTemplate) -> Bool {
    withoutHashLabel(left) == withoutHashLabel(right)
  }

  private static func withoutHashLabel(_ template: PodTemplate) -> PodTemplate {
    var template = template
    template.metadata.labels["pod-template-hash"] = nil
    return template
  }

  /// Maps each byte to an alphabet without vowels, so that the result spells no words
  /// (`rand.SafeEncodeString`).
  package static func safe(_ text: String) -> String {
    let alphabet = Array("bcdfghjklmnpqrstvwxz2456789".utf8)
    return String(
      decoding: text.utf8.map { alphabet[Int($0) % alphabet.count] }, as: UTF8.self)
  }
}
