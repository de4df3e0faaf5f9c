// Pictures decides what a picture or a map contains, and draws it for the terminal. For the web
// page it produces JSON, which the page lays out. It only reads snapshots.
//
// - Pictures, in `Cards`. A picture consists of cards, each of which shows one thing, such as a pod
//   or a node. `Illustrator` builds the `Card` values from the world. `CardText` draws them as rows
//   for the terminal, and `CardGraph` merges them into a graph for the web page. Start with `Card`.
// - Overviews, in `Map`. An `Overview` is a large selection of cards with few facts. The `map`
//   command prints one, and the web view's Cluster, Objects and Packet scenes each draw one.
// - Single-purpose pages, in this folder: the current hop of a trace, the stop of `forward` or
//   `rewind`, the control plane and an autoscaler's history.
//
// A thing has the same card ID everywhere, such as `Pod default/web-1` or
// `Component kubelet@node-1`. Colors are stored beside the plain text in a `TintedText`, so they
// never reach pipes, checks or transcripts.
