/** Derives the segments of an ended call from its CDR. Pure. */
import { QUARTER_HOUR_MS } from '#cluster/base/calendar.js';
import {
  VISIT_STEPS,
  visitsOf,
  type QueueVisit,
} from '../../../telephony/queue-metrics/model/queue-visits.js';
import type { Segment } from './segment.js';

/** The CDR steps that `segmentsOfCall` needs. */
export const SEGMENT_STEPS = [
  ...VISIT_STEPS,
  'opened',
  'transferRequested',
  'ivrStep',
  'ivrExit',
  'surveyStarted',
  'handedOver',
  'missedCallExpired',
  'ended',
] as const;

/**
 * `subject` is the step's department or agent, the flow's result for `ivrExit`, and the dialled number's department for `ended`.
 * `trunk` is set if the party of the step is external.
 */
type Step = readonly [
  kind: (typeof SEGMENT_STEPS)[number],
  wallMs: number,
  subject: string | null,
  trunk: string | null,
];

export interface EndedCall {
  readonly callId: string;
  readonly direction: string;
  readonly department: string | null;
  readonly agent: string | null;
  readonly isEmergency: boolean;
  readonly openedWallMs: number;
  /** Known even if the `answered` step is still in the journal of a failed node. */
  readonly answeredWallMs: number | null;
  readonly endedWallMs: number;
  readonly endReason: string;
  readonly mos: number | null;
  readonly disposition: string | null;
  readonly enquiry: string | null;
  /** Whether the same number had called in the previous 24 hours. Null if the number is unknown. */
  readonly isRepeat: boolean | null;
  /** In time order. */
  readonly steps: readonly Step[];
  readonly wrapUps: readonly (readonly [agentId: string, ms: number])[];
}

export interface QueueRules {
  targetMsOf(departmentId: string): number;
  isEmergency(departmentId: string): boolean;
}

type Draft = Omit<Segment, 'contactId' | 'part' | 'channel'>;

const findStep = ({ steps }: EndedCall, wanted: Step[0]): Step | undefined =>
  steps.find(([kind]) => kind === wanted);

/** Measures the conversation that begins with an `answered` step. It ends with a transfer, a requeue, a survey or the call. */
function conversationFrom(call: EndedCall, answer: Step): Pick<Segment, 'talkMs' | 'transferredTo'> {
  const later = call.steps.slice(call.steps.indexOf(answer) + 1);
  const nextAnswer = later.find(([kind]) => kind === 'answered');
  let transfer: Step | undefined;
  let queued: Step | undefined;
  for (const step of later) {
    const [kind] = step;
    if (step === nextAnswer) break;
    if (kind === 'transferRequested') transfer = step;
    else if (kind === 'queued') queued ??= step;
    else if (kind === 'transferFailed' || kind === 'emergencyUndone' || kind === 'phoneRecovered')
      [transfer, queued] = [undefined, undefined];
  }
  const survey = later.find(([kind]) => kind === 'surveyStarted');
  const endWallMs = (transfer ?? queued ?? nextAnswer ?? survey)?.[1] ?? call.endedWallMs;
  return {
    talkMs: Math.max(0, endWallMs - answer[1]),
    transferredTo: transfer === undefined ? undefined : (queued?.[2] ?? ''),
  };
}

/** Finds the visit in which the caller first waited as an emergency, and the length of that wait. */
function findEmergencyWait(
  call: EndedCall,
  visits: readonly QueueVisit[],
  rules: QueueRules,
): readonly [QueueVisit, number] | undefined {
  if (!call.isEmergency) return undefined;
  const raisedWallMs = call.steps.findLast(([kind]) => kind === 'emergencyRaised')?.[1];
  for (const visit of visits) {
    const endWallMs = visit.queuedWallMs + visit.waitMs;
    if (raisedWallMs !== undefined && endWallMs >= raisedWallMs)
      return [visit, endWallMs - Math.max(raisedWallMs, visit.queuedWallMs)];
  }
  const queued = visits.find(({ departmentId }) => rules.isEmergency(departmentId));
  // An emergency that was raised during a conversation involves no wait.
  const visit = queued ?? (raisedWallMs === undefined ? visits[0] : undefined);
  return visit === undefined ? undefined : [visit, visit.waitMs];
}

function draftIncoming(call: EndedCall, rules: QueueRules): readonly Draft[] {
  const steps = call.steps.flatMap(([kind, wallMs, subject]) => {
    const known = VISIT_STEPS.find((one) => one === kind);
    return known === undefined ? [] : [[known, wallMs, subject] as const];
  });
  const visits = visitsOf({ ...call, steps });
  const [emergencyVisit, emergencyWaitMs] = findEmergencyWait(call, visits, rules) ?? [];
  const answers = new Set(call.steps.filter(([kind]) => kind === 'answered'));
  const queued = visits.map((visit): Draft => {
    const { departmentId, queuedWallMs, waitMs, outcome, agentId } = visit;
    const answer = [...answers].find(
      ([, wallMs]) => outcome === 'answered' && wallMs >= queuedWallMs + waitMs,
    );
    if (answer !== undefined) answers.delete(answer);
    return {
      kind: 'queue',
      wallMs: queuedWallMs,
      department: departmentId,
      agent: agentId ?? '',
      outcome,
      waitMs,
      targetMs: rules.targetMsOf(departmentId),
      emergencyWaitMs: visit === emergencyVisit ? emergencyWaitMs : undefined,
      ...(answer !== undefined && agentId !== null ? conversationFrom(call, answer) : {}),
    };
  });
  // The wait of a call that another node has handed over is counted at that node.
  const handedOverTo = findStep(call, 'handedOver') && (call.department ?? '');
  const direct = [...answers].flatMap((answer): Draft[] => {
    const [, wallMs, agent] = answer;
    const department =
      visits.findLast(({ queuedWallMs }) => queuedWallMs <= wallMs)?.departmentId ?? handedOverTo;
    if (agent === null || department === undefined) return [];
    return [
      { kind: 'direct', wallMs, department, agent, outcome: 'answered', ...conversationFrom(call, answer) },
    ];
  });
  return [...queued, ...direct];
}

