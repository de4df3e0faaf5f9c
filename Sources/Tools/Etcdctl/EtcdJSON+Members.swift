import Cluster
import Tree

// Member IDs are unsigned 64-bit numbers, which a `Value` cannot hold, so these responses are
// written as text.
extension EtcdJSON {
  static func members(_ etcd: Etcd, added: UInt64? = nil) -> String {
    let new = etcd.listing.first { $0.id == added }.map { #""member":\#(text($0)),"# } ?? ""
    let list = etcd.listing.map(text).joined(separator: ",")
    return
      #"{"header":{"cluster_id":\#(clusterID),"raft_term":\#(etcd.term)},\#(new)"members":[\#(list)]}"#
  }

  static func status(
    of index: Int, in etcd: Etcd, at endpoint: String, revision: Int64, size: Int, version: String
  ) -> String {
    let member = etcd.members[index]
    var fields = [
      #""header":{"cluster_id":\#(clusterID),"member_id":\#(member.id),"revision":\#(revision),"raft_term":\#(etcd.term)}"#,
      #""version":"\#(version)","dbSize":\#(size),"dbSizeInUse":\#(size)"#,
      etcd.leader.map { #""leader":\#(etcd.members[$0].id)"# }
        ?? #""errors":["etcdserver: no leader"]"#,
      #""raftIndex":\#(revision + etcd.term),"raftTerm":\#(etcd.term),"raftAppliedIndex":\#(revision + etcd.term)"#,
    ]
    if member.isLearner { fields.append(#""isLearner":true"#) }
    return
      #"{"Endpoint":\#(Value.string(endpoint).json()),"Status":{\#(fields.joined(separator: ","))}}"#
  }

  private static func text(_ member: Etcd.ListedMember) -> String {
    func list(_ urls: [String]) -> String { Value.array(urls.map(Value.string)).json() }
    var fields = [#""ID":\#(member.id)"#]
    if !member.name.isEmpty { fields.append(#""name":"# + Value.string(member.name).json()) }
    fields.append(#""peerURLs":"# + list(member.peerURLs))
    if !member.name.isEmpty { fields.append(#""clientURLs":"# + list(member.clientURLs)) }
    if member.isLearner { fields.append(#""isLearner":true"#) }
    return "{" + fields.joined(separator: ",") + "}"
  }
}
