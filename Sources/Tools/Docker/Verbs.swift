// The registry of docker subcommands. To add one, write a `DockerVerb` and list it here.
extension Docker {
  static let containerVerbs: [any DockerVerb] =
    [
      RunVerb(), CreateVerb(), PsVerb(), StartVerb(), DockerExecVerb(), DockerLogsVerb(),
      DockerAttachVerb(), DockerWaitVerb(), RenameVerb(), PortVerb(), DockerTopVerb(),
      DockerStatsVerb(), DockerUpdateVerb(), CommitVerb(), DockerCopyVerb(), DiffVerb(),
      ExportVerb(), PruneVerb(kind: .container),
      DockerInspectVerb(kind: nil), DockerInspectVerb(kind: "container"),
    ] + LifecycleVerb.all

  static let imageVerbs: [any DockerVerb] = [
    ImagesVerb(), PullVerb(), PushVerb(), BuildVerb(), HistoryVerb(), TagVerb(), RemoveImageVerb(),
    SearchVerb(), SaveVerb(), LoadVerb(), ImportVerb(), PruneVerb(kind: .image),
    DockerInspectVerb(kind: "image"),
  ]

  static let networkVerbs: [any DockerVerb] = [
    NetworkListVerb(), NetworkCreateVerb(), NetworkMemberVerb(joins: true),
    NetworkMemberVerb(joins: false), RemoveVerb(kind: "network"), PruneVerb(kind: .network),
    DockerInspectVerb(kind: "network"), VolumeListVerb(), VolumeCreateVerb(),
    RemoveVerb(kind: "volume"), PruneVerb(kind: .volume), DockerInspectVerb(kind: "volume"),
  ]

  static let swarmVerbs: [any DockerVerb] = [
    SwarmInitVerb(), SwarmJoinVerb(), JoinTokenVerb(), SwarmLeaveVerb(), NodeListVerb(),
    NodeUpdateVerb(), NodeRoleVerb(promotes: true), NodeRoleVerb(promotes: false), NodeRemoveVerb(),
    TaskListVerb(ofNodes: true), ServiceCreateVerb(), ServiceListVerb(),
    TaskListVerb(ofNodes: false),
    ServiceScaleVerb(), ServiceUpdateVerb(), ServiceRollbackVerb(), ServiceRemoveVerb(),
    ServiceInspectVerb(), ServiceLogsVerb(), StackDeployVerb(), StackListVerb(),
    StackContentsVerb(showsTasks: true), StackContentsVerb(showsTasks: false), StackRemoveVerb(),
  ]

  static let otherVerbs: [any DockerVerb] = [
    DockerVersionVerb(), DockerInfoVerb(), SystemDiskVerb(), SystemPruneVerb(), BuilderPruneVerb(),
    BuilderDiskVerb(), BuilderListVerb(), BuilderInspectVerb(), OtherBuilderVerb(name: "create"),
    OtherBuilderVerb(name: "use"), BuilderVersionVerb(),
    ContextListVerb(), ContextVerb(shows: true), ContextVerb(shows: false),
    LoginVerb(), LogoutVerb(), ComposeVerb(),
  ]
}
