/// Flags for simulator behavior that differs in graded sessions, or in replays of transcripts from
/// earlier kubestep releases. They are derived from the session's `Rules`.
package struct Switches: Hashable, Sendable {
  /// Clients take time to start, and a namespace's deletion begins after a delay. That changes the
  /// order of events, and therefore the generated names.
  package var hasRealisticDelays: Bool = true
  /// A server takes time to initialize, has to fit its memory limit, and checks its port and database settings.
  /// Installed packages have a size.
  package var hasRealisticServers: Bool
  /// kubectl reads a manifest that starts with `{` as YAML if it is not JSON.
  package var allowsYAMLFallback: Bool = true
  /// A node's packaged programs run only from paths that exist.
  package var checksProgramPaths: Bool = true
  /// `k` is an alias for kubectl.
  package var hasKubectlShortcut: Bool = true
  /// A polling loop has a lower work limit than its line, and Ctrl-C ends it in a nested shell.
  package var limitsPolling: Bool = true
  /// Static pods have PIDs of four digits, which leave room for `kube-scheduler` in netstat's column.
  package var hasShortStaticPIDs: Bool = true
  /// A nested shell loop resumes from its last iteration, so that the work limit of a run applies
  /// to each iteration separately.
  package var savesIterations: Bool = true
  /// A command that edits a route, a link or a firewall rule makes a visible change, which `rewind` counts.
  package var recordsNetworkEdits: Bool = true
  /// awk has arrays and `split`. Without them it fails with no output, which some verify scripts take for success.
  package var hasAwkArrays: Bool = true
  /// A restarted kubelet reads its Node before it creates mirror pods.
  package var defersMirrorPods: Bool = true

  // MARK: Only in the sandbox

  /// A backup copy beside a static pod's manifest overrides the manifest. Off elsewhere, because
  /// graded solutions that leave a backup must keep passing.
  package var lastManifestWins: Bool = false
  /// A pod that is bound to a nonexistent node is deleted. Off elsewhere, because a lesson file may
  /// set one up as a fault.
  package var collectsOrphanedPods: Bool = false
  /// wget does not overwrite an earlier download. Off elsewhere, because graded solutions that
  /// repeat a request must keep passing.
  package var keepsDownloads: Bool = false
  /// The API server enforces the `ValueRules`. Elsewhere an invalid value only gets a note, because
  /// a lesson file may set one up as a fault.
  package var refusesInvalidValues: Bool = false
  /// A MySQL server waits for the lock on its data files. Elsewhere the conflict only gets a note,
  /// because a lesson file may run two servers on one volume.
  package var locksDatabaseFiles: Bool = false
  /// `kubeadm init` without a pod network assigns no pod CIDRs to nodes. Off elsewhere, because
  /// graded solutions that omit it must keep passing.
  package var needsPodNetwork: Bool = false
  /// Notes explain how a desktop cluster or a real etcd differs. Off elsewhere, because a lesson
  /// teaches that itself, or makes it the fault to find.
  package var notesDifferences: Bool = false

  package init(hasRealisticServers: Bool = true) { self.hasRealisticServers = hasRealisticServers }
}
