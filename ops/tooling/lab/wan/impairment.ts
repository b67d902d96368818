/**
 * Decides what a WAN link does to a packet. Pure; the shuttle executes the decision.
 *
 * Packet order is preserved: leased lines and tunnels add jitter without reordering, and a reordering link would test
 * TCP more than the product.
 */
import type { Rng } from '#cluster/base/rng.js';

/** Impairment of one link, the same in both directions. */
export interface Impairment {
  /** One-way delay in ms; a round trip takes twice this. */
  readonly delayMs: number;
  /** Upper bound of a uniformly distributed extra delay. */
  readonly jitterMs: number;
  /** Independent packet loss, in percent. */
  readonly lossPercent: number;
  /** Drops all packets. */
  readonly cut: boolean;
}

/** A 30 ms round trip, as between two cities a few hundred kilometres apart. */
export const DEFAULT_IMPAIRMENT: Impairment = { delayMs: 15, jitterMs: 0, lossPercent: 0, cut: false };

export const NO_IMPAIRMENT: Impairment = { ...DEFAULT_IMPAIRMENT, delayMs: 0 };

export function isImpaired({ delayMs, jitterMs, lossPercent, cut }: Impairment): boolean {
  return cut || delayMs > 0 || jitterMs > 0 || lossPercent > 0;
}

/** Returns the packet's departure time on the clock of `nowMs`, or undefined if it is lost. */
export function decideDeparture(
  link: Impairment,
  lastDepartureMs: number,
  nowMs: number,
  rng: Rng,
): number | undefined {
  if (link.cut) return undefined;
  if (link.lossPercent > 0 && rng.fraction() * 100 < link.lossPercent) return undefined;
  const jitterMs = link.jitterMs > 0 ? rng.fraction() * link.jitterMs : 0;
  return Math.max(nowMs + link.delayMs + jitterMs, lastDepartureMs);
}

const LIMITS = { delayMs: 5000, jitterMs: 5000, lossPercent: 100 } as const;

/** Returns the merged impairment, or an error message that names the invalid field. */
export function mergeImpairment(
  current: Impairment,
  change: Readonly<Record<string, unknown>>,
): Impairment | string {
  const merged = { ...current };
  for (const field of ['delayMs', 'jitterMs', 'lossPercent'] as const) {
    const value = change[field];
    if (value === undefined) continue;
    if (typeof value !== 'number' || !(value >= 0 && value <= LIMITS[field])) {
      return `${field} must be a number from 0 to ${String(LIMITS[field])}`;
    }
    merged[field] = value;
  }
  const { cut } = change;
  if (cut !== undefined && typeof cut !== 'boolean') return 'cut must be true or false';
  return cut === undefined ? merged : { ...merged, cut };
}
