/**
 * The nightly job that destroys expired recordings (docs/compliance/retention.md). Each step is idempotent and records
 * its progress in the store, so a run that was interrupted anywhere is completed by the next one:
 *
 *     1. check     every vault is unlocked and has the same periods, and every recorder responds
 *     2. rewrap    move the recordings that must be kept to other keys, read them back from every node, and copy
 *                  them to the backup target
 *     3. plan      condemn the remaining recordings; from here on, a hold on them is refused
 *     4. destroy   destroy the keys, and store the certificates
 *     5. erase     delete the condemned recordings on every node
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { KeyPacket, RetentionClass, StoredPart } from '#cluster/contracts/recorder.js';
import { findExpiryWallMs } from '#cluster/store/clock-guard.js';
import type { Statement } from '#cluster/store/store-port.js';
import { compareStore, isIntact } from '#cluster/store/seals/compare-store.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { PanelDependencies } from '#web-admin/http/route-registry.js';
import type { Archives, Vaults } from '#web-admin/site-state/service-group.js';
import { planIndexUpdate } from '../keys/key-packets.js';
import { retentionErrors } from './errors.js';
import { ExpiryLedger, type Cutoff, type DueKey, type KeptCall } from './expiry-ledger.js';
import { areSameYears, longestClass, quarterOf } from './model/retention-rules.js';
import { findYears } from './periods.js';
import { isHeldBy } from './call-conditions.js';

type Deps = Pick<
  PanelDependencies,
  'vaults' | 'archives' | 'identity' | 'isTaskRunner' | 'store' | 'seals' | 'clock'
>;

interface Copy {
  readonly archive: Archives['all'][number];
  readonly part: StoredPart;
}

/** Each hold that is placed between steps 2 and 3 costs one more round. */
const ROUNDS_MAX = 3;
/** Allows for one missed night. */
const OVERDUE_MS = 48 * 3_600_000;

function blocked(problem: string): Error {
  return retentionErrors.RETENTION_BLOCKED({ problem });
}

/** Lists the keys of the responding vaults, including destroyed ones. */
export function keysOf(vaults: Vaults): readonly DueKey[] {
  return vaults.all.flatMap(({ id, status }) => status?.keys.map((key) => ({ ...key, vaultId: id })) ?? []);
}

/** The text whose SHA-256 a destruction certificate states. */
export function formatCallIds(callIds: readonly string[]): string {
  return callIds.map((callId) => `${callId}\n`).join('');
}

export class ExpiryJob {
  readonly #deps: Deps;
  readonly #ledger: ExpiryLedger;
  readonly #backUp: (callId: string) => Promise<void>;
  #isRunning = false;
  #failure: { readonly detail: string; readonly sinceWallMs: number } | undefined;

