/**
 * The definitions of the queue metrics, for every page and report. Counts can be added across departments and intervals,
 * so store or cache those and derive the ratios last. Pure.
 */
import type { QueueVisit } from './queue-visits.js';

/** Answer `percent` of the calls within `seconds`. */
export interface ServiceTarget {
  readonly percent: number;
  readonly seconds: number;
}

/** The usual 80/20, and China's national target for calls to 120. */
export const DEFAULT_TARGETS = {
  regular: { percent: 80, seconds: 20 },
  emergency: { percent: 95, seconds: 10 },
} as const satisfies Record<string, ServiceTarget>;

/** A caller who hangs up sooner has probably misdialled, and counts against neither service level nor abandonment. */
export const SHORT_ABANDON_SECONDS = 5;

export const INTERVAL_MS = 30 * 60_000;

export interface QueueCounts {
  /** Finished visits, whatever their outcome. */
  readonly offered: number;
  readonly answered: number;
  readonly answeredInTime: number;
  /** Without the short abandons. */
  readonly abandoned: number;
  readonly shortAbandoned: number;
  readonly callbacks: number;
  /** The sum of the waits of the answered visits. */
  readonly answeredWaitMs: number;
  readonly longestWaitMs: number;
}

export function countVisit({ outcome, waitMs }: QueueVisit, target: ServiceTarget): QueueCounts {
  const isAnswered = outcome === 'answered';
  const isShort = waitMs < SHORT_ABANDON_SECONDS * 1000;
  return {
    offered: 1,
    answered: Number(isAnswered),
    answeredInTime: Number(isAnswered && waitMs <= target.seconds * 1000),
    abandoned: Number(outcome === 'abandoned' && !isShort),
    shortAbandoned: Number(outcome === 'abandoned' && isShort),
    callbacks: Number(outcome === 'callback'),
    answeredWaitMs: isAnswered ? waitMs : 0,
    longestWaitMs: waitMs,
  };
}

export function sumCounts(all: readonly QueueCounts[]): QueueCounts {
  const sum = (name: keyof QueueCounts): number => all.reduce((total, one) => total + one[name], 0);
  return {
    offered: sum('offered'),
    answered: sum('answered'),
    answeredInTime: sum('answeredInTime'),
    abandoned: sum('abandoned'),
    shortAbandoned: sum('shortAbandoned'),
    callbacks: sum('callbacks'),
    answeredWaitMs: sum('answeredWaitMs'),
    longestWaitMs: all.reduce((longest, one) => Math.max(longest, one.longestWaitMs), 0),
  };
}

/** Each is undefined if its denominator is zero. */
export interface QueueRatios {
  readonly serviceLevelPercent: number | undefined;
  readonly abandonmentPercent: number | undefined;
  /** Average speed of answer. */
  readonly asaMs: number | undefined;
}

export function ratiosOf(counts: QueueCounts): QueueRatios {
  const counted = counts.offered - counts.shortAbandoned;
  const percentOf = (count: number): number | undefined =>
    counted === 0 ? undefined : (100 * count) / counted;
  return {
    serviceLevelPercent: percentOf(counts.answeredInTime),
    abandonmentPercent: percentOf(counts.abandoned),
    asaMs: counts.answered === 0 ? undefined : counts.answeredWaitMs / counts.answered,
  };
}

export function isBelowTarget(counts: QueueCounts, target: ServiceTarget): boolean {
  return (ratiosOf(counts).serviceLevelPercent ?? target.percent) < target.percent;
}
