/** Re-encrypts stored data after a switch. The progress is in the store, so any node can continue. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { nowOf } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { IDLE } from '#cluster/jobs/job.js';
import { RESTART_REENCRYPTION } from '#cluster/store/crypto-profile.js';
import { planReencryption, startReencryption } from '#cluster/store/reencrypt-fields.js';
import { reencryptSealed } from '#cluster/store/seals/seal-upkeep.js';
import { AttachmentFiles } from '../../patients/tickets/attachment-files.js';
import type { Parts } from './feature.js';
import { findSetting, planAttachmentsLeft, planFieldProgress, type Setting } from './setting.js';

/** By then every process writes in the new profile. */
const START_DELAY_MS = 30_000;
const TURN_MS = 12_000;
/** Leaves the store to other writers. */
const WRITE_PAUSE_MS = 200;
const READ_PAUSE_MS = 20;
/** A failback, a replaced node or a process that starts without the store can add data in the other profile. */
const REPEAT_MS = 7 * 86_400_000;
const ALARM_AFTER_MS = 10 * 60_000;

export async function isUpgrading({ operations }: Parts): Promise<boolean> {
  return (await operations.findUnfinished()).some(({ kind }) => kind === 'upgrade');
}

export class Reencryption {
  readonly #parts: Parts;
  #failure: { readonly sinceMs: number; readonly detail: string } | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  alarms(): readonly FeatureAlarm[] {
    const { clock, settings } = this.#parts;
    if (this.#failure === undefined || clock.monotonicMs() - this.#failure.sinceMs < ALARM_AFTER_MS)
      return [];
    const params = { node: settings.node, detail: this.#failure.detail };
    return [{ code: 'reencryptionFailing', severity: 'warning', params }];
  }

  /** Works for one turn. Every node converts its own attachments, and one node converts the fields. */
  async run(): Promise<number> {
    const { clock, dataKey, isTaskRunner } = this.#parts;
    try {
      const setting = await findSetting(this.#parts, 'none');
      if (
        setting !== undefined &&
        dataKey.profile !== undefined &&
        clock.wallMs() - setting.changedWallMs >= START_DELAY_MS
      ) {
        const results = await Promise.allSettled([
          this.#convertAttachments(setting),
          isTaskRunner() ? this.#convertFields(setting) : undefined,
        ]);
        for (const result of results) if (result.status === 'rejected') throw result.reason as Error;
      }
      this.#failure = undefined;
      return setting === undefined ? IDLE : this.#dueWallMsOf(setting);
    } catch (error) {
      const sinceMs = this.#failure?.sinceMs ?? clock.monotonicMs();
      this.#failure = { sinceMs, detail: describeErrorChain(error) };
      throw error;
    }
  }

  #dueWallMsOf({ profile, changedWallMs, attachmentsLeft, fields }: Setting): number {
    const finishedWallMs = fields?.finishedWallMs ?? null;
    if (finishedWallMs === null || attachmentsLeft[this.#parts.settings.node] !== 0)
      return changedWallMs + START_DELAY_MS;
    return profile === 'sm' ? finishedWallMs + REPEAT_MS : IDLE;
  }

  async #convertAttachments({ profile, changedWallMs, attachmentsLeft }: Setting): Promise<void> {
    const { store, settings } = this.#parts;
    if (attachmentsLeft[settings.node] === 0) return;
    const left = await new AttachmentFiles(this.#parts).reencrypt(profile, TURN_MS);
    if (left === attachmentsLeft[settings.node]) return;
    await store.writeOnce([planAttachmentsLeft(changedWallMs, settings.node, left)]);
  }

  async #convertFields({ profile, changedWallMs, fields }: Setting): Promise<void> {
    const { store, dataKey, clock, isTaskRunner } = this.#parts;
    if (fields !== null && fields.finishedWallMs !== null) {
      const isDue = profile === 'sm' && clock.wallMs() - fields.finishedWallMs >= REPEAT_MS;
      if (isDue) await store.writeOnce([RESTART_REENCRYPTION]);
      return;
    }
    // A migration could change a trigger that a batch is about to recreate.
    if (await isUpgrading(this.#parts)) return;
    const options = { store: store.port, dataKey, profile };
    const endMs = clock.monotonicMs() + TURN_MS;
    let progress = fields ?? (await startReencryption(options));
    for (;;) {
      const batch = await planReencryption(options, progress);
      progress = batch.progress;
      const isFinished = progress.tables.length === 0;
      if (isFinished) await reencryptSealed(this.#parts.seals);
      const isLast = isFinished || clock.monotonicMs() >= endMs || !isTaskRunner();
      const finishedWallMs = isFinished ? nowOf(clock) : null;
      const save = planFieldProgress(changedWallMs, { ...progress, finishedWallMs });
      const hasChanges = batch.statements.length > 0;
      if (hasChanges || isLast) await store.writeOnce([...batch.statements, save]);
      if (isLast) return;
      await clock.sleep(hasChanges ? WRITE_PAUSE_MS : READ_PAUSE_MS);
    }
  }
}
