import ClusterAPI
import Messages

extension StatefulSetController.SyncState {
  /// Explains the creation of the pod with this ordinal.
  func creation(of ordinal: Int32) -> Rationale {
    Rationale(reason: { [set, waits = isOrdered && ordinal > first] in
      let order: Text =
        waits
        ? Text(
          " With OrderedReady, it first waits until \(set.name)-\(ordinal - 1) is ready.",
          "按 OrderedReady，要先等 \(set.name)-\(ordinal - 1) 就绪。") : .none
      return Text(
        "\(set.title) has no pod with ordinal \(ordinal), which always gets the same name."
          + order.english, "\(set.title) 缺少序号为 \(ordinal) 的 Pod，同一序号总是使用同一名称。" + order.chinese)
    })
  }

  /// Explains why a scale-down deletes the pod with this ordinal.
  func removal(of ordinal: Int32) -> Rationale {
    Rationale(
      reason: { [set, count = Int32(pods.count)] in set.wants(set.spec.replicas ?? 1, has: count) },
      choice: { [set, first, count = pods.count] in
        let names: [String] = (min(first, ordinal)...ordinal).reversed().prefix(count).map {
          "\(set.name)-\($0)"
        }
        return Choice(
          .podToRemove, by: ControllerName.statefulSet.name, for: set.title,
          among: names.map { .init($0) }, winner: names[0],
          ordinal < first
            ? .rule(
              .field("spec.ordinals.start"),
              Text("its ordinals now start at \(first)", "序号现在从 \(first) 开始"))
            : .rule(
              .field("spec.replicas"),
              Text("a StatefulSet removes its highest ordinal first", "StatefulSet 总是先删除序号最大的 Pod"))
        )
      })
  }
}
