/** Compares the clients' logs with what the site and its peers hold at the end of a run. Pure. */
import { countBy } from '../hospital/count.js';

export const KINDS = [
  'hl7',
  'booking',
  'ticket',
  'optOut',
  'hold',
  'sms',
  'recording',
  'emergency',
  'assistant',
] as const;
export type Kind = (typeof KINDS)[number];

/** `refused` promises that nothing was stored, or says that a patient has not confirmed. After `unknown`, either result is correct. */
export type Outcome = 'acknowledged' | 'refused' | 'unknown';

/** Names one record, such as a ticket by its subject. */
export interface Subject {
  readonly kind: Kind;
  readonly key: string;
}

/** An entry of a client's log: one request, including its retry. */
export interface Attempt extends Subject {
  readonly outcome: Outcome;
  /** When the client learned the outcome, on the host's clock. */
  readonly wallMs: number;
  /** The nodes and their answers, for the person who reads a failure. */
  readonly detail: string;
}

export interface Stored extends Subject {
  readonly copies: number;
  /** The site tells its operator that this SMS may not have been sent. It is never sent again. */
  readonly isUncertain?: boolean;
  /** Explains what happened to an emergency call, for the failure report. */
  readonly evidence?: EmergencyEvidence;
}

/** A booking request that the HIS has received, or a message that the SMS centre has. */
export interface Received extends Subject {
  readonly text: string;
}

export interface SiteLoss {
  /** When the power cut began, and when the last answer from before it can have reached a client. */
  readonly fromWallMs: number;
  readonly toWallMs: number;
  /** As stated in the promotion's report. */
  readonly rpoMs: number;
  readonly areDisksLost: boolean;
}

interface Playback {
  readonly callId: string;
  readonly startedWallMs: number;
  readonly problems: readonly string[];
}

export interface Evidence {
  readonly attempts: readonly Attempt[];
  /** A record that is not listed has no copy. */
  readonly stored: readonly Stored[];
  /** Includes the messages that the site has sent by itself. */
  readonly received: readonly Received[];
  /** One entry for each recording that the site lists. */
  readonly playbacks: readonly Playback[];
  readonly siteLosses: readonly SiteLoss[];
}

export interface Violation extends Subject {
  /** A `lost` emergency is one that fails `isHelpedOrOpen`, and the assistant's `storedAfterRefusal` a write without a yes. */
  readonly problem: 'lost' | 'duplicated' | 'storedAfterRefusal' | 'notSent' | 'sentTwice' | 'doesNotPlay';
  readonly detail: string;
}

export interface Verdict {
  readonly violations: readonly Violation[];
  /** The records that were lost with the primary site's disks, as the RPO allows. */
  readonly lostWithinRpo: readonly Attempt[];
}

/** What an emergency caller has experienced, and what the site lists for that number. */
export interface EmergencyEvidence {
  /** `conversation`: the caller still heard the agent when hanging up, seconds after the answer. */
  readonly heard: 'nothing' | 'agent' | 'conversation';
  /** A callback has been dialled, or waits in a queue. */
  readonly hasCallback: boolean;
  /** The outcome of each entry in the list of emergencies; null while it is open. */
  readonly outcomes: readonly (string | null)[];
}

/**
 * An emergency ends in a conversation, or stays open (ADR 89). An answer alone is no help, and neither is a callback that has
 * only rung. The soak answers no callback and closes no entry, so every other outcome is wrong.
 */
export function isHelpedOrOpen({ heard, hasCallback, outcomes }: EmergencyEvidence): boolean {
  if (heard === 'conversation') return true;
  const isOpen = outcomes.includes(null);
  return heard === 'agent' ? isOpen || outcomes.includes('conversation') : isOpen && hasCallback;
}

const idOf = ({ kind, key }: Subject): string => `${kind} ${key}`;

/** A call rings without waiting for the store, so its record is this far behind. Other clients are answered after the write. */
const RINGING_LEAD_MS = 200;

function isWithinRpo(
  { kind, wallMs }: Attempt,
  { fromWallMs, toWallMs, rpoMs, areDisksLost }: SiteLoss,
): boolean {
  const leadMs = kind === 'emergency' ? RINGING_LEAD_MS : 0;
  return areDisksLost && wallMs >= fromWallMs - rpoMs - leadMs && wallMs <= toWallMs;
}

/** The talk that makes a recording due: a segment lasts 2 s, and the other nodes fetch it a second later. */
export const OWED_AFTER_MS = 4000;

/** A recording's index entry can reach the DR node before its audio. A copy that exists must always play. */
function isLostBeforeOwed({ startedWallMs, problems }: Playback, loss: SiteLoss): boolean {
  const isYoung = startedWallMs > loss.fromWallMs - OWED_AFTER_MS && startedWallMs <= loss.toWallMs;
  return loss.areDisksLost && isYoung && problems.every((problem) => problem.includes('node d has no copy'));
}

function findStoreProblem({ outcome }: Attempt, copies: number): Violation['problem'] | undefined {
  if (copies > 1) return 'duplicated';
  if (outcome === 'acknowledged' && copies === 0) return 'lost';
  return outcome === 'refused' && copies === 1 ? 'storedAfterRefusal' : undefined;
}

/** A booking is acknowledged after the HIS has answered, and an SMS before it is sent. */
function mustBeReceived({ kind, outcome }: Attempt, stored: Stored | undefined): boolean {
  if (kind === 'booking') return outcome === 'acknowledged';
  return kind === 'sms' && stored !== undefined && stored.copies > 0 && stored.isUncertain !== true;
}

function findSentTwice(received: readonly Received[]): readonly Violation[] {
  const messageOf = (message: Received): string => `${idOf(message)} ${message.text}`;
  const counts = countBy(received, messageOf);
  const distinct = new Map(received.map((message) => [messageOf(message), message]));
  return [...distinct].flatMap(([message, { kind, key, text }]) => {
    const count = counts.get(message) ?? 0;
    return count > 1 ? { kind, key, problem: 'sentTwice', detail: `${String(count)} times: ${text}` } : [];
  });
}

export function decideVerdict({ attempts, stored, received, playbacks, siteLosses }: Evidence): Verdict {
  const storedById = new Map(stored.map((one) => [idOf(one), one]));
  const receivedIds = new Set(received.map(idOf));
  const violations = [...findSentTwice(received)];
  const lostWithinRpo: Attempt[] = [];
  for (const attempt of attempts) {
    const { kind, key, outcome, wallMs } = attempt;
    const found = storedById.get(idOf(attempt));
    const copies = found?.copies ?? 0;
    const detail = `${String(copies)} stored; ${outcome} at ${new Date(wallMs).toISOString()} (${attempt.detail})`;
    const problem = findStoreProblem(attempt, copies);
    if (problem === 'lost' && siteLosses.some((loss) => isWithinRpo(attempt, loss)))
      lostWithinRpo.push(attempt);
    else if (problem !== undefined) violations.push({ kind, key, problem, detail });
    if (mustBeReceived(attempt, found) && !receivedIds.has(idOf(attempt)))
      violations.push({ kind, key, problem: 'notSent', detail });
  }
  for (const playback of playbacks) {
    const { callId: key, startedWallMs: wallMs, problems } = playback;
    const detail = problems.join(', ');
    if (problems.length === 0) continue;
    if (siteLosses.some((loss) => isLostBeforeOwed(playback, loss)))
      lostWithinRpo.push({ kind: 'recording', key, wallMs, outcome: 'unknown', detail });
    else violations.push({ kind: 'recording', key, problem: 'doesNotPlay', detail });
  }
  return { violations, lostWithinRpo };
}
