/**
 * The job that moves closed records to the archive and expires them there (docs/developer/archive.md). It keeps no state of
 * its own, so it can be killed anywhere, and two nodes may run it at once:
 *
 *     1. write     a day's current files and its closed records in the store become a signed draft
 *     2. store     once enough nodes have read the draft back, it replaces those files
 *     3. release   a record leaves the store if the day's file already has all of it
 */
import { randomUUID } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { nowOf, type Clock } from '../base/clock.js';
import { DAY_MS, HOUR_MS } from '../base/durations.js';
import { AGAIN, IDLE, type Job } from '../jobs/job.js';
import type { Credentials } from '../pki/credentials.js';
import { signValue } from '../pki/signature.js';
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { SERIES, SERIES_NAMES, WORKING_DAYS, type SeriesName } from '../store/archive/series.js';
import { findExpiryWallMs } from '../store/clock-guard.js';
import type { DataKey } from '../store/data-key.js';
import { LISTED, type Store } from '../store/store.js';
import type { TableRow } from '../store/table-rows.js';
import { RUNNING_OPERATION } from '../store/tables/operations.js';
import { findFileHash, unavailable } from './archive-folder.js';
import type { ArchivePeers } from './copies-port.js';
import type { FileWorker } from './file-worker.js';
import type { LocalCopies } from './local-copies.js';
import { hasOwnKey, readShapes, tablesOf } from './record-sql.js';
import { MANIFEST_PURPOSE, planKeepCa, planRegister, type ArchiveFile, type Register } from './register.js';
import type { Expiry } from './sqlite-files.js';
import { StoreRecords } from './store-records.js';

export interface ArchiverOptions {
  readonly store: Store;
  readonly register: Register;
  readonly copies: LocalCopies;
  readonly worker: FileWorker;
  readonly peers: ArchivePeers;
  readonly dataKey: Pick<DataKey, 'planKeepKeys' | 'encrypt' | 'decrypt'>;
  /** The site's CDR retention period. */
  readonly keepYears: number;
  /** Returns the sealed rows of `legal_holds`, which no mere writer of the store can remove. */
  readonly readHolds: () => Promise<readonly TableRow<'legal_holds'>[]>;
  /** Whether the records of a series may move now. A damaged audit log must be repaired first. */
  readonly mayMove: (series: SeriesName) => Promise<boolean>;
  readonly getCredentials: () => Promise<Credentials>;
  readonly clock: Clock;
}

/** With this node's, so a site with a DR node always has a copy in both locations. */
const OTHER_COPIES = 2;
/** Limits the disk space and the work that wait for a node that is down. */
const DRAFTS_MAX = 16;
/** Late rows trickle in for a whole day when its recordings move to S3, so a third version waits for them. */
const REWRITE_AFTER_MS = 12 * HOUR_MS;
/** Leaves the store to other writers between two batches. */
const BATCH_PAUSE_MS = 50;
const YEAR_MS = 366 * DAY_MS;
/** A file's times are those at which its calls began. */
const CALL_MS_MAX = DAY_MS;

/** The old site may have holds that a promoted one lacks, and so may the time since a backup. */
const MAY_LACK_HOLDS = `SELECT 1 FROM site_merges WHERE state = 'pending' UNION ALL
  SELECT 1 FROM backup_settings WHERE name = 'expiryPausedUntil' AND CAST(value AS INTEGER) > ?`;
const ACTIVE_HOLDS = 'SELECT * FROM legal_holds WHERE released_wall_ms IS NULL';
/** Changes when older rows arrive or are no longer held back. They then need not wait for the next hour. */
const OLDEST_KEYS = `SELECT json_array(${SERIES_NAMES.flatMap(tablesOf)
  .filter(hasOwnKey)
  .map(({ name, key }) => `(SELECT MIN(${key}) FROM ${name})`)
  .join(', ')}) AS keys, (SELECT COUNT(*) FROM archive_pauses WHERE until_wall_ms > ?1) AS pauses,
  EXISTS (SELECT 1 FROM report_periods WHERE changes > rolled_up AND start_wall_ms < ?1 - ${String(WORKING_DAYS * DAY_MS)}) AS isBehind` as const;

