// File systems for simulated machines and containers: files, layers, mounts and permissions.
//
// Start with `FileView`, the mount table that resolves a path. Each `Mount` stacks a writable
// *disk* over read-only `FileLayer`s, as overlayfs does. `Disks` holds everything that was written,
// by disk name. A write operation changes nothing itself: it returns a `FileChange` for the caller
// to apply.
//
// When a program copies a file from the learner's real disk, the copy is a `DeferredFile`. Its
// contents enter the transcript only when `FileNode.bytes` or `System.find` reads them. Code that
// only copies, measures or compares files must therefore use `System.content`, or a `FileNode`'s
// `size`, `isFile` or `fingerprint`. A `DeferredFile` is the only mutable object that copies of a
// world share. Replay stays deterministic because every read returns the same result as the first.
