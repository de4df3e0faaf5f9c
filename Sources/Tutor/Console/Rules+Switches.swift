import Cluster
import Scoring

// `Rules` names the kubestep release whose behavior a session gets, such as `.v080` for 0.8.0. A
// replay has the rules that its transcript was recorded with, so that old work keeps its grade. A
// switch that also requires `inSandbox` is off in graded sessions.
extension Rules {
  /// The simulator's behavior switches under these rules. `Switches` documents each switch. The
  /// comments here each give an input that would replay differently if the switch were flipped.
  func switches(inSandbox: Bool) -> Switches {
    // Input: `docker run -d -m 8m -e POSTGRES_PASSWORD=a postgres`, which is now killed.
    var switches = Switches(hasRealisticServers: self >= .v080)
    // Input: `kubectl create namespace a && kubectl run p --image=nginx -n a`.
    switches.hasRealisticDelays = self >= .v070
    // Input: `kubectl apply -f` of `{kind: Namespace, ...}` in a world of 1.33 or later.
    switches.allowsYAMLFallback = self >= .v080
    // Input: `/usr/local/bin/kubelet --version` on a node, which has it in /usr/bin.
    switches.checksProgramPaths = self >= .v080
    switches.hasKubectlShortcut = hasKubectlShortcut
    // Input: `while true; do kubectl get pods; sleep 1; done`, which ends at another time.
    switches.limitsPolling = self >= .v080
    // Input: `netstat -tlnp | grep kube-scheduler` on the control plane.
    switches.hasShortStaticPIDs = self >= .v080
    // Input: `ip route add 10.9.0.0/16 dev eth0` on a node, and then `rewind`.
    switches.recordsNetworkEdits = self >= .v090
    // Input: `awk '{ split($0, parts, ","); print parts[2] }'`.
    switches.hasAwkArrays = self >= .v090
    // Input: `kubeadm reset`, deleting the Node, and `kubeadm join --control-plane`.
    switches.defersMirrorPods = self >= .v0100
    // Input: editing kube-apiserver.yaml beside a copy that is named kube-apiserver.yaml.bak.
    switches.lastManifestWins = self >= .v080 && inSandbox
    // Input: `kubectl get pod` two minutes after binding the pod to a node that does not exist.
    switches.collectsOrphanedPods = self >= .v080 && inSandbox
    // Input: the same `wget` twice, and then `cat index.html.1`.
    switches.keepsDownloads = self >= .v080 && inSandbox
    // Input: `kubectl apply` of a PersistentVolume whose node affinity has `operator: Equal`.
    switches.refusesInvalidValues = self >= .v0100 && inSandbox
    // Input: `docker run -d -e MYSQL_ROOT_PASSWORD=a -v data:/var/lib/mysql mysql:8.0`, twice.
    switches.locksDatabaseFiles = self >= .v0100 && inSandbox
    // Input: `kubeadm init` without flags, and then flannel's manifest.
    switches.needsPodNetwork = self >= .v0100 && inSandbox
    // Input: none, because it only adds notes, and is the same in every release.
    switches.notesDifferences = inSandbox
    return switches
  }
}
