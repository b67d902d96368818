/** Brings the backup target up to date. Nothing is deleted from it until it has the present keys, files and backup. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { toFailure } from '../../runner/execution.js';
import { DIGITS, fileFolderOf, listFileObjects, uploadFile } from './file-objects.js';
import type { ImmutableFile, ImmutableFiles } from './immutable-files-port.js';
import { holdsDestroyedKey, isCurrent, offerExports, readExports, uploadExport } from './key-objects.js';
import { RecordingSync } from './recording-sync.js';
import { findLatestBackup, listTargetBackups, pruneBackups, uploadBackup } from './store-objects.js';
import { isTargetError, removeAll, type Target, type TargetObject } from './target-port.js';
import type { TargetServices, Vault } from './target-services.js';
import { findSetting, openTarget, type TargetSetting } from './target-setting.js';
import {
  coverageOf,
  findProgress,
  HARDWARE_TOKEN_REMARK,
  saveProgress,
  type Coverage,
  type TargetStatus,
} from './target-status.js';

/** The keys, the files and the store are compared this often, and when a key or a backup is new. */
const COMPARE_INTERVAL_MS = 10 * MINUTE_MS;
/** The files and the recordings each get this long, so that a backlog delays neither the keys nor the store. */
const SLICE_MS = MINUTE_MS;
const NO_STATUS: TargetStatus = {
  checkedWallMs: 0,
  copiedWallMs: 0,
  failure: null,
  kinds: [],
  storeWallMs: null,
  destroyedKeysWallMs: null,
};

interface RemovedFile {
  readonly objects: readonly TargetObject[];
  readonly removedWallMs: number;
}

/** One comparison of everything but the recordings. */
class Comparison {
  isUnfinished = false;
  readonly #services: TargetServices;
  readonly #target: Target;
  /** What the reader of the status must know about a vault whose export is on the target. */
  readonly #notes: string[] = [];
  readonly #replacedExports: { readonly object: TargetObject; readonly holdsDestroyedKey: boolean }[] = [];
  readonly #removedFiles: RemovedFile[] = [];

  constructor(services: TargetServices, target: Target) {
    this.#services = services;
    this.#target = target;
  }

  /** @param sinceWallMs Since when vaults have been waiting, if they were. */
  async copyKeys(sinceWallMs: number): Promise<Coverage> {
    const problems: string[] = [];
    for (const vault of this.#services.vaults()) {
      const problem = await this.#copyVault(vault);
      if (problem !== undefined) problems.push(`vault ${vault.id.toUpperCase()}: ${problem}`);
    }
    const waiting = problems.map(() => ({ bytes: 0, addedWallMs: sinceWallMs }));
    // The remark about a hardware token is permanent, so it must not hide another one.
    const note = this.#notes.find((one) => !one.endsWith(HARDWARE_TOKEN_REMARK)) ?? this.#notes[0];
    return coverageOf('keys', waiting, problems[0] ?? note);
  }

