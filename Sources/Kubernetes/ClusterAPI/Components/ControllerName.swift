/// The controllers that run inside of kube-controller-manager and cloud-controller-manager.
public enum ControllerName: Int, Hashable, Sendable, CaseIterable {
  case deployment, replicaSet, replicationController, garbageCollector, namespace, serviceAccount
  case rootCAPublisher, nodeLifecycle, taintEviction, endpoints
  case daemonSet, statefulSet, job, jobOrphan, cronJob, timeToLive, endpointSlice, volumeBinder
  case volume, quota, disruption, autoscaler, roleAggregation, podGarbageCollector, balancer
  case certificateSigning, token, cloudNode, cloudRoute, cloudIngress, endpointSliceMirroring

  /// The manager process that runs the controller.
  public var manager: Component {
    switch self {
    case .balancer, .cloudNode, .cloudRoute, .cloudIngress: .cloudControllerManager
    default: .controllerManager
    }
  }

  /// The name in `--controllers` and in logs.
  public var name: String {
    switch self {
    case .deployment: "deployment-controller"
    case .replicaSet: "replicaset-controller"
    case .replicationController: "replicationcontroller-controller"
    case .garbageCollector: "garbage-collector-controller"
    case .namespace: "namespace-controller"
    case .serviceAccount: "serviceaccount-controller"
    case .rootCAPublisher: "root-ca-certificate-publisher-controller"
    case .nodeLifecycle: "node-lifecycle-controller"
    case .taintEviction: "taint-eviction-controller"
    case .endpoints: "endpoints-controller"
    case .daemonSet: "daemonset-controller"
    case .statefulSet: "statefulset-controller"
    case .job: "job-controller"
    case .jobOrphan: "job-controller (orphans)"
    case .cronJob: "cronjob-controller"
    case .timeToLive: "ttl-after-finished-controller"
    case .endpointSlice: "endpointslice-controller"
    case .endpointSliceMirroring: "endpointslice-mirroring-controller"
    case .volumeBinder: "persistentvolume-binder-controller"
    case .volume: "persistentvolume-binder-controller (volumes)"
    case .quota: "resourcequota-controller"
    case .disruption: "disruption-controller"
    case .autoscaler: "horizontal-pod-autoscaler-controller"
    case .roleAggregation: "clusterrole-aggregation-controller"
    case .podGarbageCollector: "pod-garbage-collector-controller"
    case .balancer: "service-lb-controller"
    case .cloudNode: "cloud-node-controller"
    case .cloudRoute: "node-route-controller"
    case .cloudIngress: "loadbalancer-controller"
    case .token: "serviceaccount-token-controller"
    case .certificateSigning: "certificatesigningrequest-signing-controller"
    }
  }

  /// The `reportingComponent` of the events that the controller records.
  public var eventSource: String {
    switch self {
    case .deployment: "deployment-controller"
    case .replicaSet: "replicaset-controller"
    case .replicationController: "replication-controller"
    case .nodeLifecycle: "node-controller"
    case .taintEviction: "taint-eviction-controller"
    case .volumeBinder, .volume: "persistentvolume-controller"
    case .disruption: "controllermanager"
    case .autoscaler: "horizontal-pod-autoscaler"
    case .balancer: "service-controller"
    default: name
    }
  }
}
