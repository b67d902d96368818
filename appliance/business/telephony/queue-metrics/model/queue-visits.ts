/**
 * Derives queue visits from a call's CDR. A visit is one wait for an agent, and the unit in which all queue metrics are
 * counted. A call that is transferred to a second queue has two. Pure.
 */

/** `callback` includes voicemail. `unanswered` means that Wardline ended the wait: a timeout, closing time or a fault. */
type VisitOutcome = 'answered' | 'abandoned' | 'callback' | 'unanswered';

export interface QueueVisit {
  /** The department that was asked for. An overflow does not change it; a move by DTMF digit or keyword does. */
  readonly departmentId: string;
  readonly queuedWallMs: number;
  /** Includes ringing, but not an IVR flow or a completed recording notice. */
  readonly waitMs: number;
  readonly outcome: VisitOutcome;
  /** The agent who answered. */
  readonly agentId: string | null;
}

/** The CDR steps that `visitsOf` needs. */
export const VISIT_STEPS = [
  'queued',
  'moved',
  'recordingConsent',
  'answered',
  'callbackRequested',
  'voicemailStarted',
  'transferFailed',
  'emergencyRaised',
  'emergencyUndone',
  'phoneRecovered',
] as const;

export interface QueuedCall {
  /** In time order. `subject` is the step's department or agent. */
  readonly steps: readonly (readonly [
    kind: (typeof VISIT_STEPS)[number],
    wallMs: number,
    subject: string | null,
  ])[];
  readonly endedWallMs: number | null;
  readonly endReason: string | null;
}

/** A caller who hangs up after a transfer to a queue has the end reason `completed`. */
const CALLER_HUNG_UP = ['abandoned', 'completed'];

/** Returns the finished visits. A caller who is still waiting has no outcome yet and is not counted. */
export function visitsOf({ steps, endedWallMs, endReason }: QueuedCall): readonly QueueVisit[] {
  const visits: QueueVisit[] = [];
  let open: Pick<QueueVisit, 'departmentId' | 'queuedWallMs'> | undefined;
  let isRaisedInQueue = false;
  const finish = (outcome: VisitOutcome, wallMs: number, agentId: string | null = null): void => {
    // The two times may come from the clocks of different nodes.
    if (open !== undefined)
      visits.push({ ...open, waitMs: Math.max(0, wallMs - open.queuedWallMs), outcome, agentId });
    open = undefined;
    isRaisedInQueue = false;
  };
  const noticeAt = steps.findIndex(([kind]) => kind === 'recordingConsent');
  for (const [at, [kind, wallMs, subject]] of steps.entries())
    switch (kind) {
      case 'queued':
      case 'moved':
        open = { departmentId: subject ?? '', queuedWallMs: open?.queuedWallMs ?? wallMs };
        break;
      case 'recordingConsent':
        // The ACD gets a queued call only after the recording notice, so no agent could have answered it earlier.
        if (open !== undefined && at === noticeAt && steps[at - 1]?.[0] === 'queued')
          open = { ...open, queuedWallMs: wallMs };
        break;
      case 'answered':
        finish('answered', wallMs, subject);
        break;
      case 'callbackRequested':
      case 'voicemailStarted':
        finish('callback', wallMs);
        break;
      case 'transferFailed':
        finish('unanswered', wallMs);
        break;
      case 'emergencyRaised':
        isRaisedInQueue = open !== undefined;
        break;
      case 'phoneRecovered':
        open = undefined;
        break;
      case 'emergencyUndone':
        // An agent has cancelled an escalation and continues the conversation.
        if (visits.length > 0 && !isRaisedInQueue) open = undefined;
    }
  if (endedWallMs !== null)
    finish(CALLER_HUNG_UP.includes(endReason ?? '') ? 'abandoned' : 'unanswered', endedWallMs);
  return visits;
}
