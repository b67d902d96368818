/**
 * Tracks each trunk's calls across both nodes and chooses the trunks for a call. Emergency trunks reserve as many lines
 * as there are reserved seats, because an emergency could not even reach the hospital if ordinary calls used them all.
 * Emergencies are never rejected for lack of a line; the carrier knows best whether one is free.
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { guestLegsOf } from '../calls/model/call-guests.js';
import type { CallState } from '../calls/model/call-types.js';
import type { TrunkMonitor } from './trunk-monitor.js';

/** Number of calls, keyed by trunk ID. */
export type LinesInUse = Readonly<Record<string, number>>;

export interface TrunkCapacityOptions {
  readonly trunks: readonly TelephonyTrunk[];
  /** Lines of an emergency trunk that ordinary calls leave free. */
  readonly reserve: number;
  readonly watch: Pick<TrunkMonitor, 'inOrder'>;
  readonly calls: () => readonly CallState[];
  /** Returns the trunk of each automated call that is ringing, and is therefore not a call yet. */
  readonly ringing: () => readonly string[];
  readonly isPartnerUp: () => boolean;
  readonly onPublish: (lines: LinesInUse) => void;
  readonly clock: Clock;
}

/** Counts that are this stale do no harm, whereas a message per call would load both nodes. */
const PUBLISH_INTERVAL_MS = 1000;

export class TrunkCapacity {
  readonly #options: TrunkCapacityOptions;
  #partners: LinesInUse = {};
  /** When each full trunk became full, as of the last poll. */
  #full: ReadonlyMap<string, number> = new Map();
  #preferred: readonly string[] = [];
  #published = '{}';
  readonly #stopping = new AbortController();

  constructor(options: TrunkCapacityOptions) {
    this.#options = options;
  }

  start(): void {
    every(PUBLISH_INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => {
      this.#poll();
    });
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** The lines that this node's calls use. */
  get inUse(): LinesInUse {
    const lines: Record<string, number> = {};
    const { calls, ringing } = this.#options;
    for (const trunkId of [...trunksOf(calls()), ...ringing()]) lines[trunkId] = (lines[trunkId] ?? 0) + 1;
    return lines;
  }

  onPartner(lines: LinesInUse): void {
    this.#partners = lines;
  }

  /** Tells the partner this node's counts, if they have changed. */
  publish(): void {
    const lines = this.inUse;
    const text = JSON.stringify(lines);
    if (text !== this.#published) this.#options.onPublish(lines);
    this.#published = text;
  }

  /** Sets the backup trunks that ordinary calls try first, which leaves the other trunks to inbound callers. */
  prefer(trunkIds: readonly string[]): void {
    this.#preferred = trunkIds;
  }

  /** Counts a trunk's calls on both nodes, and its lines outside the emergency reserve. */
  countLines(trunkId: string): { readonly used: number; readonly ordinary: number } {
    const { trunks, reserve, isPartnerUp } = this.#options;
    const { callsMax = 0, isEmergencyTrunk = false } = trunks.find(({ id }) => id === trunkId) ?? {};
    return {
      used: (this.inUse[trunkId] ?? 0) + (isPartnerUp() ? (this.#partners[trunkId] ?? 0) : 0),
      ordinary: Math.max(0, isEmergencyTrunk ? callsMax - reserve : callsMax),
    };
  }

  /** Whether the trunk has no line for an ordinary call. */
  isFull(trunkId: string): boolean {
    return this.#findFull(this.inUse).has(trunkId);
  }

  /** Returns the wall-clock time since which the trunk has had no line for ordinary calls. */
  fullSinceWallMs(trunkId: string): number | undefined {
    return this.#full.get(trunkId);
  }

  /**
   * Returns each trunk followed by its backups, with responsive trunks first. Full trunks are omitted for an ordinary
   * call.
   */
  choose(trunkIds: readonly string[], isEmergency: boolean): readonly string[] {
    const { watch } = this.#options;
    const all = [...new Set(trunkIds.flatMap((id) => [id, ...this.#backupsOf(id)]))];
    const full = this.#findFull(this.inUse);
    const first = isEmergency ? [] : all.filter((id) => this.#preferred.includes(id));
    const free = watch.inOrder([...new Set([...first, ...all])].filter((id) => !full.has(id)));
    return isEmergency ? [...free, ...watch.inOrder(all.filter((id) => full.has(id)))] : free;
  }

  /** Backup chains have no cycles (firmware-config/validate/check-telephony.ts). */
  #backupsOf(trunkId: string): readonly string[] {
    const backups = this.#options.trunks.filter(({ backupFor }) => backupFor === trunkId);
    return backups.flatMap(({ id }) => [id, ...this.#backupsOf(id)]);
  }

  #findFull(own: LinesInUse): ReadonlySet<string> {
    const { trunks, reserve, isPartnerUp } = this.#options;
    // A failed partner's calls have been adopted here or have ended.
    const partners = isPartnerUp() ? this.#partners : {};
    const full = trunks.filter(({ id, callsMax, isEmergencyTrunk }) => {
      const forOrdinary = isEmergencyTrunk ? Math.max(1, callsMax - reserve) : callsMax;
      return (own[id] ?? 0) + (partners[id] ?? 0) >= forOrdinary;
    });
    return new Set(full.map(({ id }) => id));
  }

  #poll(): void {
    const { clock } = this.#options;
    const full = [...this.#findFull(this.inUse)];
    this.#full = new Map(full.map((id) => [id, this.#full.get(id) ?? clock.wallMs()]));
    this.publish();
  }
}

function* trunksOf(calls: readonly CallState[]): Generator<string> {
  for (const call of calls) {
    const { caller, other, joining, ringing } = call;
    for (const leg of [caller, other, joining?.leg, ...guestLegsOf(call)])
      if (leg?.party.kind === 'trunk') yield leg.party.trunkId;
    for (const { target } of Object.values(ringing))
      if (target.kind === 'trunk') yield target.trunkIds[0] ?? '';
  }
}
