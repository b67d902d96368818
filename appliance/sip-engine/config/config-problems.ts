/** Collects configuration problems, so that the operator can fix them in one pass. */
import type { OperatingError } from '#cluster/base/errors.js';
import { sipErrors } from '../errors.js';

export class ConfigProblems {
  /** The option that set each field, keyed by field path. A problem in such a field is reported under the option. */
  readonly origins = new Map<string, string>();
  readonly #problems: { readonly path: string; readonly problem: string; readonly fix: string }[] = [];

  get count(): number {
    return this.#problems.length;
  }

  /**
   * Records a problem. It is printed and logged, so it must never contain a secret.
   * @param path A field path (`listen[1].port`) or an option (`--listen`).
   * @param fix A sentence that says how to fix the problem.
   */
  add(path: string, problem: string, fix: string): void {
    const option = this.origins.get(path) ?? this.origins.get(path.replace(/\.\w+$/, ''));
    this.#problems.push({ path: option ?? path, problem, fix });
  }

  toError(): OperatingError {
    const list = this.#problems.map(({ path, problem, fix }) => `  ${path}: ${problem}. ${fix}`).join('\n');
    return sipErrors.SIP_CONFIG_INVALID({ count: this.count, list, problems: [...this.#problems] });
  }
}