const isOfDay = (series: SeriesName, day: number) => (file: ArchiveManifest) =>
  file.series === series && file.day === day;

export class Archiver implements Job {
  readonly name = 'archive';
  readonly scope = 'site';
  readonly topics = ['archive_files', 'archive_pauses'];
  readonly #options: ArchiverOptions;
  #done: { readonly oldestKeys: string; readonly wallMs: number } | undefined;
  /** The days, as `<series> <day>`, that wait for copies or for a draft's turn. */
  #waiting = new Set<string>();
  /** The nodes that lacked a file in the last pass, and since when some node has. */
  lacking: { readonly nodeIds: readonly string[]; readonly sinceWallMs: number } | undefined;
  #lackingNow = new Set<string>();
  #isStopped = false;

  constructor(options: ArchiverOptions) {
    this.#options = options;
  }

  readonly run = async (): Promise<number> => {
    const { store, clock } = this.#options;
    const oldestKeys = JSON.stringify(await store.readReplica([OLDEST_KEYS, nowOf(clock)]));
    if (this.#done?.oldestKeys === oldestKeys && Math.abs(clock.wallMs() - this.#done.wallMs) < HOUR_MS)
      return IDLE;
    this.#done = undefined;
    // An upgrade may still be rolled back to a release that cannot read the archive, and a restore adds rows table by table.
    if ((await store.readReplica([RUNNING_OPERATION])).length > 0) return IDLE;
    // With a clock that is years ahead, today's calls would count as old.
    const nowWallMs = await findExpiryWallMs(store, clock);
    if (nowWallMs === undefined) return IDLE;
    [this.#waiting, this.#lackingNow] = [new Set(), new Set()];
    await this.#storeDrafts(nowWallMs);
    const errors: unknown[] = [];
    for (const series of SERIES_NAMES)
      await this.#archive(series, nowWallMs, errors).catch((error: unknown) => errors.push(error));
    const sinceWallMs = this.lacking?.sinceWallMs ?? nowWallMs;
    this.lacking =
      this.#lackingNow.size === 0 ? undefined : { nodeIds: [...this.#lackingNow].sort(), sinceWallMs };
    if (errors.length > 0) throw errors[0];
    // A node that stays away is asked once a minute.
    if (this.#waiting.size > 0) return nowWallMs - sinceWallMs < HOUR_MS ? AGAIN : IDLE;
    this.#done = { oldestKeys, wallMs: nowWallMs };
    return IDLE;
  };

  /** Ends a run at its next batch. */
  stop(): void {
    this.#isStopped = true;
  }

  /** A day that fails is added to `errors`, so that one lost file does not hold up the later days. */
  async #archive(series: SeriesName, nowWallMs: number, errors: unknown[]): Promise<void> {
    const { store, register } = this.#options;
    const pause = 'SELECT 1 FROM archive_pauses WHERE series = ? AND until_wall_ms > ?';
    if ((await store.readReplica([pause, series, nowWallMs])).length > 0) return;
    const records = new StoreRecords(store, series, await readShapes(store, series));
    const beforeDay = Math.floor(nowWallMs / DAY_MS) - SERIES[series].afterDays;
    const attempt = (work: Promise<void>): Promise<unknown> =>
      work.catch((error: unknown) => errors.push(error));
    const hasRoom = (): boolean =>
      !this.#isStopped &&
      errors.length < DRAFTS_MAX &&
      [...this.#waiting].filter((day) => day.startsWith(`${series} `)).length < DRAFTS_MAX;
    let day = await records.findDay(0, beforeDay);
    if (day !== undefined && !(await this.#options.mayMove(series))) return;
    for (; day !== undefined && hasRoom(); day = await records.findDay(day + 1, beforeDay))
      await attempt(this.#moveDay(records, day, nowWallMs));
    const files = (await register.read('weak')).current.filter((file) => file.series === series);
    for (const [file, other] of Map.groupBy(files, (one) => one.day).values()) {
      if (file === undefined || !hasRoom()) return;
      // A day has two files if two sites, or two runs, have each written it.
      await attempt(
        other === undefined ? this.#expire(records, file, nowWallMs) : this.#write(records, file.day),
      );
    }
  }

  async #moveDay(records: StoreRecords, day: number, nowWallMs: number): Promise<void> {
    const { register, copies, worker, clock } = this.#options;
    const { series, tables } = records;
    const [file, ...others] = (await register.read('weak')).current.filter(isOfDay(series, day));
    if (file === undefined || others.length > 0) return this.#write(records, day);
    const path = await copies.open(file, true);
    if (!(await this.#isSafe(file))) return;
    let isComplete = true;
    for await (const keys of records.readKeys(day, day + 1)) {
      if (this.#isStopped) return;
      const areIncluded = await records.release(
        keys,
        (some) => worker.run('findIncluded', path, series, tables, some),
        nowOf(clock),
      );
      isComplete &&= areIncluded;
      await clock.sleep(BATCH_PAUSE_MS);
    }
    const isDue = file.replaces.length === 0 || Math.abs(nowWallMs - file.writtenWallMs) >= REWRITE_AFTER_MS;
    if (!isComplete && isDue) await this.#write(records, day);
  }

  async #expire(records: StoreRecords, file: ArchiveFile, nowWallMs: number): Promise<void> {
    const { store, copies, worker, keepYears } = this.#options;
    const beforeWallMs = nowWallMs - keepYears * YEAR_MS;
    if (file.expirable === 0 || Math.max(file.toWallMs, (file.day + 1) * DAY_MS) >= beforeWallMs) return;
    if ((await store.read([MAY_LACK_HOLDS, nowWallMs])).length > 0) return;
    const holds = await this.#readActiveHolds();
    const coversFile = (hold: TableRow<'legal_holds'>): boolean =>
      hold.call_id === null &&
      Number(hold.from_wall_ms) <= file.toWallMs + CALL_MS_MAX &&
      Number(hold.to_wall_ms) >= file.fromWallMs;
    if (holds.some(coversFile)) return;
    const heldCallIds = holds.map((hold) => hold.call_id).filter((id) => typeof id === 'string');
    const expiry = { beforeWallMs, heldCallIds, holdIds: holds.map((hold) => hold.hold_id) };
    if ((await worker.run('countExpired', await copies.open(file), file.series, expiry)) > 0)
      await this.#write(records, file.day, expiry);
  }

  /** A hold counts if either the store or the panel's ledger has it. */
  async #readActiveHolds(): Promise<readonly TableRow<'legal_holds'>[]> {
    const { store, readHolds } = this.#options;
    const sealed = (await readHolds()).filter((hold) => hold.released_wall_ms === null);
    const all = [...sealed, ...(await store.read([ACTIVE_HOLDS]))];
    return [...new Map(all.map((hold) => [JSON.stringify(hold, Object.keys(hold).sort()), hold])).values()];
  }

  /** Returns this node's drafts. One is `outdated` if it has dropped expired records, and a hold has or may have been placed since. */
  async #listDrafts(): Promise<Readonly<Record<'valid' | 'outdated', readonly ArchiveFile[]>>> {
    const { store, register, copies, clock } = this.#options;
    const notes = await copies.readNotes();
    const drafts = (await register.read('weak')).drafts.filter(({ sha256 }) => notes.has(sha256));
    if (drafts.every(({ holdIds }) => holdIds === undefined)) return { valid: drafts, outdated: [] };
    const mayLackHolds = (await store.read([MAY_LACK_HOLDS, nowOf(clock)])).length > 0;
    const holds = await this.#readActiveHolds();
    const isValid = ({ holdIds }: ArchiveFile): boolean =>
      holdIds === undefined || (!mayLackHolds && holds.every((hold) => holdIds.includes(hold.hold_id)));
    return { valid: drafts.filter(isValid), outdated: drafts.filter((draft) => !isValid(draft)) };
  }

  async #storeDrafts(nowWallMs: number): Promise<void> {
    const { store, copies } = this.#options;
    const sql = `UPDATE archive_files SET stored_wall_ms = ? WHERE sha256 = ? AND stored_wall_ms IS NULL
      AND (? OR NOT EXISTS (${ACTIVE_HOLDS} AND hold_id NOT IN ${LISTED}))`;
    for (const draft of (await this.#listDrafts()).valid) {
      const { sha256, holdIds } = draft;
      if ((await this.#isSafe(draft)) && (await copies.hasIntact(sha256)))
        await store.write([
          [sql, nowWallMs, sha256, Number(holdIds === undefined), JSON.stringify(holdIds ?? [])],
        ]);
    }
  }

  /** Asks the other nodes to read their copies back. */
  async #isSafe({ sha256, series, day }: ArchiveManifest): Promise<boolean> {
    const { peers } = this.#options;
    const nodeIds = peers.nodeIds();
    const answers = await Promise.all(nodeIds.map((id) => peers.hasIntact(id, sha256).catch(() => false)));
    if (answers.filter(Boolean).length >= Math.min(OTHER_COPIES, nodeIds.length)) return true;
    for (const id of nodeIds.filter((_, index) => answers[index] !== true)) this.#lackingNow.add(id);
    this.#waiting.add(`${series} ${String(day)}`);
    return false;
  }

  /** Writes the next version of a day, unless one is waiting for its copies. */
  async #write(
    records: StoreRecords,
    day: number,
    expiry?: Expiry & { readonly holdIds: readonly string[] },
  ): Promise<void> {
    const { store, register, copies, worker, dataKey, getCredentials, clock } = this.#options;
    const { series, tables } = records;
    const { valid, outdated } = await this.#listDrafts();
    const sources = [...(await register.read('weak')).current, ...outdated]
      .filter(isOfDay(series, day))
      .sort((a, b) => a.writtenWallMs - b.writtenWallMs);
    if (!valid.some(isOfDay(series, day))) {
      const paths: string[] = [];
      const replaces = new Set<string>();
      for (const source of sources) {
        paths.push(await copies.open(source, true));
        // Every node deletes what the new manifest names, so nothing from the register may get into it unverified.
        const verified = (await copies.findVerified(source.sha256))?.manifest;
        if (verified === undefined || !isOfDay(series, day)(verified))
          throw unavailable(source, 'the register names the file of another day');
        for (const sha256 of [...verified.replaces, verified.sha256]) replaces.add(sha256);
      }
      const sourceBytes = sources.reduce((sum, { bytes }) => sum + bytes, 0);
      await copies.withTemporary(sourceBytes, async (path) => {
        await worker.run('startDraft', path, tables, paths);
        // Late rows may be younger than the rest, so an expiry leaves them to the next version.
        for await (const keys of expiry === undefined ? records.readKeys(day, day + 1) : [])
          await worker.run('addToDraft', path, tables, await records.read(keys));
        const manifest: ArchiveManifest = {
          ...(await worker.run('finishDraft', path, series, randomUUID(), expiry)),
          sha256: (await findFileHash(path)) ?? '',
          bytes: (await stat(path)).size,
          series,
          day,
          writtenWallMs: nowOf(clock),
          replaces: [...replaces],
          ...(expiry && { holdIds: expiry.holdIds }),
        };
        const credentials = await getCredentials();
        const signed = { manifest, signature: signValue(credentials, MANIFEST_PURPOSE, manifest) };
        await copies.add(signed, path);
        await store.write([
          ...dataKey.planKeepKeys(),
          planKeepCa(dataKey, credentials.ca),
          planRegister(signed, null),
        ]);
      });
    }
    this.#waiting.add(`${series} ${String(day)}`);
  }
}