  async copyFiles(collection: ImmutableFiles, hasTime: () => boolean): Promise<Coverage> {
    const waiting: ImmutableFile[] = [];
    const removed: RemovedFile[] = [];
    const backupWallMs = findLatestBackup(this.#services)?.createdWallMs ?? -Infinity;
    let problem: string | null = null;
    for (const digit of DIGITS) {
      const files = await collection.list(digit);
      if (files.length === 0) continue;
      const present = await listFileObjects(this.#target, fileFolderOf(collection, digit));
      for (const file of files) {
        const { sha256, addedWallMs, removedWallMs } = file;
        const objects = present.get(sha256);
        if (objects !== undefined) {
          if (removedWallMs !== null) removed.push({ objects, removedWallMs });
        } else if (!hasTime() && removedWallMs === null) {
          this.isUnfinished = true;
          waiting.push(file);
        } else if (removedWallMs === null) {
          const failure = await this.#copyFile(collection, file);
          if (failure !== undefined) waiting.push(file);
          problem = failure ?? problem;
        } else if (addedWallMs <= backupWallMs && backupWallMs < removedWallMs) {
          // A rebuild from the latest backup needs this file, and knows nothing of its successor.
          await this.#copyFile(collection, file);
        }
      }
    }
    // A file that is waiting may be the successor of a removed one.
    if (waiting.length === 0) for (const file of removed) this.#removedFiles.push(file);
    return coverageOf(collection.kind, waiting, problem);
  }

  /** @returns When the site's latest backup was made, which the target now has. */
  async copyStore(): Promise<number | null> {
    const latest = findLatestBackup(this.#services);
    if (latest === undefined) return null;
    if (!(await listTargetBackups(this.#target)).some(({ sha256 }) => sha256 === latest.sha256))
      await uploadBackup(this.#services, this.#target, latest);
    return latest.createdWallMs;
  }

  /** @returns Until when an export with a destroyed key is locked. */
  async prune(): Promise<number | null> {
    let destroyedKeysWallMs: number | null = null;
    for (const one of this.#replacedExports) {
      const lockedWallMs = await this.#target.remove(one.object);
      if (lockedWallMs !== undefined && one.holdsDestroyedKey)
        destroyedKeysWallMs = Math.max(destroyedKeysWallMs ?? 0, lockedWallMs);
    }
    const backups = await pruneBackups(this.#services, this.#target, await listTargetBackups(this.#target));
    // An older backup of the store still refers to a file that was removed later.
    const oldestWallMs = backups.at(-1)?.createdWallMs ?? 0;
    for (const { objects, removedWallMs } of this.#removedFiles)
      if (removedWallMs < oldestWallMs) await removeAll(this.#target, objects);
    return destroyedKeysWallMs;
  }

  /** @returns Why the file cannot be copied. It must not hold up the others, or the backup of the store. */
  async #copyFile(collection: ImmutableFiles, file: ImmutableFile): Promise<string | undefined> {
    const key = await this.#services.keyring.getOwn();
    try {
      const isCopied = await uploadFile(this.#services, this.#target, { collection, key }, file);
      return isCopied ? undefined : `no node has an intact copy of ${file.sha256}`;
    } catch (error) {
      if (isTargetError(error)) throw error;
      return describeErrorChain(error);
    }
  }

  /** @returns Why the target lacks the vault's keys, or the vault those of the target. */
  async #copyVault(vault: Vault): Promise<string | undefined> {
    const { status } = vault;
    if (status === undefined) return 'it does not respond';
    const stored = await readExports(this.#target, vault.id);
    if (status.state === 'uninitialised' && stored.length === 0) return undefined;
    const note = (text: string): number => this.#notes.push(`vault ${vault.id.toUpperCase()}: ${text}`);
    if (status.token?.isSoftware === false) note(HARDWARE_TOKEN_REMARK);
    try {
      const isOffered = await offerExports(vault, stored);
      if (isOffered && status.state !== 'unsealed')
        return 'its custodians must choose Key vault > Restore the keys at the console';
      if (isOffered) note('the target has older keys that the vault lacks');
      for (const one of await uploadExport(this.#target, vault, stored))
        this.#replacedExports.push({ object: one.object, holdsDestroyedKey: holdsDestroyedKey(one, status) });
      return undefined;
    } catch (error) {
      if (isTargetError(error) || !isOperatingError(error)) throw error;
      // The keys of a locked vault do not change.
      if (status.state === 'sealed' && stored.some((one) => isCurrent(one, status))) return undefined;
      return `${describeErrorChain(error)}. ${error.action}`;
    }
  }
}

export class TargetSync {
  readonly #services: TargetServices;
  /** What the last complete comparison has seen. */
  #compared: { readonly state: string; readonly atMs: number } | undefined;

  constructor(services: TargetServices) {
    this.#services = services;
  }

  /**
   * Copies what is due, and saves the status. A failure of the target becomes part of the status.
   * @returns Whether there is more to copy at once.
   * @throws STORE_...
   */
  async run(): Promise<boolean> {
    const { tables, copies, clock } = this.#services;
    const setting = await findSetting(this.#services);
    if (setting === undefined) return false;
    // A panel that has just started has not listed the backups yet, and would report that there is none.
    if (copies.known.length === 0) await copies.list();
    const saved = await findProgress(tables, 'status');
    // A replica may still show the status of the previous target.
    const before = saved !== undefined && saved.checkedWallMs >= setting.savedWallMs ? saved : NO_STATUS;
    const recordings = new RecordingSync(this.#services, setting);
    let status = before;
    let hasMore = false;
    const errors: unknown[] = [];
    /** A fault on this site's side stops only its own part of the work. */
    const attempt = async (work: (target: Target) => Promise<void>): Promise<void> => {
      if (errors.some(isTargetError)) return;
      try {
        await work(await openTarget(this.#services, setting));
      } catch (error) {
        if (isOperatingError(error) && error.code.startsWith('STORE_')) throw error;
        errors.push(error);
      }
    };
    if (this.#isComparisonDue(setting, before))
      await attempt(async (target) => {
        status = await this.#compare(target, setting, before);
        hasMore = this.#compared === undefined;
      });
    await attempt(async (target) => {
      hasMore = (await recordings.run(target, this.#startSlice())) || hasMore;
    });
    if (errors.length > 0)
      status = { ...status, failure: toFailure(errors[0]), kinds: await this.#estimate(setting, status) };
    const others = status.kinds.filter(({ kind }) => kind !== 'recordings');
    status = { ...status, kinds: [...others, await recordings.describe()] };
    const contentOf = (one: TargetStatus): string => JSON.stringify({ ...one, copiedWallMs: 0 });
    const isStale = Math.abs(clock.wallMs() - before.checkedWallMs) >= HOUR_MS - COMPARE_INTERVAL_MS;
    if (!isStale && contentOf(status) === contentOf(before)) return hasMore;
    if ((await findSetting(this.#services, 'latest'))?.savedWallMs === setting.savedWallMs)
      await saveProgress(tables, 'status', { ...status, checkedWallMs: nowOf(clock) });
    return hasMore;
  }

  #startSlice(): () => boolean {
    const { clock } = this.#services;
    const endMs = clock.monotonicMs() + SLICE_MS;
    return () => clock.monotonicMs() < endMs;
  }

  #describeState({ savedWallMs }: TargetSetting): string {
    const vaults = this.#services
      .vaults()
      .map(({ status }) => [status?.state, status?.keys, status?.approvers]);
    return JSON.stringify([savedWallMs, findLatestBackup(this.#services)?.sha256, vaults]);
  }

  #isComparisonDue(setting: TargetSetting, { failure, kinds, checkedWallMs }: TargetStatus): boolean {
    if (failure !== null || checkedWallMs === 0 || this.#compared?.state !== this.#describeState(setting))
      return true;
    const areKeysWaiting = kinds.some(({ kind, pending }) => kind === 'keys' && pending > 0);
    const intervalMs = areKeysWaiting ? MINUTE_MS : COMPARE_INTERVAL_MS;
    return this.#services.clock.monotonicMs() - this.#compared.atMs >= intervalMs;
  }

  async #compare(target: Target, setting: TargetSetting, before: TargetStatus): Promise<TargetStatus> {
    const { collections, clock } = this.#services;
    const [state, atMs, copiedWallMs] = [this.#describeState(setting), clock.monotonicMs(), nowOf(clock)];
    const comparison = new Comparison(this.#services, target);
    const keys = await comparison.copyKeys(
      before.kinds.find(({ kind }) => kind === 'keys')?.oldestWallMs ?? copiedWallMs,
    );
    // The files go before the backup that refers to them.
    const files: Coverage[] = [];
    for (const collection of collections)
      files.push(await comparison.copyFiles(collection, this.#startSlice()));
    const storeWallMs = await comparison.copyStore();
    await openTarget(this.#services, setting);
    const destroyedKeysWallMs = await comparison.prune();
    this.#compared = comparison.isUnfinished ? undefined : { state, atMs };
    const kinds = [this.#describeStore(setting, storeWallMs), keys, ...files];
    const freePercent = await target.readFreePercent();
    return { ...before, copiedWallMs, failure: null, kinds, storeWallMs, destroyedKeysWallMs, freePercent };
  }

  /** The store waits from the time of a backup that the target lacks, or from a day after the last one. */
  #describeStore({ savedWallMs }: TargetSetting, storeWallMs: number | null): Coverage {
    const latest = findLatestBackup(this.#services);
    if (latest !== undefined && latest.createdWallMs !== storeWallMs) {
      const addedWallMs = Math.min(latest.createdWallMs, (storeWallMs ?? savedWallMs) + DAY_MS);
      return coverageOf('store', [{ bytes: latest.bytes, addedWallMs }]);
    }
    const dueWallMs = storeWallMs === null ? savedWallMs : storeWallMs + DAY_MS + HOUR_MS;
    if (this.#services.clock.wallMs() < dueWallMs) return coverageOf('store', []);
    return coverageOf('store', [{ bytes: 0, addedWallMs: dueWallMs }], 'no recent backup has been made');
  }

  /** Counts what has been added since the target could last be used. */
  async #estimate(setting: TargetSetting, before: TargetStatus): Promise<readonly Coverage[]> {
    const { vaults, collections } = this.#services;
    const isNew = ({ addedWallMs }: { readonly addedWallMs: number }): boolean =>
      addedWallMs >= before.copiedWallMs;
    const changed = vaults().map(({ status }) => ({
      bytes: 0,
      addedWallMs: Math.max(
        0,
        ...(status?.keys ?? []).map((key) => key.destroyedWallMs ?? key.createdWallMs),
      ),
    }));
    const kinds = [coverageOf('keys', changed.filter(isNew))];
    for (const collection of collections) {
      const added: (readonly ImmutableFile[])[] = [];
      for (const digit of DIGITS)
        added.push(
          (await collection.list(digit)).filter((file) => file.removedWallMs === null && isNew(file)),
        );
      kinds.push(coverageOf(collection.kind, added.flat()));
    }
    return [
      this.#describeStore(setting, before.storeWallMs),
      ...kinds.map(
        (now) => before.kinds.find(({ kind, pending }) => kind === now.kind && pending > now.pending) ?? now,
      ),
    ];
  }
}
