// GoTemplates implements Go's text/template, including its error messages, for Helm charts,
// `kubectl -o go-template` and `docker --format`. As in Go, the *dot* is the current value.
//
// `GoTemplateLexer` and `GoTemplateParser` produce a `TemplateFile`. A `TemplateEngine` holds the
// named templates and functions, and executes each template in a `TemplateRun`. The engine counts
// steps and bytes, so a runaway template stops at the same point on every machine. An optional
// `TemplateTrace` records where the output came from. Start with GoTemplate.swift.
