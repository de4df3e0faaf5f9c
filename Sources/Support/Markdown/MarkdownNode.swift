internal import CMarkGFM
import Synchronization

/// A node of cmark-gfm's tree. It is valid only during `parse`.
struct MarkdownNode {
  enum Kind: String {
    case paragraph, heading, list, table, text, code, emph, strong, link, image
    case softbreak, linebreak
    case quote = "block_quote"
    case codeBlock = "code_block"
    case rule = "thematic_break"
  }

  /// The extensions keep their special characters in global tables.
  private static let lock = Mutex<Void>(())

  private let pointer: OpaquePointer

  static func parse(_ text: String, linksURLs: Bool, read: (MarkdownNode) -> Void) {
    let address: Int = lock.withLock { _ in
      cmark_gfm_core_extensions_ensure_registered()
      let parser: OpaquePointer? = cmark_parser_new(0)
      defer { cmark_parser_free(parser) }
      for name in linksURLs ? ["table", "autolink"] : ["table"] {
        cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension(name))
      }
      cmark_parser_feed(parser, text, text.utf8.count)
      return Int(bitPattern: cmark_parser_finish(parser))
    }
    guard let root = OpaquePointer(bitPattern: address) else { return }
    defer { cmark_node_free(root) }
    read(MarkdownNode(pointer: root))
  }

  var kind: Kind? { Kind(rawValue: Self.string(cmark_node_get_type_string(pointer))) }
  var literal: String { Self.string(cmark_node_get_literal(pointer)) }
  var url: String { Self.string(cmark_node_get_url(pointer)) }
  var fenceInfo: String { Self.string(cmark_node_get_fence_info(pointer)) }
  var headingLevel: Int { Int(cmark_node_get_heading_level(pointer)) }
  /// Counted from 0.
  var line: Int { Int(cmark_node_get_start_line(pointer)) - 1 }

  /// The first number of an ordered list.
  var listStart: Int? {
    cmark_node_get_list_type(pointer) == CMARK_ORDERED_LIST
      ? Int(cmark_node_get_list_start(pointer)) : nil
  }

  var alignments: [MarkdownTable.Alignment] {
    UnsafeBufferPointer(
      start: cmark_gfm_extensions_get_table_alignments(pointer),
      count: Int(cmark_gfm_extensions_get_table_columns(pointer))
    ).map { code in
      switch code {
      case UInt8(ascii: "r"): .right
      case UInt8(ascii: "c"): .center
      default: .left
      }
    }
  }

  var children: [MarkdownNode] {
    guard let first = cmark_node_first_child(pointer) else { return [] }
    return sequence(first: first) { cmark_node_next($0) }.map { MarkdownNode(pointer: $0) }
  }

  /// The text of all descendants, however deep they are.
  var plainText: String {
    var text: String = ""
    var pending: [MarkdownNode] = [self]
    while let node = pending.popLast() {
      text += node.kind == .softbreak || node.kind == .paragraph ? " " : node.literal
      pending += node.children.reversed()
    }
    return text
  }

  private static func string(_ text: UnsafePointer<CChar>?) -> String {
    text.map { String(cString: $0) } ?? ""
  }
}
