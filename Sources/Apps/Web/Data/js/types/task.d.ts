/** The text of a task or question, and the number of the turn that printed it. */
interface TutorTask {
  turn: number;
  title: string;
  blocks: ProseBlock[];
}
