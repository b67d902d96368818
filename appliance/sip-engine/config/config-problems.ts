/** Collects all configuration problems, so that the operator can fix them in one pass. */
import type { OperatingError } from '../../../cluster/base/errors.js';
import { sipErrors } from '../errors.js';
import { findNearestName } from './nearest-name.js';

/** One configuration problem. It is printed and logged, so it must never contain a secret. */
export interface ConfigProblem {
  /** The field path (`listen[1].port`) or the option (`--listen`). */
  readonly path: string;
  readonly problem: string;
  /** A sentence that says how to fix the problem. */
  readonly fix: string;
}

/** Maps a field path to the option that set it. */
export type FieldOrigins = ReadonlyMap<string, string>;

function describe({ path, problem, fix }: ConfigProblem): string {
  return `  ${path === '' ? '(the file)' : path}: ${problem}. ${fix}`;
}

export class ConfigProblems {
  readonly #problems: ConfigProblem[] = [];
  #origins: FieldOrigins = new Map();

  get count(): number {
    return this.#problems.length;
  }

  /** Reports later problems under the option name if an option set the field. */
  useOrigins(origins: FieldOrigins): void {
    this.#origins = origins;
  }

  add(path: string, problem: string, fix: string): void {
    this.#problems.push({ path: this.#shownPath(path), problem, fix });
  }

  addUnknown(path: string, what: string, name: string, known: Iterable<string>): void {
    const nearest = findNearestName(name, known);
    const fix = nearest === undefined ? `Leave it out.` : `Did you mean ${nearest}?`;
    this.add(path, `there is no such ${what}`, fix);
  }

  toError(): OperatingError {
    const list = this.#problems.map(describe).join('\n');
    return sipErrors.SIP_CONFIG_INVALID({ count: this.count, list, problems: [...this.#problems] });
  }

  /** Replaces the field path, or its longest matching prefix, with the option that set it. */
  #shownPath(path: string): string {
    for (
      let end = path.length;
      end > 0;
      end = Math.max(path.lastIndexOf('.', end - 1), path.lastIndexOf('[', end - 1))
    ) {
      const option = this.#origins.get(path.slice(0, end));
      if (option !== undefined) return option + path.slice(end);
    }
    return path;
  }
}
