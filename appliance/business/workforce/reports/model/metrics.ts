/** The metrics of a report, derived from its measures. The texts `kpi.<name>` and `kpiHelp.<name>` define them. Pure. */
import { ratiosOf } from '../../../telephony/queue-metrics/model/queue-metrics.js';
import type { Count, Measures } from './measures.js';

export const AGENT_TIMES = ['readyMs', 'busyMs', 'notReadyMs'] as const;
export type AgentTime = Readonly<Record<(typeof AGENT_TIMES)[number], number>>;
export type Figures = Measures & AgentTime;

/** A level is a percentage that has a target, and so is shown rounded down. */
export type Unit = 'count' | 'percent' | 'level' | 'seconds' | 'hours' | 'score';

interface Definition {
  readonly unit: Unit;
  /** Undefined if there is nothing to measure. */
  readonly of: (figures: Figures) => number | undefined;
  /** The segments that the drill-down lists. */
  readonly lists?: Count;
}

const divide = (part: number, whole: number): number | undefined => (whole === 0 ? undefined : part / whole);
const count = (name: Count): Definition => ({ unit: 'count', of: (all) => all[name], lists: name });
const share = (part: Count, whole: Count, lists: Count): Definition => ({
  unit: 'percent',
  of: (all) => divide(100 * all[part], all[whole]),
  lists,
});

const DEFINITIONS = {
  incoming: count('incoming'),
  servedRate: {
    unit: 'percent',
    of: (all) => divide(100 * (all.callsAnswered + all.callsSelfServed), all.incoming - all.callsEndedInIvr),
    lists: 'incoming',
  },
  offered: count('offered'),
  answered: count('answered'),
  abandoned: count('abandoned'),
  callbacks: count('callbacks'),
  serviceLevel: { unit: 'level', of: (all) => ratiosOf(all).serviceLevelPercent, lists: 'offered' },
  abandonment: { unit: 'percent', of: (all) => ratiosOf(all).abandonmentPercent, lists: 'abandoned' },
  asa: { unit: 'seconds', of: (all) => divide(all.answeredWaitMs / 1000, all.answered), lists: 'answered' },
  longestWait: {
    unit: 'seconds',
    of: (all) => (all.offered === 0 ? undefined : all.longestWaitMs / 1000),
    lists: 'offered',
  },
  emergencyInTime: { ...share('emergenciesInTime', 'emergencies', 'emergencies'), unit: 'level' },
  handleTime: {
    unit: 'seconds',
    of: (all) => divide((all.talkMs + all.wrapUpMs) / 1000, all.handled),
    lists: 'handled',
  },
  occupancy: { unit: 'percent', of: (all) => divide(100 * all.busyMs, all.busyMs + all.readyMs) },
  transferRate: share('transferred', 'handled', 'transferred'),
  callbackSuccess: share('callbacksReached', 'callbacksDialled', 'callbacksDialled'),
  expiredTasks: count('expiredTasks'),
  selfService: share('selfServed', 'ivrCalls', 'ivrCalls'),
  repeatRate: share('repeatCalls', 'identifiedCalls', 'repeatCalls'),
  csat: share('satisfied', 'ratings', 'ratings'),
  meanRating: { unit: 'score', of: (all) => divide(all.ratingSum, all.ratings), lists: 'ratings' },
  responseSla: share('responsesInTime', 'responsesDue', 'responsesDue'),
  resolutionSla: share('resolutionsInTime', 'resolutionsDue', 'resolutionsDue'),
  mos: { unit: 'score', of: (all) => divide(all.mosHundredths / 100, all.mosCalls), lists: 'mosCalls' },
  poorQuality: share('poorCalls', 'mosCalls', 'poorCalls'),
} as const satisfies Record<string, Definition>;

export type Metric = keyof typeof DEFINITIONS;
export const METRICS: Readonly<Record<Metric, Definition>> = DEFINITIONS;
export const METRIC_NAMES = Object.keys(METRICS) as readonly Metric[];

/** The figures with which a report begins. */
export const HEADLINES: readonly Metric[] = ['incoming', 'servedRate', 'serviceLevel', 'emergencyInTime'];
export const OTHER_METRICS = METRIC_NAMES.filter((name) => !HEADLINES.includes(name));

const OF_QUEUES: readonly Metric[] = [
  'offered',
  'answered',
  'abandoned',
  'serviceLevel',
  'asa',
  'handleTime',
  'transferRate',
  'csat',
];

/** The columns of each breakdown. A caller who is never answered belongs to no agent. */
export const BREAKDOWNS = {
  departments: ['incoming', ...OF_QUEUES],
  agents: ['answered', 'asa', 'handleTime', 'occupancy', 'transferRate', 'csat', 'mos'],
  channels: OF_QUEUES,
  trend: ['incoming', ...OF_QUEUES],
} as const satisfies Record<string, readonly Metric[]>;

export type Breakdown = keyof typeof BREAKDOWNS;

export function hourText(hour: number): string {
  return `${String(hour).padStart(2, '0')}:00`;
}