/** Each external party that Wardline has dialled uses a trunk channel from its answer until the call ends. */
function draftOutgoing(call: EndedCall): readonly Draft[] {
  const { direction, department, agent, openedWallMs, endedWallMs } = call;
  // An automated call has a CDR only if it was answered, and no step for the answer.
  const answerKinds = direction === 'outbound' ? ['answered', 'opened'] : ['answered'];
  const answers = call.steps.filter(([kind, , , trunk]) => answerKinds.includes(kind) && trunk !== null);
  const party = { department: department ?? '', agent: '' };
  const drafts = answers.map(([, wallMs, , trunk]): Draft => ({
    ...party,
    kind: 'outbound',
    wallMs,
    outcome: 'answered',
    trunk: trunk ?? undefined,
    trunkFromWallMs: wallMs,
    trunkMs: Math.max(0, endedWallMs - wallMs),
  }));
  if (direction !== 'outbound' || department === null || agent === null) return drafts;
  // A call that began as an ordinary outgoing call has a department only after a transfer to a queue.
  if (call.steps.some(([kind]) => kind === 'queued')) return drafts;
  const [answer] = answers;
  const callback: Draft = {
    ...party,
    outcome: 'unanswered',
    ...drafts[0],
    ...(answer === undefined ? {} : conversationFrom(call, answer)),
    kind: 'callback',
    wallMs: openedWallMs,
    agent,
  };
  return [callback, ...drafts.slice(1)];
}

/** Returns a value that `callOutcomeOf` classifies, or `transferred` if another CDR continues the call. */
function decideOutcome(call: EndedCall): string {
  const { answeredWallMs, endReason, steps } = call;
  if (answeredWallMs !== null || findStep(call, 'answered') !== undefined) return 'answered';
  const results = steps.flatMap(([kind, , result]) => (kind === 'ivrExit' ? (result ?? []) : []));
  const isInIvr = endReason === 'selfService';
  if (endReason === 'closed' || (isInIvr && results.includes('closed'))) return 'closed';
  if (findStep(call, 'callbackRequested') ?? findStep(call, 'voicemailStarted')) return 'callback';
  if (!isInIvr) return endReason;
  if (results.includes('served')) return 'selfServed';
  return results.length > 0 ? 'leftIvr' : endReason;
}

/** Makes the first segment of an incoming call stand for the whole call. Usually its first queue visit can. */
function withWholeCall(call: EndedCall, drafts: readonly Draft[]): readonly Draft[] {
  const { direction, openedWallMs, endedWallMs } = call;
  if (direction !== 'inbound' || findStep(call, 'handedOver') !== undefined) return drafts;
  const outcome = decideOutcome(call);
  if (outcome === 'transferred') return [];
  const whole = {
    enquiry: call.enquiry ?? '',
    usedIvr: (findStep(call, 'ivrStep') ?? findStep(call, 'ivrExit')) !== undefined,
    isRepeat: call.isRepeat ?? undefined,
    trunk: findStep(call, 'opened')?.[3] ?? '',
    trunkFromWallMs: openedWallMs,
    trunkMs: Math.max(0, endedWallMs - openedWallMs),
  };
  const [first, ...later] = drafts;
  const periodAt = (wallMs: number): number => Math.floor(wallMs / QUARTER_HOUR_MS);
  if (first?.outcome === outcome && periodAt(first.wallMs) === periodAt(openedWallMs))
    return [{ ...first, ...whole }, ...later];
  const department = first?.department ?? call.department ?? findStep(call, 'ended')?.[2] ?? '';
  const agent = findStep(call, 'answered')?.[2] ?? '';
  return [{ kind: 'unqueued', wallMs: openedWallMs, department, agent, outcome, ...whole }, ...drafts];
}

function draftExpiry(call: EndedCall): readonly Draft[] {
  if (findStep(call, 'missedCallExpired') === undefined) return [];
  return [
    {
      kind: 'expired',
      wallMs: call.openedWallMs,
      department: call.department ?? '',
      agent: '',
      outcome: 'unanswered',
    },
  ];
}

/** A call between two seats has no segments. */
export function segmentsOfCall(call: EndedCall, rules: QueueRules): readonly Segment[] {
  const drafts = [
    ...withWholeCall(call, draftIncoming(call, rules)),
    ...draftOutgoing(call),
    ...draftExpiry(call),
  ];
  const handled = drafts.filter(({ talkMs }) => talkMs !== undefined);
  return drafts.map((draft, part) => {
    const isAgentsLast = handled.findLast(({ agent }) => agent === draft.agent) === draft;
    const wrapUps = call.wrapUps.filter(([agent]) => agent === draft.agent);
    return {
      ...draft,
      contactId: call.callId,
      part,
      channel: 'voice',
      mos: part === 0 ? (call.mos ?? undefined) : undefined,
      wrapUpMs: isAgentsLast ? wrapUps.reduce((total, [, ms]) => total + ms, 0) : undefined,
      disposition: draft === handled.at(-1) ? (call.disposition ?? '') : undefined,
    };
  });
}
