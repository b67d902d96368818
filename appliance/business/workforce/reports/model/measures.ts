/**
 * The additive measures of a report, as SQL over `report_segments`. The roll-ups count the rows that match a condition,
 * and the drill-down lists the same rows, so the two always agree. Pure.
 */
import { POOR_MOS } from '#cluster/schema/diagnosis.js';
import {
  DEFAULT_TARGETS,
  SHORT_ABANDON_SECONDS,
} from '../../../telephony/queue-metrics/model/queue-metrics.js';
import { STORED_OUTCOMES, type CallOutcome } from './call-outcomes.js';

export const SATISFIED_SCORE_MIN = 4;
/** The upper limits of the classes of the waiting-time distribution. One more class holds the longer waits. */
export const WAIT_LIMITS_SECONDS = [10, 20, 30, 60, 120, 300] as const;

const QUEUED = "kind = 'queue'";
const ANSWERED = `${QUEUED} AND outcome = 'answered'`;
const HUNG_UP = `${QUEUED} AND outcome = 'abandoned'`;
const IS_SHORT = `wait_ms < ${String(SHORT_ABANDON_SECONDS * 1000)}`;

/** Only the first segment of an incoming call has `used_ivr`. Older segments also have it for the second CDR of a call, as `transferred`. */
const INCOMING = "used_ivr IS NOT NULL AND outcome <> 'transferred'";
const listOf = (words: readonly string[]): string => `('${words.join("', '")}')`;
const BY_OUTCOME = {
  ...Object.fromEntries(
    Object.entries(STORED_OUTCOMES).map(([name, stored]) => [
      name,
      `outcome IN ${listOf(stored)} AND ${INCOMING}`,
    ]),
  ),
  callsFailed: `outcome NOT IN ${listOf(Object.values(STORED_OUTCOMES).flat())} AND ${INCOMING}`,
} as Readonly<Record<CallOutcome, string>>;

export const COUNTS = {
  incoming: INCOMING,
  ...BY_OUTCOME,
  offered: QUEUED,
  answered: ANSWERED,
  answeredInTime: `${ANSWERED} AND wait_ms <= target_ms`,
  abandoned: `${HUNG_UP} AND NOT ${IS_SHORT}`,
  shortAbandoned: `${HUNG_UP} AND ${IS_SHORT}`,
  callbacks: `${QUEUED} AND outcome = 'callback'`,
  handled: 'talk_ms IS NOT NULL',
  transferred: 'transferred_to IS NOT NULL',
  emergencies: `emergency_wait_ms IS NOT NULL AND NOT (${HUNG_UP} AND ${IS_SHORT})`,
  emergenciesInTime: `${ANSWERED} AND emergency_wait_ms <= ${String(DEFAULT_TARGETS.emergency.seconds * 1000)}`,
  identifiedCalls: 'is_repeat IS NOT NULL',
  repeatCalls: 'is_repeat = 1',
  ivrCalls: 'used_ivr = 1',
  selfServed: "used_ivr = 1 AND outcome IN ('selfServed', 'selfService')",
  callbacksDialled: "kind = 'callback'",
  callbacksReached: "kind = 'callback' AND outcome = 'answered'",
  expiredTasks: "kind = 'expired'",
  ratings: 'score IS NOT NULL',
  satisfied: `score >= ${String(SATISFIED_SCORE_MIN)}`,
  responsesDue: 'is_response_in_time IS NOT NULL',
  responsesInTime: 'is_response_in_time = 1',
  resolutionsDue: 'is_resolution_in_time IS NOT NULL',
  resolutionsInTime: 'is_resolution_in_time = 1',
  mosCalls: 'mos IS NOT NULL',
  poorCalls: `mos < ${String(POOR_MOS)}`,
  demoRows: 'period_wall_ms IS NULL',
} as const;

export const countWhere = (condition: string): string => `COUNT(*) FILTER (WHERE ${condition})`;
export const sumOf = (value: string): string => `COALESCE(SUM(${value}), 0)`;

const AMOUNTS = {
  answeredWaitMs: sumOf(`iif(${ANSWERED}, wait_ms, 0)`),
  longestWaitMs: 'COALESCE(MAX(wait_ms), 0)',
  talkMs: sumOf('talk_ms'),
  wrapUpMs: sumOf('wrap_up_ms'),
  ratingSum: sumOf('score'),
  mosHundredths: sumOf('CAST(round(mos * 100) AS INTEGER)'),
  /** Above 0 only in a day that was rolled up before calls had outcomes. */
  rowsWithoutOutcomes: '0',
} as const;

export type Count = keyof typeof COUNTS;
export const COUNT_NAMES = Object.keys(COUNTS) as readonly Count[];
type Measure = Count | keyof typeof AMOUNTS;
export type Measures = Readonly<Record<Measure, number>>;

/** The SQL aggregate of each measure. */
export const AGGREGATES = {
  ...Object.fromEntries(Object.entries(COUNTS).map(([name, condition]) => [name, countWhere(condition)])),
  ...AMOUNTS,
} as Readonly<Record<Measure, string>>;

export const MEASURES = Object.keys(AGGREGATES) as readonly Measure[];

/** The condition of each class of the waiting-time distribution. */
export const WAIT_CLASSES: readonly string[] = [...WAIT_LIMITS_SECONDS, undefined].map((limit, at) => {
  const previous = WAIT_LIMITS_SECONDS[at - 1];
  const above = previous === undefined ? [] : [`wait_ms > ${String(previous * 1000)}`];
  const below = limit === undefined ? [] : [`wait_ms <= ${String(limit * 1000)}`];
  return [QUEUED, ...above, ...below].join(' AND ');
});

export function sumMeasures(all: readonly Measures[]): Measures {
  const combine = (name: Measure): number =>
    all.reduce(
      (total, one) => (name === 'longestWaitMs' ? Math.max(total, one[name]) : total + one[name]),
      0,
    );
  return Object.fromEntries(MEASURES.map((name) => [name, combine(name)])) as Measures;
}
