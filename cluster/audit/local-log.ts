/** Appends to this node's audit log. It needs only the disk, and keeps entries in memory while the disk fails. */
import { canonicalize } from 'json-canonicalize';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { Rng } from '../base/rng.js';
import type { AuditEntry } from '../contracts/audit.js';
import { JobRunner } from '../jobs/job.js';
import { auditErrors } from './errors.js';
import { BATCH_MAX, LogFile } from './log-file.js';

export interface LocalLogOptions {
  readonly folder: string;
  readonly node: string;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

const WAITING_MAX = 50_000;
const LOG_ID_BYTES = 6;

/** RFC 8785 does not allow lone surrogates, so they are replaced, as UTF-8 encoding does. */
export function toLeafText(entry: AuditEntry): string {
  const wellFormed = JSON.stringify(entry, (_, value: unknown) =>
    typeof value === 'string' ? Buffer.from(value).toString() : value,
  );
  return canonicalize(JSON.parse(wellFormed));
}

export class LocalLog {
  /** Called after entries have become durable, and when the log has been opened. */
  onAppended: () => void = () => undefined;
  readonly #options: LocalLogOptions;
  readonly #loop: JobRunner;
  readonly #waiting: { readonly text: string; index?: number }[] = [];
  #file: LogFile | undefined;
  #lostCount = 0;

  private constructor(options: LocalLogOptions) {
    this.#options = options;
    const { clock, log } = options;
    this.#loop = new JobRunner(
      { clock, log },
      { name: 'write-audit-log', pauseMs: 2000, run: () => this.#write() },
    );
  }

  /** Never rejects. A log that cannot be opened has a `failure`, and is retried. */
  static async open(options: LocalLogOptions): Promise<LocalLog> {
    const local = new LocalLog(options);
    await local.flush();
    return local;
  }

  get failure(): string | undefined {
    return this.#loop.findFailure();
  }

  /** @throws AUDIT_UNWRITABLE */
  getFile(): LogFile {
    if (this.#file === undefined) throw this.#unwritable();
    return this.#file;
  }

  append(entry: AuditEntry): void {
    if (this.#waiting.length < WAITING_MAX) this.#waiting.push({ text: toLeafText(entry) });
    else this.#lostCount += 1;
    void this.#loop.run();
  }

  /**
   * @returns The index of the entry, which is on the disk.
   * @throws AUDIT_UNWRITABLE. The entry may still be written later.
   */
  async appendDurably(entry: AuditEntry): Promise<number> {
    if (this.failure !== undefined) await this.flush();
    if (this.failure !== undefined) throw this.#unwritable();
    const waiting: { readonly text: string; index?: number } = { text: toLeafText(entry) };
    this.#waiting.push(waiting);
    await this.flush();
    if (waiting.index === undefined) throw this.#unwritable();
    return waiting.index;
  }

  /** Tries to write all waiting entries. Never rejects. */
  flush(): Promise<void> {
    return this.#loop.run();
  }

  async close(): Promise<void> {
    await this.flush();
    await this.#loop.stop();
    const count = this.#waiting.length + this.#lostCount;
    if (count > 0) this.#options.log.error({ count }, 'audit entries are lost: the disk cannot be written');
    await this.#file?.close();
  }

  #unwritable(): Error {
    return auditErrors.AUDIT_UNWRITABLE({ problem: this.failure ?? 'it is closed' });
  }

  async #write(): Promise<void> {
    const { folder, node, rng } = this.#options;
    if (this.#file === undefined) {
      const suffix = Buffer.from(rng.bytes(LOG_ID_BYTES)).toString('hex');
      this.#file = await LogFile.open(folder, `${node}-${suffix}`);
      this.onAppended();
    }
    while (this.#waiting.length > 0) {
      const [batch, start] = [this.#waiting.slice(0, BATCH_MAX), this.#file.size];
      await this.#file.append(batch.map(({ text }) => text));
      for (const [offset, one] of this.#waiting.splice(0, batch.length).entries()) one.index = start + offset;
      if (this.#lostCount > 0) this.#recordLoss(this.#file);
      this.onAppended();
    }
  }

  #recordLoss({ logId, size }: LogFile): void {
    const { node, clock } = this.#options;
    const count = String(this.#lostCount);
    this.#lostCount = 0;
    this.append({
      entryId: `lost-${logId}-${String(size)}`,
      node,
      wallMs: Math.floor(clock.wallMs()),
      actor: '',
      action: 'auditEntriesLost',
      subject: count,
      outcome: 'failed',
      detail: {},
    });
  }
}
