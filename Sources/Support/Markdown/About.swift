// Markdown parses the text of lessons and of Killercoda or Katacoda *scenarios* into a flat list of
// `Block` values. Start with MarkdownDocument.swift, whose initializer runs three stages:
// 1. `MarkdownSource` turns the extensions to Markdown into annotations on lines. It also *masks*
//    characters that must stay literal, by replacing them with private-use scalars (`Masking`).
// 2. cmark-gfm parses the result (`MarkdownNode`).
// 3. `BlockBuilder` and `InlineBuilder` flatten the tree and restore the masked characters.
//
// A *live value* is a `{{…}}` expression that the tutor evaluates. A *fold* is the content of a
// `<details>` element.
