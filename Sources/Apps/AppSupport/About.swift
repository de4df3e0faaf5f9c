// AppSupport holds the helpers that the command line, the web server and the classroom share:
// - `ExitError` ends a command with a message and an exit code. `WebError` refuses a web request.
// - `Disk` and `AtomicFile` read and write real files, as opposed to simulated ones.
// - `ChildProcess` runs another kubestep process as a worker.
// - `CLIMessages`, `Languages` and `localized` choose the language of the program's messages. It is
//   read directly from `--lang` or the locale, because help text needs it before parsing.
