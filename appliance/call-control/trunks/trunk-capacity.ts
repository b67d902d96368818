/**
 * Lines to the carriers: how many calls each trunk has over both nodes, and over which trunks a call goes. Trunks that take
 * emergencies keep some of their lines free for them, as many as each node keeps seats: with every line taken by ordinary
 * calls, an emergency would not even reach the house. Emergencies themselves are never refused for want of a line: the
 * carrier knows better than we do whether it has one.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { TelephonyTrunk } from '../../../firmware-config/schema/telephony.js';
import type { CallState } from '../calls/model/call-types.js';
import type { TrunkWatch } from './trunk-monitor.js';

/** Calls by trunk. */
export type LinesInUse = Readonly<Record<string, number>>;

export interface TrunkLinesOptions {
  readonly trunks: readonly TelephonyTrunk[];
  /** Lines of an emergency trunk that ordinary calls leave free. */
  readonly reserve: number;
  readonly watch: Pick<TrunkWatch, 'inOrder'>;
  readonly calls: () => readonly CallState[];
  readonly isPartnerThere: () => boolean;
  readonly onTell: (lines: LinesInUse) => void;
  readonly clock: Clock;
}

/** A call more or less for so long does no harm, a message for each call would cost both nodes something. */
const TELL_EVERY_MS = 1000;

export class TrunkLines {
  readonly #options: TrunkLinesOptions;
  #partners: LinesInUse = {};
  /** Since when, by trunk; of the last look. */
  #full: ReadonlyMap<string, number> = new Map();
  #isStopped = false;

  constructor(options: TrunkLinesOptions) {
    this.#options = options;
  }

  start(): void {
    void this.#look();
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Of this node. */
  get inUse(): LinesInUse {
    const lines: Record<string, number> = {};
    for (const trunkId of trunksOf(this.#options.calls())) lines[trunkId] = (lines[trunkId] ?? 0) + 1;
    return lines;
  }

  onPartner(lines: LinesInUse): void {
    this.#partners = lines;
  }

  /** For an ordinary call. */
  isFull(trunkId: string): boolean {
    return this.#findFull(this.inUse).has(trunkId);
  }

  /** Ordinary calls have found no line since then. Wall clock. */
  fullSinceWallMs(trunkId: string): number | undefined {
    return this.#full.get(trunkId);
  }

  /** @returns each trunk with its backups behind it, those that answer first; for an ordinary call none that is full */
  choose(trunkIds: readonly string[], isEmergency: boolean): readonly string[] {
    const { watch } = this.#options;
    const all = [...new Set(trunkIds.flatMap((id) => [id, ...this.#backupsOf(id)]))];
    const full = this.#findFull(this.inUse);
    const free = watch.inOrder(all.filter((id) => !full.has(id)));
    return isEmergency ? [...free, ...watch.inOrder(all.filter((id) => full.has(id)))] : free;
  }

  /** No backup leads back to where it began (firmware-config/validate/check-telephony.ts). */
  #backupsOf(trunkId: string): readonly string[] {
    const backups = this.#options.trunks.filter(({ backupFor }) => backupFor === trunkId);
    return backups.flatMap(({ id }) => [id, ...this.#backupsOf(id)]);
  }

  #findFull(own: LinesInUse): ReadonlySet<string> {
    const { trunks, reserve, isPartnerThere } = this.#options;
    // The calls of a partner that has died are ours, or gone.
    const partners = isPartnerThere() ? this.#partners : {};
    const full = trunks.filter(({ id, callsMax, isEmergencyTrunk }) => {
      const forOrdinary = isEmergencyTrunk ? Math.max(1, callsMax - reserve) : callsMax;
      return (own[id] ?? 0) + (partners[id] ?? 0) >= forOrdinary;
    });
    return new Set(full.map(({ id }) => id));
  }

  async #look(): Promise<void> {
    const { clock, onTell } = this.#options;
    let told = '{}';
    while (!this.#isStopped) {
      await clock.sleep(TELL_EVERY_MS);
      const lines = this.inUse;
      const full = [...this.#findFull(lines)];
      this.#full = new Map(full.map((id) => [id, this.#full.get(id) ?? clock.wallMs()]));
      const text = JSON.stringify(lines);
      if (text !== told) onTell(lines);
      told = text;
    }
  }
}

function* trunksOf(calls: readonly CallState[]): Generator<string> {
  for (const { caller, other, joining, ringing } of calls) {
    for (const leg of [caller, other, joining?.leg]) if (leg?.party.kind === 'trunk') yield leg.party.trunkId;
    for (const { target } of Object.values(ringing))
      if (target.kind === 'trunk') yield target.trunkIds[0] ?? '';
  }
}
