// Containers holds the container state and logic that the kubelet and dockerd share. It has no
// access to `World`, and it knows a container only by its `Place`: its machine, pod UID and name.
// A container with an empty pod UID is a standalone, or Docker, container.
//
// - `ContainerRuntime` is the state of every container: its processes, servers, logs and CPU time.
//   Start there. The code that starts and stops containers is in the Node target.
// - `ProcessContext`, `ProcessSpec` and `ShellSession` describe the programs that run.
// - `ProgramLookup` decides whether a container can start a program.
// - `ContainerAccount`, in the `Account` folder, diagnoses a container for `why`.
//
// A container runs processes, servers or both. A process is a shell line that the world executes.
// A server (`RunningServer`) is a value, such as nginx, that handles requests. A container's owner
// is the kubelet or dockerd that manages it.
