type TeacherTime = "opens" | "due" | "closes" | "solutions";
type TeacherChoice = TeacherClass["choices"]["lesson"][number];
type TeacherPerson = { id: string; name: string };
type TeacherGraded = TeacherPerson & { grade: TeacherGrade };
type TeacherValues = Record<string, string>;

/** The actions that store something. */
type TeacherChangeAction = { [A in keyof TeacherActions]: TeacherSaved extends TeacherActions[A][1] ? A : never }[keyof TeacherActions];

/** A field of a dialog. Its attributes include its `name`. */
type TeacherInput = [label: string, attributes: Attributes, help?: string];

interface TeacherDialog<A extends TeacherChangeAction> {
  title: string;
  text?: string;
  fields?: TeacherInput[];
  /** Content that depends on what has been entered. */
  body?(values: TeacherValues, problem: TeacherSaved["problem"]): Child;
  /** What `body` starts with. */
  values?: TeacherValues;
  /** The label of the button that submits. */
  verb: string;
  action: A;
  /** Null while there is nothing to send. */
  request(values: TeacherValues): TeacherActions[A][0] | null;
  /** A preview that is already known, or false if the dialog itself shows the result. */
  preview?: TeacherSaved | false;
  /** Runs after a refusal, once the view has current data. */
  refused?(): void;
  /** What the page says or does once the change is stored. */
  done: string | (() => void);
}
