// The Docker command-line client, including Buildx, Compose and the Swarm commands. It parses
// arguments, sends each `DockerRequest` to a simulated dockerd (the `DockerEngine` target) and
// formats the responses. Builds and Compose run here in the client, as sequences of such requests.
//
// Start with `Docker.run`, which finds a `DockerVerb` in `Verbs.swift` and gives it a
// `DockerClient`. `Containers/RunVerb.swift` is a typical verb.
//
// - `Core`: the client, and the tables, filters and `inspect` output that verbs share.
// - `Containers`, `Images`, `Networks` and `Swarm`: the verbs for those objects.
// - `Build`: the Dockerfile parser, and `Builder`, which runs the instructions and uses the cache.
// - `Compose`: `ComposeLoader` reads the files into a `ComposeProject`; `ComposeRun` acts on it.
// - `Origins`: traces a container's settings to the lines that set them, for the `why` command.
//
// Invariants:
// - A command resumes by running again from its start. It gets all information through `System`,
//   and code that catches a `Halt` must let `Halt.suspended` propagate.
// - Output and errors match the real programs. A real flag or Compose key that is not simulated
//   produces a note; it is ignored silently only if it would not change the result.
// - Reading a file from the real disk records it in the transcript. Builds and `.env` lookups
//   therefore read only the contents that affect their results.
//
// Terms:
// - Engine: the dockerd that a command talks to, on the local machine or another one.
// - Verb: a subcommand, such as `run` or `network create`.
// - Note: a `Limitation`, which tells the learner that a real feature is not simulated.
// - Reason: an explanation that a command records for `why`. The command does not print it.
// - Place: the workstation, machine or container where a process runs.
// - Deferred file: a copy of a real disk file whose contents are recorded only when they are read.
// - Canonical model: a Compose project in long syntax with defaults, as `compose config` prints it.
// - One-off container: a container that `docker compose run` created.
