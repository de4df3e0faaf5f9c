// Submissions reads the files that a teacher brings to grading. It does not parse transcripts or
// compute grades.
//
// - `SubmissionReader` walks files, folders and nested zips, and returns one `Submission` for each
//   file. This input is untrusted, so nothing is unpacked to disk, `SubmissionLimits` bounds the
//   work, and one bad file never stops the rest.
// - `Roster` reads a CSV list of students. It detects the delimiter and columns, and
//   finds students by ID or by the path of a submission.
// - `GradeSheet` fills in the gradebook export of a learning platform (Moodle or Canvas), and
//   preserves the cells that it does not change.
// - `CourseZip` reads a zipped course into memory, and `ZipWriter` writes a zip.
//
// Headers, IDs and names are compared in the normalized forms `folded` and `alphanumericKey`, which
// `String+Matching.swift` defines.
