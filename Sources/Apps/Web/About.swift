// Web builds kubestep's web pages and converts session state to the JSON that they show. It does no
// I/O. `Data` holds all JavaScript and CSS. A property named `tree` is a value's JSON form, whose
// type is declared in `Data/js/types`.
//
// The pages contain no lesson logic. A session's output carries `Passage` values, which are blocks
// of text for the page to typeset, and its `Controls` give the line that each button types.
//
// A frame (`ViewFrame`) is the state of a session after one input line, and a scene is one way to
// draw a frame, such as the cluster or a packet's path. A walk is a lesson step in which the tutor
// runs commands and pauses at chosen changes. Start with `ViewFrame`. `SessionLog` holds the tutor
// page's text, `TranscriptPage` builds a replay page, and `WebPage` wraps every page. `ReaderScript`
// is the data of a lesson on the static site.
//
// In `Data/js/graph`, the browser lays out the cards. `Bands` sorts them into rows, `CardLayer` nests
// their elements, and `Fitter` chooses how many fit the pane. The lines are then drawn between the
// measured boxes.
//
// These rules apply to the front-end code:
//
// - `scripts/bundle` builds the ES modules with esbuild. The build fails if the installed version
//   of CodeMirror 5 has code that the page's content security policy would block.
// - Modules must not use `innerHTML` or `style` attributes. They are linted as ES2020, which has no
//   class fields.
// - The browser tests record the server's responses, and `tsc` checks those responses against the
//   types in `Data/js/types`.
// - While the `main` element has `data-unread="true"`, submitting an empty line only scrolls the
//   page. A script that drives the page must scroll through the unread text first.
