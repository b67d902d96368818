/** Maintains continuously redrawn lines at the bottom of a terminal, with ordinary output above them. */

export class LiveLines {
  readonly #write: (text: string) => void;
  readonly #isTerminal: boolean;
  readonly #columns: () => number;
  #shown: readonly string[] = [];

  /**
   * @param isTerminal If false, lines cannot be redrawn and `show` does nothing.
   * @param columns Returns the current terminal width, or 0 if unknown.
   */
  constructor(write: (text: string) => void, isTerminal: boolean, columns: () => number) {
    this.#write = write;
    this.#isTerminal = isTerminal;
    this.#columns = columns;
  }

  /**
   * Replaces the live lines.
   * @param lines Text without colours, in which every character is one column wide.
   */
  show(lines: readonly string[]): void {
    if (!this.#isTerminal) return;
    this.#write(`${this.#erase()}${lines.map((line) => `${line}\n`).join('')}`);
    this.#shown = lines;
  }

  /** Prints permanent output above the live lines. */
  print(text: string): void {
    const again = this.#shown.map((line) => `${line}\n`).join('');
    this.#write(`${this.#erase()}${text}\n${again}`);
  }

  /** Cursor up and clear to the end of the screen (ECMA-48 CUU, ED). */
  #erase(): string {
    const rows = this.#shown.reduce((sum, line) => sum + this.#rowsOf(line), 0);
    return rows === 0 ? '' : `\u001b[${String(rows)}A\u001b[0J`;
  }

  /** A terminal wraps long lines, and wraps them again when it is made narrower. */
  #rowsOf(line: string): number {
    const columns = this.#columns();
    return columns === 0 ? 1 : Math.max(1, Math.ceil(line.length / columns));
  }
}
