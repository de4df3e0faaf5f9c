import GoTemplates
import Tree

/// The release, the cluster and the time for which a chart is rendered.
package struct RenderOptions {
  package var releaseName: String
  package var namespace: String
  package var revision: Int = 1
  /// False for an installation.
  package var isUpgrade: Bool = false
  /// `.Capabilities.KubeVersion`, such as `v1.36.0`.
  package var kubeVersion: String = "v1.36.0"
  /// `.Capabilities.APIVersions`: `GROUP/VERSION`, and from a cluster also `GROUP/VERSION/Kind`.
  package var apiVersions: [String] = RenderOptions.defaultAPIVersions
  package var helmVersion: String = "v4.2.0"
  /// What `now` returns.
  package var now = Timestamp(seconds: 0)
  /// Seeds the random functions.
  package var seed: UInt64 = 0
  /// As in `helm lint`, where `required` and `fail` do not stop rendering.
  package var isLinting: Bool = false
  package var skipsSchemaValidation: Bool = false
  /// Whether the notes include those of subcharts.
  package var rendersSubchartNotes: Bool = false
  /// The `lookup` function: the object, a list if `name` is empty, or nil if there is none.
  package var lookup:
    (_ apiVersion: String, _ kind: String, _ namespace: String, _ name: String) throws(ChartFailure)
      -> Value? = { _, _, _, _ in nil }
  /// The content of a file by its `ChartFile.unread`; nil if it is not available.
  package var readFile: (String) -> String? = { _ in nil }
  package var trace: TemplateTrace?

  package init(releaseName: String, namespace: String) {
    self.releaseName = releaseName
    self.namespace = namespace
  }

  /// A `Sendable` factory for these options, which answers `readFile` and `lookup` from saved
  /// results instead of the disk and the cluster.
  package func detached(for chart: Chart, lookups: [[String]: Value])
    -> @Sendable () -> RenderOptions
  {
    var files: [String: String] = [:]
    for source in chart.raw.compactMap(\.unread) { files[source] = readFile(source) }
    return {
      [
        files, releaseName, namespace, revision, isUpgrade, kubeVersion, apiVersions, now, seed,
        isLinting, skipsSchemaValidation
      ] in
      var options = RenderOptions(releaseName: releaseName, namespace: namespace)
      options.revision = revision
      options.isUpgrade = isUpgrade
      options.kubeVersion = kubeVersion
      options.apiVersions = apiVersions
      options.now = now
      options.seed = seed
      options.isLinting = isLinting
      options.skipsSchemaValidation = skipsSchemaValidation
      options.lookup = { lookups[[$0, $1, $2, $3]] }
      options.readFile = { files[$0] }
      return options
    }
  }

  /// The API versions that `helm template` assumes without a cluster.
  package static let defaultAPIVersions: [String] = [
    "v1", "admissionregistration.k8s.io/v1", "admissionregistration.k8s.io/v1alpha1",
    "admissionregistration.k8s.io/v1beta1", "internal.apiserver.k8s.io/v1alpha1", "apps/v1",
    "apps/v1beta1", "apps/v1beta2", "authentication.k8s.io/v1", "authentication.k8s.io/v1alpha1",
    "authentication.k8s.io/v1beta1", "authorization.k8s.io/v1", "authorization.k8s.io/v1beta1",
    "autoscaling/v1", "autoscaling/v2", "batch/v1", "batch/v1beta1", "certificates.k8s.io/v1",
    "certificates.k8s.io/v1beta1", "certificates.k8s.io/v1alpha1", "coordination.k8s.io/v1alpha2",
    "coordination.k8s.io/v1beta1", "coordination.k8s.io/v1", "discovery.k8s.io/v1",
    "discovery.k8s.io/v1beta1", "events.k8s.io/v1", "events.k8s.io/v1beta1", "extensions/v1beta1",
    "flowcontrol.apiserver.k8s.io/v1", "flowcontrol.apiserver.k8s.io/v1beta1",
    "flowcontrol.apiserver.k8s.io/v1beta2", "flowcontrol.apiserver.k8s.io/v1beta3",
    "networking.k8s.io/v1", "networking.k8s.io/v1beta1", "node.k8s.io/v1", "node.k8s.io/v1alpha1",
    "node.k8s.io/v1beta1", "policy/v1", "policy/v1beta1", "rbac.authorization.k8s.io/v1",
    "rbac.authorization.k8s.io/v1beta1", "rbac.authorization.k8s.io/v1alpha1", "resource.k8s.io/v1",
    "resource.k8s.io/v1beta2", "resource.k8s.io/v1beta1", "resource.k8s.io/v1alpha3",
    "scheduling.k8s.io/v1alpha2", "scheduling.k8s.io/v1beta1", "scheduling.k8s.io/v1",
    "storage.k8s.io/v1beta1", "storage.k8s.io/v1", "storage.k8s.io/v1alpha1",
    "storagemigration.k8s.io/v1beta1", "apiextensions.k8s.io/v1beta1", "apiextensions.k8s.io/v1",
  ]
}
