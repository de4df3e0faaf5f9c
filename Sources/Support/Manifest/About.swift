// Manifest parses YAML with libyaml, and reproduces the results and errors of the Go libraries that
// the real tools use. `YAMLComposer` builds a `YAMLTree` with source positions, and `YAMLResolver`
// converts that tree to a `Value`.
//
// There is one entry point for each dialect: `Manifest` for kubectl (YAML 1.1, or JSON),
// `ComposeYAML` for Docker Compose, `OrderedYAML` to keep the order of keys, and `StrictYAML` for
// kubestep's own files. Start with Manifest.swift.
