/**
 * Finds free slots for people who have not been identified. Anyone can open a chat, so equal searches share one answer, and
 * each channel has a budget of searches. A verified patient is served beyond it (docs/adr/0111).
 */
import { dayOf, periodOf, wallMsOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Referenced } from '#cluster/contracts/business.js';
import type { Clinic } from '#cluster/contracts/desk.js';
import type { Slot } from '#cluster/contracts/patient.js';
import { isDueBetween } from '#cluster/rules/appointments/model/visit-time.js';
import { NOON } from '#cluster/rules/assistant/model/time-ranges.js';
import type { FeatureContext } from '../../base/feature.js';
import type { HisParts } from '../his/feature.js';

interface Search {
  readonly doctor: string | undefined;
  /** Only the first slot of each morning and afternoon is wanted. */
  readonly isOverview?: true;
  /** In the order of time, with the minutes since midnight. The end is excluded. */
  readonly windows: readonly { readonly day: string; readonly minutes: readonly [number, number] }[];
}

interface Asker {
  readonly callId: string;
  readonly channel: 'phone' | 'chat';
}

interface Shared {
  readonly clinic: string;
  readonly sinceMs: number;
  readonly slots: Promise<readonly Slot[]>;
}

/** The HIS still decides who gets a slot, so an old answer costs a patient no more than a second choice. */
const SHARED_MS = 15_000;
/** On each node, for one clinic each. */
export const SEARCHES_PER_MINUTE = 30;
/** A specialty with more clinics is searched in the first ones of its table row. */
const CLINICS_MAX = 4;

export class PublicSlots {
  readonly #context: FeatureContext;
  readonly #his: HisParts;
  readonly #shared = new Map<string, Shared>();
  #searches: readonly { readonly channel: Asker['channel']; readonly atMs: number }[] = [];

  constructor(context: FeatureContext, his: HisParts) {
    this.#context = context;
    this.#his = his;
  }

  listClinics(): Promise<readonly Clinic[]> {
    return this.#his.slots.listClinics();
  }

  /**
   * @returns `busy` if the channel's budget is spent and the contact has no verified patient.
   * @throws HIS_NO_INTERFACE, HIS_UNAVAILABLE
   */
  async find(
    { callId, channel }: Asker,
    { clinics, ...search }: Search & { readonly clinics: readonly string[] },
  ): Promise<readonly Referenced<Slot>[] | 'busy'> {
    const nowMs = this.#context.clock.monotonicMs();
    for (const [key, { sinceMs }] of this.#shared) if (nowMs - sinceMs > SHARED_MS) this.#shared.delete(key);
    const wanted = clinics
      .slice(0, CLINICS_MAX)
      .map((clinic) => ({ clinic, key: JSON.stringify([clinic, search]) }));
    const missing = wanted.filter(({ key }) => !this.#shared.has(key));
    if (
      !this.#spend(channel, missing.length, nowMs) &&
      (await this.#his.identity.findLevel(callId)) !== 'verified'
    )
      return 'busy';
    const found = wanted.map(({ clinic, key }) => {
      const shared = this.#shared.get(key) ?? { clinic, sinceMs: nowMs, slots: this.#search(clinic, search) };
      this.#shared.set(key, shared);
      return shared.slots;
    });
    return (await Promise.all(found)).flat().map((slot) => this.#his.slots.offer(slot));
  }

  /** Call this after a write, which has taken or freed a slot of these clinics, or has shown that one is gone. */
  forget(clinics: readonly (string | undefined)[]): void {
    for (const [key, { clinic }] of this.#shared) if (clinics.includes(clinic)) this.#shared.delete(key);
  }

  #spend(channel: Asker['channel'], count: number, nowMs: number): boolean {
    this.#searches = this.#searches.filter(({ atMs }) => nowMs - atMs < MINUTE_MS);
    if (this.#searches.filter((one) => one.channel === channel).length + count > SEARCHES_PER_MINUTE)
      return false;
    this.#searches = [...this.#searches, ...Array.from({ length: count }, () => ({ channel, atMs: nowMs }))];
    return true;
  }

  async #search(departmentCode: string, { doctor, windows, isOverview }: Search): Promise<readonly Slot[]> {
    const { timeZone } = this.#context;
    const at = (day: string, minutes: number): number =>
      wallMsOf(Date.parse(day) + minutes * MINUTE_MS, timeZone);
    const spans = windows.map(({ day, minutes }) => [at(day, minutes[0]), at(day, minutes[1])] as const);
    const [fromWallMs, lastDay] = [spans[0]?.[0], windows.at(-1)?.day];
    if (fromWallMs === undefined || lastDay === undefined) return [];
    const query = { departmentCode, fromWallMs, toWallMs: periodOf([lastDay, lastDay], timeZone).to };
    const halves = new Set<string>();
    const opensHalfDay = ({ startWallMs }: Slot): boolean => {
      const day = dayOf(startWallMs, timeZone);
      const half = `${day} ${String(startWallMs < at(day, NOON))}`;
      return !halves.has(half) && halves.add(half).has(half);
    };
    const { slots } = await this.#his.slots.find(
      { ...query, ...(doctor !== undefined && { doctor }) },
      (slot) =>
        spans.some(([from, to]) => isDueBetween(slot, from, to)) && (!isOverview || opensHalfDay(slot)),
    );
    return slots;
  }
}
