// LiveView serves the picture of a running session to a web page.
//
// After each input line, `ViewFeed` adds a frame, which is a cheap copy of the session, to a
// `FrameHistory`. Frames are rendered only on request and on another thread, so input never waits
// for a picture. For a terminal session, `LiveView` runs a server with `ViewRoutes`. The browser
// tutor has its own server, and renders the same paths with `ViewWorker`.
