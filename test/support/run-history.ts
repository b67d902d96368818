/** Records each try of each file of a long run with its commit, so that an interrupted run can resume. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from './run-options.js';
import type { FileVerdict } from './run-verdict.js';
import type { CaseResult } from './test-result.js';

/** Both are relative to the project, and hold a `RunRecord` as JSON. */
export const HISTORY_FILE = 'artefacts/test-history.json';
export const RELEASE_RECORD_FILE = 'artefacts/release-record.json';

export interface RecordedTry {
  /** See `RunHistory.commit`. */
  readonly commit?: string | undefined;
  readonly result: CaseResult['status'];
  readonly finishedAt: string;
  readonly seconds: number;
  readonly slowness: number;
  readonly passedCases: number;
  /** Only a try that did not pass has the other fields. It has names and no output, which may contain local paths. */
  readonly otherCases?: readonly string[];
  readonly seed?: string | undefined;
  /** Empty until a developer writes it into the file. */
  readonly cause?: string;
}

export interface RunRecord {
  /** The commit of a release check, and then each late fix with the files that must pass again. */
  readonly commits: readonly { readonly commit: string; readonly rerun: readonly string[] }[];
  /** Keyed by the file's path. The latest try comes last. */
  readonly files: Readonly<Record<string, readonly RecordedTry[]>>;
}

const HASH_LENGTH = 12;

function findCommit(root: string): string | undefined {
  const git = (...args: string[]): string | undefined => {
    const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
    return status === 0 ? stdout : undefined;
  };
  const head = git('rev-list', '-1', 'HEAD')?.slice(0, HASH_LENGTH);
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
  return `${head}+${changes.digest('hex').slice(0, HASH_LENGTH)}`;
}

export class RunHistory {
  /**
   * The commit, followed by `+` and a hash of any uncommitted changes.
   * Undefined outside a git checkout. It is read once, because the run tests what was built at its start.
   */
  readonly commit: string | undefined;
  readonly #path: string;

  constructor(root: string, file = HISTORY_FILE) {
    this.#path = join(root, file);
    this.commit = findCommit(root);
  }

  /** Returns the file's earlier verdict if all its cases passed on exactly this code. */
  findPassed(name: string): FileVerdict | undefined {
    const earlier = this.read().files[name]?.at(-1);
    if (this.commit === undefined || earlier?.commit !== this.commit || earlier.result !== 'passed')
      return undefined;
    const one: CaseResult = {
      suite: name,
      name: 'passed earlier',
      status: 'passed',
      durationMs: 0,
      text: '',
    };
    const cases = Array.from({ length: earlier.passedCases }, () => one);
    return { name, durationMs: earlier.seconds * 1000, cases, output: '' };
  }

  record({ name, durationMs, cases, seed }: FileVerdict, slowness: number): void {
    const others = cases.filter(({ status }) => status !== 'passed');
    const worst = (['failed', 'skipped'] as const).find((status) =>
      others.some((one) => one.status === status),
    );
    const latest: RecordedTry = {
      commit: this.commit,
      result: worst ?? 'passed',
      finishedAt: new Date().toISOString(),
      seconds: Math.round(durationMs / 1000),
      slowness,
      passedCases: cases.length - others.length,
      ...(worst !== undefined && { otherCases: others.map((one) => one.name), seed, cause: '' }),
    };
    // The file is read again, because a developer may have written a cause during the run.
    const { commits, files } = this.read();
    this.write({ commits, files: { ...files, [name]: [...(files[name] ?? []), latest] } });
  }

  /** @throws UsageError if an edit has damaged the file. */
  read(): RunRecord {
    if (!existsSync(this.#path)) return { commits: [], files: {} };
    try {
      return JSON.parse(readFileSync(this.#path, 'utf8')) as RunRecord;
    } catch (error) {
      throw new UsageError(`Correct ${this.#path}: ${String(error)}`);
    }
  }

  write(record: RunRecord): void {
    mkdirSync(dirname(this.#path), { recursive: true });
    // The run may be killed at any moment, and must not leave half a file.
    writeFileSync(`${this.#path}.new`, `${JSON.stringify(record, null, 2)}\n`);
    renameSync(`${this.#path}.new`, this.#path);
  }
}
