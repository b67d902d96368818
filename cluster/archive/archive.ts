/** The archive of closed records as one panel runs it (docs/developer/archive.md). */
import { HOUR_MS } from '../base/durations.js';
import { describeErrorChain, isOperatingError } from '../base/errors.js';
import type { Log } from '../base/log.js';
import type { Job } from '../jobs/job.js';
import type { StorePort } from '../store/store-port.js';
import { Store } from '../store/store.js';
import { ArchiveReader, withArchive } from './archive-reader.js';
import { Archiver, type ArchiverOptions } from './archiver.js';
import type { ArchiveTier } from './copies-port.js';
import { CopyKeeper } from './copy-keeper.js';
import type { FileWorker } from './file-worker.js';
import { LocalCopies } from './local-copies.js';
import { Register } from './register.js';

export interface ArchiveOptions extends Omit<ArchiverOptions, 'store' | 'register' | 'copies' | 'worker'> {
  readonly nodeId: string;
  readonly store: StorePort;
  readonly folder: string;
  readonly tier: ArchiveTier;
  /** Whether this node runs the site's jobs. */
  readonly isResponsible: () => boolean;
  /** Two threads, so that no search waits for the archiver. */
  readonly workers: Readonly<Record<'reader' | 'writer', FileWorker>>;
  readonly log: Log;
}

export interface ArchiveAlarm {
  readonly code: 'archiveDiskFull' | 'archiveFileMissing' | 'archiveFailing' | 'archiveWaiting';
  readonly severity: 'warning';
  readonly params: Readonly<Record<string, string>>;
}

const DEADLINE_MS = 30_000;
/** A node that has just started, or has just been added, needs a moment to reach the others. */
const FAILURE_GRACE_MS = 15 * 60_000;
const RETRY_MS = 60_000;

export class Archive {
  /** The store, whose history queries also read the archive. */
  readonly store: StorePort;
  readonly register: Register;
  readonly copies: LocalCopies;
  /** The archiver, and the keeper of this node's copies. */
  readonly jobs: readonly [Job, Job];
  readonly #options: ArchiveOptions;
  readonly #archiver: Archiver;
  readonly #failures = new Map<Job, { readonly error: unknown; readonly sinceMs: number }>();

  constructor(options: ArchiveOptions) {
    const { workers, clock } = options;
    const store = new Store(options.store, clock, DEADLINE_MS);
    const register = new Register(new Store(options.store, clock), {
      readNotes: () => this.copies.readNotes(),
      findVerified: (sha256) => this.copies.findVerified(sha256),
    });
    const worker = workers.writer;
    const copies = new LocalCopies({ ...options, register, worker });
    this.#options = options;
    const reader = new ArchiveReader({ store, register, folder: copies, worker: workers.reader, clock });
    this.#archiver = new Archiver({ ...options, store, register, copies, worker });
    this.store = withArchive(options.store, reader);
    this.register = register;
    this.copies = copies;
    this.jobs = [
      this.#watch(this.#archiver),
      this.#watch(new CopyKeeper({ ...options, store, register, copies })),
    ];
  }

  alarms(): readonly ArchiveAlarm[] {
    const { nodeId: node, isResponsible, clock } = this.#options;
    const alarms = new Map<ArchiveAlarm['code'], ArchiveAlarm['params']>();
    for (const [job, { error, sinceMs }] of this.#failures) {
      const detail = describeErrorChain(error);
      if (job.scope === 'site' && !isResponsible()) continue;
      if (isOperatingError(error, 'ARCHIVE_DISK_FULL')) alarms.set('archiveDiskFull', { node });
      else if (clock.monotonicMs() - sinceMs >= FAILURE_GRACE_MS)
        alarms.set(isOperatingError(error, 'ARCHIVE_UNAVAILABLE') ? 'archiveFileMissing' : 'archiveFailing', {
          node,
          detail,
        });
    }
    const { lacking } = this.#archiver;
    if (lacking !== undefined && isResponsible() && clock.wallMs() - lacking.sinceWallMs >= 6 * HOUR_MS)
      alarms.set('archiveWaiting', { node: lacking.nodeIds.join(', ') });
    return [...alarms].map(([code, params]) => ({ code, severity: 'warning', params }));
  }

  stop(): void {
    this.#archiver.stop();
  }

  /** Keeps a job's failure for the alarms. An outage of the store has its own. */
  #watch(job: Job): Job {
    const { clock } = this.#options;
    return {
      ...job,
      run: async () => {
        try {
          const dueWallMs = await job.run();
          this.#failures.delete(job);
          return dueWallMs;
        } catch (error) {
          const isOutage =
            isOperatingError(error) && error.code.startsWith('STORE_') && error.code !== 'STORE_REFUSED';
          const known = this.#failures.get(job);
          if (isOutage) throw error;
          this.#failures.set(job, { error, sinceMs: known?.sinceMs ?? clock.monotonicMs() });
          if (known === undefined) throw error;
          // Only the first failure is logged and retried at once, because a run may read many files.
          return clock.wallMs() + RETRY_MS;
        }
      },
    };
  }
}
