/**
 * The vault's journal: a file of JSON lines, each of which contains the hash of the line before it.
 *
 * Writes are synchronous. A check, its journal entry and the use of the token therefore happen in one turn of the event
 * loop, and two requests cannot both spend the last use of a grant.
 */
import {
  closeSync,
  constants,
  createReadStream,
  fdatasyncSync,
  fstatSync,
  ftruncateSync,
  openSync,
  writeFileSync,
} from 'node:fs';
import { open, truncate } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { JournalHead, JournalReport } from '#cluster/contracts/vault-console.js';
import { vaultErrors } from '../errors.js';
import type { VaultEvent } from './events.js';

export interface DatedEvent {
  readonly wallMs: number;
  readonly event: VaultEvent;
}

interface Entry extends JournalHead, DatedEvent {
  readonly previous: string;
}

type Listener = (event: VaultEvent, wallMs: number) => void;

const EMPTY: JournalHead = { seq: 0, hash: '0'.repeat(64) };

function entryAfter(head: JournalHead, wallMs: number, event: VaultEvent): Entry {
  const content = { seq: head.seq + 1, wallMs, previous: head.hash, event };
  return { ...content, hash: sha256Of(JSON.stringify(content)) };
}

/** Returns the content of a new journal that has these events. */
export function formatJournal(events: readonly DatedEvent[]): string {
  let head = EMPTY;
  let text = '';
  for (const { wallMs, event } of events) {
    head = entryAfter(head, wallMs, event);
    text += `${JSON.stringify(head)}\n`;
  }
  return text;
}

function findEntryAfter(head: JournalHead, line: string): Entry | undefined {
  try {
    const { wallMs, event } = JSON.parse(line) as Entry;
    const entry = entryAfter(head, wallMs, event);
    return JSON.stringify(entry) === line ? entry : undefined;
  } catch {
    return undefined;
  }
}

interface Scan {
  readonly head: JournalHead;
  /** The length of the intact lines. */
  readonly bytes: number;
  readonly problem: string | null;
}

/** Reads up to the first damaged line. A last line without a newline is a write that a crash interrupted. */
async function scan(path: string, onEntry: (entry: Entry) => void): Promise<Scan> {
  let head = EMPTY;
  let bytes = 0;
  let rest = '';
  for await (const chunk of createReadStream(path, 'utf8') as AsyncIterable<string>) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) {
      const entry = findEntryAfter(head, line);
      if (entry === undefined)
        return { head, bytes, problem: `the hash chain of ${path} breaks at line ${String(head.seq + 1)}` };
      onEntry(entry);
      head = { seq: entry.seq, hash: entry.hash };
      bytes += Buffer.byteLength(line) + 1;
    }
  }
  return { head, bytes, problem: null };
}

export class Journal {
  readonly #path: string;
  readonly #clock: Clock;
  readonly #log: Log;
  readonly #listeners: Listener[] = [];
  #head = EMPTY;
  #bytes = 0;
  /** Permanent, because the state that was rebuilt from the journal is incomplete. */
  #damage: string | null = 'the journal is still being read';
  #writeProblem: string | null = null;
  #isLastWritePartial = false;

  constructor(path: string, clock: Clock, log: Log) {
    this.#path = path;
    this.#clock = clock;
    this.#log = log;
  }

  get head(): JournalHead {
    return this.#head;
  }

  /** Why the journal cannot be written, or null. */
  get problem(): string | null {
    return this.#damage ?? this.#writeProblem;
  }

  /** The listener receives each stored event during `load`, and each new one once it is durable. */
  subscribe(listener: Listener): void {
    this.#listeners.push(listener);
  }

  /** Replays the journal, and creates it if there is none. Never rejects; see `problem`. */
  async load(): Promise<void> {
    try {
      await (await open(this.#path, 'a', 0o600)).close();
      const folder = await open(dirname(this.#path));
      await folder.sync().finally(() => folder.close());
      const { head, bytes, problem } = await scan(this.#path, (entry) => {
        this.#publish(entry);
      });
      if (problem === null) await truncate(this.#path, bytes);
      this.#head = head;
      this.#bytes = bytes;
      this.#damage = problem;
    } catch (error) {
      this.#damage = describeErrorChain(error);
    }
  }

  /**
   * Returns once the event is on the disk.
   * @throws VAULT_JOURNAL_FAILED
   */
  append(event: VaultEvent): void {
    if (this.#damage !== null) throw vaultErrors.VAULT_JOURNAL_FAILED({ problem: this.#damage });
    const entry = entryAfter(this.#head, this.#clock.wallMs(), event);
    try {
      this.#write(Buffer.from(`${JSON.stringify(entry)}\n`));
    } catch (error) {
      this.#writeProblem = describeErrorChain(error);
      throw vaultErrors.VAULT_JOURNAL_FAILED({ problem: this.#writeProblem }, error);
    }
    this.#writeProblem = null;
    this.#head = { seq: entry.seq, hash: entry.hash };
    // The system log is a second record of the chain, against which a shortened journal can be detected.
    this.#log.info({ ...this.#head, type: event.type }, 'journal entry written');
    this.#publish(entry);
  }

  /**
   * Tests the journal again after a failed write.
   * @throws VAULT_JOURNAL_FAILED
   */
  ensureWritable(): void {
    if (this.problem !== null) this.append({ type: 'journalRecovered' });
  }

  /** Verifies the file, and checks that it still contains everything that this process has written. */
  async verify(last: number): Promise<JournalReport> {
    const expected = this.#head;
    const entries: Entry[] = [];
    let foundHash = EMPTY.hash;
    const { head, problem } = await scan(this.#path, (entry) => {
      if (entry.seq === expected.seq) foundHash = entry.hash;
      if (entries.push(entry) > last) entries.shift();
    });
    const mismatch = `entry ${String(expected.seq)} was removed or rewritten while the vault was running`;
    return { head, problem: problem ?? (foundHash === expected.hash ? null : mismatch), entries };
  }

  #publish({ event, wallMs }: Entry): void {
    for (const listener of this.#listeners) listener(event, wallMs);
  }

  /** Opens the file each time, so that a deleted or replaced journal is noticed. */
  #write(line: Buffer): void {
    const file = openSync(this.#path, constants.O_WRONLY | constants.O_APPEND);
    try {
      if (this.#isLastWritePartial && fstatSync(file).size > this.#bytes) ftruncateSync(file, this.#bytes);
      if (fstatSync(file).size !== this.#bytes) throw new Error(`another program has changed ${this.#path}`);
      this.#isLastWritePartial = true;
      writeFileSync(file, line);
      fdatasyncSync(file);
      this.#isLastWritePartial = false;
      this.#bytes += line.length;
    } finally {
      closeSync(file);
    }
  }
}
