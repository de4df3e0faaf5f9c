// Archives reads tar and zip files with libarchive, and reads and writes gzip files. Its results do
// not depend on the machine's locale. Start with `ArchiveReader`.
