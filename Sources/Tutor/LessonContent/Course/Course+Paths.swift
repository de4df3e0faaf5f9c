import CourseFormat

extension Course {
  /// The files and folders that define the course, and so can reveal its answers. `CourseGuard`
  /// protects these from a student who works inside the course's folder. Some may not exist.
  package var definitionPaths: [String] {
    // The files of quiz questions, exam tasks and interview questions that `practice.yaml` lists.
    let index: Entry? = try? Practice.index(of: files)
    let practice: [String] = ["questions", "tasks", "interview"].flatMap {
      (try? index?[$0]?.lines()) ?? []
    }
    let lessons: [String] = items.flatMap { item -> [String] in
      // An imported Killercoda scenario names its texts and scripts in `index.json`.
      let pages: [ScenarioIndex.Page] =
        (try? ScenarioIndex(in: files.subfolder(item.folder)))?.pages ?? []
      // `PhraseFile` lists accepted wordings of answers, and `revisions` archives earlier versions.
      let names: [String] =
        ["lesson.yaml", "questions.yaml", PhraseFile.name, "revisions", ScenarioIndex.name]
        + (["en", "zh-Hans"] + files.otherLanguages(in: item.folder)).map { $0 + ".md" }
      return (names + pages.flatMap(\.files.values)).map { item.folder + "/" + $0 }
    }
    return ["course.yaml", "practice.yaml", "revisions"] + practice + lessons
  }
}
