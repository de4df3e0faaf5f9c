import CourseFormat

extension Course {
  /// The files and folders that can hold the course's answers. Some may not exist.
  package var definitionPaths: [String] {
    let index: Entry? = try? Practice.index(of: files)
    let practice: [String] = ["questions", "tasks", "interview"].flatMap {
      (try? index?[$0]?.lines()) ?? []
    }
    let lessons: [String] = items.flatMap { item -> [String] in
      let pages: [ScenarioIndex.Page] =
        (try? ScenarioIndex(in: files.subfolder(item.folder)))?.pages ?? []
      let names: [String] =
        ["lesson.yaml", "questions.yaml", PhraseFile.name, "revisions", ScenarioIndex.name]
        + (["en", "zh-Hans"] + files.otherLanguages(in: item.folder)).map { $0 + ".md" }
      return (names + pages.flatMap(\.files.values)).map { item.folder + "/" + $0 }
    }
    return ["course.yaml", "practice.yaml", "revisions"] + practice + lessons
  }
}