  /** @param backUp Resolves once the backup target, if there is one, has the call's present key packets. */
  constructor(deps: Deps, backUp: (callId: string) => Promise<void>) {
    this.#deps = deps;
    this.#backUp = backUp;
    this.#ledger = new ExpiryLedger(deps.store);
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  alarms(): readonly FeatureAlarm[] {
    const { vaults, clock, isTaskRunner } = this.#deps;
    const isOverdue = keysOf(vaults).some(
      ({ destroyedWallMs, destroyableWallMs }) =>
        destroyedWallMs === null && clock.wallMs() - destroyableWallMs > OVERDUE_MS,
    );
    if ((!isOverdue && this.#failure === undefined) || !isTaskRunner()) return [];
    if (this.#failure === undefined) return [{ code: 'retentionOverdue', severity: 'warning' }];
    const { detail, sinceWallMs } = this.#failure;
    return [{ code: 'retentionBlocked', severity: 'warning', params: { detail }, sinceWallMs }];
  }

  /** @throws Whatever stopped the run, which is also the cause in the alarm. */
  async run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      await this.#expire();
      this.#failure = undefined;
    } catch (error) {
      const { identity, clock } = this.#deps;
      const detail = describeErrorChain(error);
      if (this.#failure === undefined)
        identity.audit('', 'retentionBlocked', '', 'failed', { reason: detail });
      this.#failure = { detail, sinceWallMs: this.#failure?.sinceWallMs ?? clock.wallMs() };
      throw error;
    } finally {
      this.#isRunning = false;
    }
  }

  async #expire(): Promise<void> {
    const { vaults, store, clock } = this.#deps;
    await vaults.refresh();
    const years = findYears(vaults);
    // Without any vault nothing is known to be due, and the vaults have their own alarms.
    if (years === undefined) return;
    const nowWallMs = await findExpiryWallMs(store, clock);
    if (nowWallMs === undefined) throw blocked('the clock has jumped, and the date has not been confirmed');
    const cutoff = { years, nowWallMs };
    const planned = await this.#ledger.findPlanned();
    // A planned key that is already destroyed still needs its certificate.
    const due = keysOf(vaults).filter(({ fingerprint, destroyedWallMs, destroyableWallMs }) =>
      destroyedWallMs === null ? destroyableWallMs <= cutoff.nowWallMs : planned.includes(fingerprint),
    );
    if (due.length + planned.length === 0 && !(await this.#ledger.hasErasures(cutoff))) return;
    await this.#check(cutoff);
    // The period was lengthened, or the clock was wrong.
    const outdated = planned.filter((fingerprint) => !due.some((key) => key.fingerprint === fingerprint));
    if (outdated.length > 0) await this.#ledger.cancel(outdated);
    await this.#ledger.condemnReleased(cutoff);
    await this.#ledger.recall(due.filter(({ fingerprint }) => !planned.includes(fingerprint)));
    await this.#plan(due, cutoff);
    await this.#ledger.resumeArchiving();
    await this.#check(cutoff);
    for (const key of due) await this.#destroy(key);
    await vaults.refresh();
    await this.#erase();
  }

  async #check({ years, nowWallMs }: Cutoff): Promise<void> {
    const pauseWallMs = await this.#ledger.readPauseWallMs();
    if (nowWallMs < pauseWallMs)
      throw blocked(
        `it is paused until ${new Date(pauseWallMs).toISOString()}, because a restore may lack legal holds`,
      );
    const [unmerged] = await this.#ledger.listUnmergedNodes();
    if (unmerged !== undefined)
      throw blocked(
        `it is paused since the DR promotion, until node ${unmerged} has merged its legal holds or is declared lost`,
      );
    await this.#checkHolds();
    const [vaults, archives] = await Promise.all([
      this.#deps.vaults.refresh(),
      this.#deps.archives.refresh(),
    ]);
    for (const { id, status } of vaults) {
      if (status?.state !== 'unsealed')
        throw blocked(`the state of vault ${id} is ${status?.state ?? 'unknown'}`);
      if (!areSameYears(status.retentionYears, years))
        throw blocked(`vault ${id} has other retention periods`);
    }
    for (const { id, status } of archives) {
      if (status === undefined) throw blocked(`the recorder of node ${id} is not responding`);
      if (status.alarms.some(({ code }) => code === 'recordingIndexBehind'))
        throw blocked(`the store lacks recordings of node ${id}`);
    }
    if (!this.#deps.isTaskRunner()) throw blocked('another node has taken over the scheduled tasks');
  }

  /** The job's SQL reads the plain rows, which any store writer can change. */
  async #checkHolds(): Promise<void> {
    const { seals } = this.#deps;
    const states = await compareStore(seals, 'strong');
    if (states.some((state) => ['legal_holds', 'raised_classes'].includes(state.table) && !isIntact(state)))
      throw blocked('the legal holds or raised classes in the store differ from the sealed ones');
    if (seals.options.ledger.state.findings.length > 0)
      throw blocked('the store integrity alarm has not been cleared');
  }

  async #plan(due: readonly DueKey[], cutoff: Cutoff): Promise<void> {
    const dueFingerprints = new Set(due.map(({ fingerprint }) => fingerprint));
    for (let round = 0; round < ROUNDS_MAX; round += 1) {
      for (const key of due) await this.#ledger.markKept(key, cutoff);
      for (let calls; (calls = await this.#ledger.findUnconfirmed()).length > 0;)
        for (const call of calls) await this.#rewrapCall(call, dueFingerprints, cutoff);
      for (const key of due) await this.#ledger.plan(key, cutoff);
      const planned = await this.#ledger.findPlanned();
      if (due.every(({ fingerprint }) => planned.includes(fingerprint))) return;
    }
    throw blocked('recordings that must be kept are still encrypted to a key that is due');
  }

  async #rewrapCall(call: KeptCall, due: ReadonlySet<string>, { years }: Cutoff): Promise<void> {
    const { callId, isOverdue, endedWallMs } = call;
    const retentionClass = longestClass(JSON.parse(call.classes) as RetentionClass[], years);
    // The end of a hold is unknown, so an expired call moves to the newest key.
    const target = isOverdue === 1 ? { retentionClass } : { retentionClass, period: quarterOf(endedWallMs) };
    const copies = await this.#readCopies(callId);
    const indexed = JSON.parse(call.partIds) as string[];
    const indexUpdates: Statement[] = [];
    for (const partId of new Set([...indexed, ...copies.map(({ part }) => part.manifest.partId)])) {
      const own = copies.filter(({ part }) => part.manifest.partId === partId);
      if (own.length === 0) throw blocked(`no node has part ${partId} of call ${callId}, which must be kept`);
      for (const vault of this.#deps.vaults.all) {
        const packets = own
          .flatMap(({ part }) => part.keyPackets)
          .filter(({ vaultId }) => vaultId === vault.id);
        const old = packets.find(({ fingerprint }) => due.has(fingerprint));
        const keyPacket =
          old === undefined
            ? packets[0]
            : await vault.ask('rewrap', { ...target, keyPacket: old, toVaultId: vault.id });
        if (keyPacket === undefined) continue;
        if (old !== undefined) await this.#replacePacket(own, keyPacket);
        indexUpdates.push(planIndexUpdate(partId, keyPacket));
      }
    }
    for (const { archive, part } of await this.#readCopies(callId))
      if (part.keyPackets.some(({ fingerprint }) => due.has(fingerprint)))
        throw blocked(`on node ${archive.id}, call ${callId} is still encrypted to a key that is due`);
    // The old key also leaves the backups, so a rebuild could not open the call without its new packets.
    await this.#backUp(callId).catch((error: unknown) => {
      const cause = describeErrorChain(error);
      throw blocked(
        `the backup target lacks the new key packets of call ${callId}, which must be kept: ${cause}`,
      );
    });
    await this.#ledger.confirm(callId, indexUpdates);
    this.#deps.identity.audit('', 'recordingRewrapped', callId, 'done', { retentionClass });
  }

  async #readCopies(callId: string): Promise<readonly Copy[]> {
    const found = await Promise.all(
      this.#deps.archives.all.map(async (archive) => {
        const { parts } = await archive.ask('parts', { callId });
        return parts.map((part) => ({ archive, part }));
      }),
    );
    return found.flat();
  }

  async #replacePacket(copies: readonly Copy[], keyPacket: KeyPacket): Promise<void> {
    for (const { archive, part } of copies) {
      const { callId, partId } = part.manifest;
      await archive.ask('putKeyPacket', { callId, partId, keyPacket });
    }
  }

  async #destroy({ vaultId, fingerprint, retentionClass, period }: DueKey): Promise<void> {
    const { vaults, identity, clock } = this.#deps;
    const vault = vaults.all.find(({ id }) => id === vaultId);
    if (vault === undefined) throw new TypeError(`unknown vault ${vaultId}`);
    const callIds = await this.#ledger.callIdsOf(fingerprint);
    const sha256 = sha256Of(formatCallIds(callIds));
    const { destruction: publicKey } = await vault.ask('certificates');
    const certificate = await vault.ask('destroyKey', {
      fingerprint,
      recordings: { count: callIds.length, sha256 },
    });
    const name = `${vaultId} ${retentionClass} ${period}`;
    identity.audit('', 'keyDestroyed', fingerprint, 'done', { name, calls: String(callIds.length), sha256 });
    await this.#ledger.certify(
      fingerprint,
      { ...certificate, publicKey },
      callIds.length,
      Math.floor(clock.wallMs()),
    );
  }

  /** A store writer can list any recording for erasure, with any times, so these come from the recorders. */
  async #assertNotHeld(callId: string, holds: readonly TableRow<'legal_holds'>[]): Promise<void> {
    if (!holds.some((hold) => hold.call_id === null || hold.call_id === callId)) return;
    const segments = (await this.#readCopies(callId)).flatMap(({ part }) => part.manifest.segments);
    if (segments.length === 0) return;
    const startedWallMs = Math.min(...segments.map(({ startWallMs }) => startWallMs));
    const endedWallMs = Math.max(...segments.map(({ startWallMs, durationMs }) => startWallMs + durationMs));
    if (holds.some((hold) => isHeldBy(hold, { callId, startedWallMs, endedWallMs })))
      throw blocked(`call ${callId} is listed for erasure, but is on legal hold`);
  }

  async #erase(): Promise<void> {
    const { archives, seals, identity, clock } = this.#deps;
    for (let calls; (calls = await this.#ledger.findUnerased()).length > 0;) {
      const holds = (await seals.read('legal_holds', 'strong')).filter(
        (row) => row.released_wall_ms === null,
      );
      for (const { callId, cause } of calls) {
        await this.#assertNotHeld(callId, holds);
        await Promise.all(archives.all.map(({ ask }) => ask('erase', { callId, reason: cause })));
        // The other erasures are listed in a destruction certificate.
        if (cause === 'holdReleased') identity.audit('', 'recordingErased', callId, 'done', {});
      }
      await this.#ledger.markErased(
        calls.map(({ callId }) => callId),
        Math.floor(clock.wallMs()),
      );
    }
  }
}
