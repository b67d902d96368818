/** Records the result of each file of a long run with its commit, so that an interrupted run can resume. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { FileVerdict } from './run-verdict.js';
import type { CaseResult } from './test-result.js';

/** Relative to the project. A JSON object with the latest result of each file, keyed by the file's path. */
export const HISTORY_FILE = 'artefacts/test-results.json';

export interface RecordedResult {
  /** The commit's hash, followed by `+` and a hash of any uncommitted changes. Absent outside a git checkout. */
  readonly commit?: string | undefined;
  readonly result: CaseResult['status'];
  readonly finishedAt: string;
  readonly durationMs: number;
  readonly cases: readonly CaseResult[];
}

function findCommit(root: string): string | undefined {
  const git = (...args: string[]): string | undefined => {
    const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
    return status === 0 ? stdout : undefined;
  };
  const head = git('rev-parse', 'HEAD')?.trim();
  const status = git('--no-optional-locks', 'status', '--porcelain', '-z', '--no-renames', '-uall');
  if (head === undefined || status === undefined) return undefined;
  if (status === '') return head;
  const changes = createHash('sha256');
  for (const entry of status.split('\0').slice(0, -1)) {
    // An entry is a two-letter status, a space and the path.
    const name = entry.slice(3);
    const path = join(root, name);
    changes.update(`${name}\0`);
    if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) changes.update(readFileSync(path));
  }
  return `${head}+${changes.digest('hex').slice(0, 12)}`;
}

export class RunHistory {
  readonly #path: string;
  /** Read once, because the run tests what was built at its start. */
  readonly #commit: string | undefined;

  constructor(root: string) {
    this.#path = join(root, HISTORY_FILE);
    this.#commit = findCommit(root);
  }

  /** Returns the file's earlier verdict if all its cases passed on exactly this code. */
  findPassed(name: string): FileVerdict | undefined {
    const earlier = this.#read()[name];
    if (this.#commit === undefined || earlier?.commit !== this.#commit || earlier.result !== 'passed')
      return undefined;
    return { name, durationMs: earlier.durationMs, cases: earlier.cases, output: '' };
  }

  record({ name, durationMs, cases }: FileVerdict): void {
    const worst = (['failed', 'skipped'] as const).find((status) =>
      cases.some((one) => one.status === status),
    );
    const latest: RecordedResult = {
      commit: this.#commit,
      result: worst ?? 'passed',
      finishedAt: new Date().toISOString(),
      durationMs: Math.round(durationMs),
      cases,
    };
    mkdirSync(dirname(this.#path), { recursive: true });
    // The run may be killed at any moment, and must not leave half a file.
    writeFileSync(`${this.#path}.new`, JSON.stringify({ ...this.#read(), [name]: latest }, null, 2));
    renameSync(`${this.#path}.new`, this.#path);
  }

  #read(): Record<string, RecordedResult> {
    if (!existsSync(this.#path)) return {};
    return JSON.parse(readFileSync(this.#path, 'utf8')) as Record<string, RecordedResult>;
  }
}
