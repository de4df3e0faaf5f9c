/** A table in a program's output. Positions and widths are in characters. */
interface TextTable {
  starts: number[];
  /** The number of lines, with the header. */
  rows: number;
  width: number;
  indent: number;
  /** What each cell needs beyond its characters, which is room for a tab. */
  padding: number;
}
