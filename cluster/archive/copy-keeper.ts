/** The job, on every full node, that brings its copies in line with the register. */
import type { Clock } from '../base/clock.js';
import { DAY_MS, HOUR_MS } from '../base/durations.js';
import { isOperatingError } from '../base/errors.js';
import { AGAIN, IDLE, type Job } from '../jobs/job.js';
import { SERIES } from '../store/archive/series.js';
import { findTimeBeforeJump } from '../store/clock-guard.js';
import type { Store } from '../store/store.js';
import { isIndexOutdated } from './archive-folder.js';
import type { ArchiveTier } from './copies-port.js';
import type { LocalCopies } from './local-copies.js';
import { planRegister, type ArchiveFile, type Listing, type Register } from './register.js';

export interface KeeperOptions {
  readonly store: Store;
  readonly register: Register;
  readonly copies: LocalCopies;
  readonly tier: ArchiveTier;
  readonly clock: Clock;
}

/** Searches that are under way may still use a replaced file, and the backup target may still lack its successor. */
const REPLACED_KEPT_MS = DAY_MS;
const SCRUB_INTERVAL_MS = 30 * DAY_MS;
/** Thirty years of files are about 700 GB, which the DR node reads over the WAN. */
const S3_SCRUB_INTERVAL_MS = 180 * DAY_MS;
const SCRUBS_PER_PASS = 100;
/** Each may wait for the timeouts of all other nodes. */
const FAILURES_MAX = 50;
/** A search may cover a year, and must not have to fetch it. */
const LOCAL_DAYS_MIN = 400;

export class CopyKeeper implements Job {
  readonly name = 'archive-copies';
  readonly topics = ['archive_files'];
  readonly #options: KeeperOptions;
  #done: { readonly listing: Listing; readonly wallMs: number } | undefined;

  constructor(options: KeeperOptions) {
    this.#options = options;
  }

  /** @throws The first failure, once everything else has been done. */
  readonly run = async (): Promise<number> => {
    const { register, clock } = this.#options;
    const listing = await register.read();
    if (this.#done?.listing === listing && Math.abs(clock.wallMs() - this.#done.wallMs) < HOUR_MS)
      return IDLE;
    const errors: unknown[] = [];
    const attempt = (work: Promise<unknown>): Promise<unknown> =>
      work.catch((error: unknown) => errors.push(error));
    await attempt(this.#registerForgotten(listing));
    await attempt(this.#removeReplaced(listing));
    const awaitsDraft = await attempt(this.#fetchMissing(listing));
    await attempt(this.#scrub(listing));
    await attempt(this.#moveToS3(listing));
    if (errors.length > 0) throw errors[0];
    if (awaitsDraft === true) return AGAIN;
    this.#done = { listing, wallMs: clock.wallMs() };
    return IDLE;
  };

  /** A store that was restored from a backup, or promoted while it lagged, does not know the latest files. */
  async #registerForgotten({ forgotten }: Listing): Promise<void> {
    const { store } = this.#options;
    for (const note of forgotten)
      await store.write([planRegister(note, note.storedWallMs)]).catch((error: unknown) => {
        if (!isOperatingError(error, 'STORE_CLOSED')) throw error;
      });
  }

  /** Any writer of the store can change the register, so the successor's own note must name the file. */
  async #removeReplaced({ successors }: Listing): Promise<void> {
    const { store, copies, clock } = this.#options;
    const notes = await copies.readNotes();
    const obsolete = [...notes].flatMap(([sha256, { manifest }]) => {
      const successor = successors.get(sha256);
      const isDue = clock.wallMs() - (successor?.storedWallMs ?? Infinity) >= REPLACED_KEPT_MS;
      return isDue && notes.get(successor?.sha256 ?? '')?.manifest.replaces.includes(sha256) === true
        ? manifest
        : [];
    });
    if (obsolete.length > 0 && (await findTimeBeforeJump(store, clock)) === undefined)
      for (const file of obsolete) await copies.remove(file);
  }

  /** @returns Whether a new draft could not be fetched yet. An old one may be on a node that is gone, and is not needed. */
  async #fetchMissing({ current, drafts }: Listing): Promise<boolean> {
    const { copies, clock } = this.#options;
    const notes = await copies.readNotes();
    const errors: unknown[] = [];
    let awaitsDraft = false;
    for (const file of [...drafts, ...current]) {
      const { sha256, storedWallMs, writtenWallMs } = file;
      try {
        if (notes.get(sha256)?.isInS3 !== true) await copies.open(file);
        if (storedWallMs !== null && notes.get(sha256)?.storedWallMs === null)
          await copies.update(sha256, { storedWallMs });
      } catch (error) {
        if (storedWallMs !== null || !isOperatingError(error, 'ARCHIVE_UNAVAILABLE')) errors.push(error);
        else awaitsDraft ||= clock.wallMs() - writtenWallMs < HOUR_MS;
        if (errors.length >= FAILURES_MAX) break;
      }
    }
    if (errors.length > 0) throw errors[0];
    return awaitsDraft;
  }

  async #scrub({ current, drafts }: Listing): Promise<void> {
    const { copies, clock } = this.#options;
    const notes = await copies.readNotes();
    const due = [...drafts, ...current]
      .flatMap(({ sha256 }) => notes.get(sha256) ?? [])
      .filter(
        (note) =>
          Math.abs(clock.wallMs() - note.checkedWallMs) >=
            (note.isInS3 ? S3_SCRUB_INTERVAL_MS : SCRUB_INTERVAL_MS) ||
          (!note.isInS3 && isIndexOutdated(note)),
      )
      // The files on the disk come first, because an S3 server that is down fails every attempt.
      .toSorted((a, b) => Number(a.isInS3) - Number(b.isInS3));
    const errors: unknown[] = [];
    for (const note of due.slice(0, SCRUBS_PER_PASS)) {
      await copies.scrub(note).catch((error: unknown) => errors.push(error));
      if (note.isInS3 && errors.length > 0) break;
    }
    if (errors.length > 0) throw errors[0];
  }

  async #moveToS3({ current }: Listing): Promise<void> {
    const { store, copies, tier, clock } = this.#options;
    const ageDaysOf = ({ day, toWallMs }: ArchiveFile): number =>
      clock.wallMs() / DAY_MS - Math.max(day, toWallMs / DAY_MS);
    const old = current.filter(
      (file) => SERIES[file.series].staysLocal !== true && ageDaysOf(file) > LOCAL_DAYS_MIN,
    );
    const ageDays = old.length === 0 ? undefined : await tier.findAgeDays();
    if (ageDays === undefined || (await findTimeBeforeJump(store, clock)) !== undefined) return;
    for (const file of old)
      if (ageDaysOf(file) > ageDays && (await copies.isOnDisk(file))) await copies.moveToS3(file);
  }
}
