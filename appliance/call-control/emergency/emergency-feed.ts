/**
 * Reports this node's emergency calls to the list of emergencies (docs/developer/emergency-list.md). An entry opens when a call becomes
 * an emergency, and closes only if the call ends with an outcome. A crash therefore needs no report: it leaves the entry open.
 */
import { createHash } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import {
  AGENT_OWNER,
  isAgentOutcome,
  type EmergencyOutcome,
  type EmergencyReport,
  type NewEmergency,
} from '#cluster/schema/emergencies.js';
import type { Acd } from '../acd/acd.js';
import type { CallEvents } from '../calls/call-events.js';
import { findEmergencyLeg } from '../calls/model/call-attendance.js';
import { hasTalked } from '../calls/model/call-outcome.js';
import type { CallOrigin, CallState, EmergencyOutcome as CallOutcome } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { isOfferedByOtherNode } from '../calls/model/tie-trunk.js';
import type { PossibleCopies } from './possible-copies.js';

interface EmergencyFeedOptions {
  readonly events: CallEvents;
  readonly acd: Pick<Acd, 'state'>;
  readonly normalise: (number: string) => string;
  readonly findExtension: (seatId: string) => string | undefined;
  readonly findAgentId: (seatId: string) => string | undefined;
  readonly copies: Pick<PossibleCopies, 'isAttached'>;
  readonly report: (report: EmergencyReport<NewEmergency>) => void;
  readonly clock: Clock;
}

const CALLBACK_INTERVAL_MS = 2000;

/** Far more than the seats, each of which can still speak of its last call. */
const ENDED_MAX = 1000;

type Report = EmergencyReport<NewEmergency>;

export interface EndedEmergency {
  readonly report: Report;
  readonly origin?: CallOrigin | undefined;
  readonly isCallback?: boolean;
}

/** Anyone can present a number, so a nuisance caller says nothing about its other calls, unless Wardline has dialled it. */
function coversNumber({ kind }: CallOutcome, isCallback = false): boolean {
  return kind !== 'nuisance' || isCallback;
}

function dropOldest(ended: Map<string, unknown>): void {
  const [oldestId = ''] = ended.keys();
  if (ended.size > ENDED_MAX) ended.delete(oldestId);
}

function outcomeOf({ kind }: CallOutcome): EmergencyOutcome {
  return kind === 'closed' ? 'endedByAgent' : kind;
}

/** Returns the outcome that closes the call's entry, if the call has ended with one or is no longer an emergency. */
function findOutcome(call: CallState): CallOutcome | 'withdrawn' | undefined {
  const { name, emergencyOutcome: outcome, word: givenOutcome, callback, answeredWallMs } = call;
  if (outcome === undefined)
    return name === 'ended' || isUrgent(call) ? undefined : (givenOutcome ?? 'withdrawn');
  if (callback === undefined) return outcome;
  // Only the agent knows whether a callback has reached the patient or a mailbox.
  if (outcome.kind === 'conversation') return undefined;
  // A new call from the same number cancels a callback, and the agent of that call says whether it is the same patient.
  return outcome.kind === 'moved' && answeredWallMs === undefined ? undefined : outcome;
}

export class EmergencyFeed {
  readonly #options: EmergencyFeedOptions;
  readonly #stopping = new AbortController();
  /** The last report about each live call, keyed by call ID. */
  readonly #reports = new Map<string, Report>();
  /** The emergency calls that a person has had and that have ended, keyed by call ID, oldest first. */
  readonly #ended = new Map<string, EndedEmergency>();
  /** The entries of possible copies, keyed by `doubtId`, oldest first. */
  readonly #possibleCopyIds = new Map<string, string>();
  /** The entries whose callbacks were in the queue at the last look. */
  #calledBackIds: ReadonlySet<string> = new Set();

  constructor(options: EmergencyFeedOptions) {
    this.#options = options;
    for (const name of ['stateChanged', 'ended'] as const)
      options.events.on(name, ({ call }) => {
        this.#follow(call);
      });
    for (const name of ['ended', 'released'] as const)
      options.events.on(name, ({ call }) => this.#reports.delete(call.callId));
  }

  start(): void {
    every(CALLBACK_INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => {
      this.#listCallbacks();
    });
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** Lists an emergency that Wardline could not serve. It may never have had a call session. */
  onRejected(call: CallState): void {
    if (!isOfferedByOtherNode(call))
      this.#options.report({ entry: { ...this.#describe(call), reason: 'rejected' } });
  }

  /** Lists a call that was taken for a copy of Wardline's own, and is not one. It may have ended. */
  list(call: CallState): void {
    if (isUrgent(call)) this.#options.report({ entry: this.#describe(call) });
  }

  /**
   * Asks a person about a call that may have been a copy of Wardline's own. A loop repeats the call each time that our leg is
   * dialled, so the calls with one `doubtId` share an entry, which a later one reopens.
   */
  listPossibleCopy(call: CallState, doubtId: string): void {
    if (!isUrgent(call)) return;
    const id = this.#possibleCopyIds.get(doubtId) ?? call.callId;
    this.#possibleCopyIds.set(doubtId, id);
    dropOldest(this.#possibleCopyIds);
    this.#options.report({ entry: { ...this.#describe(call), id, contactId: id, reason: 'possibleCopy' } });
  }

  /** Returns the emergency to which an outcome for an ended call applies. After a takeover, the call is known from its waiting callback. */
  findEnded(callId: string): EndedEmergency | undefined {
    const {
      callback,
      departmentId = '',
      arrivedWallMs = 0,
    } = Object.values(this.#options.acd.state.entries).find(
      (one) =>
        one.emergency !== undefined && [one.callback?.ofCallId, one.callback?.attemptCallId].includes(callId),
    ) ?? {};
    const entry = callback && this.#entryOf(callback.ofCallId, callback.number, departmentId, arrivedWallMs);
    return this.#ended.get(callId) ?? (entry && { report: { entry } });
  }

  /** @param ended From `findEnded`. */
  close({ report, isCallback }: EndedEmergency, outcome: CallOutcome): void {
    const covered = coversNumber(outcome, isCallback) ? report : { entry: report.entry };
    this.#options.report({ ...covered, closing: this.#closingOf(outcome) });
  }

  #follow(call: CallState): void {
    if (this.#options.copies.isAttached(call)) return;
    const { callId, name, answeredWallMs, callback, openedWallMs } = call;
    const last = this.#reports.get(callId);
    const next = this.#decide(call, last);
    if (next !== undefined) {
      this.#reports.set(callId, next);
      this.#options.report(next);
    }
    const entry = (next ?? last)?.entry;
    if (name !== 'ended' || entry === undefined || (answeredWallMs ?? callback) === undefined) return;
    this.#ended.set(callId, {
      report: { entry, talkWallMs: openedWallMs },
      origin: call.origin,
      isCallback: callback !== undefined,
    });
    dropOldest(this.#ended);
  }

  /** Returns undefined if there is nothing new to report. */
  #decide(call: CallState, last?: Report): Report | undefined {
    const isListed = isUrgent(call) && call.consultation === undefined && !isOfferedByOtherNode(call);
    if ((!isListed && last === undefined) || (call.name === 'ended' && last?.talkWallMs !== undefined))
      return undefined;
    const wallMs = this.#options.clock.wallMs();
    if (last?.closing !== undefined) {
      const entry = { ...this.#describe(call), wallMs: Math.max(wallMs, last.closing.wallMs + 1) };
      return isListed && call.name !== 'ended' ? { entry } : undefined;
    }
    const entry = last?.entry ?? this.#describe(call);
    const end = this.#describeEnd(call);
    if (end !== undefined) return { entry, ...end };
    const department = call.departmentId ?? entry.department;
    return last?.entry.department === department ? undefined : { entry: { ...entry, department } };
  }

  #describeEnd(call: CallState): Omit<Report, 'entry'> | undefined {
    const [outcome, wallMs] = [findOutcome(call), this.#options.clock.wallMs()];
    if (outcome === 'withdrawn') return { closing: { outcome, wallMs } };
    const closing = outcome && this.#closingOf(outcome);
    if (outcome !== undefined && !coversNumber(outcome, call.callback !== undefined)) return { closing };
    const hasTalk = isAgentOutcome(outcome?.kind ?? '') || (call.name === 'ended' && hasTalked(call, wallMs));
    return hasTalk ? { closing, talkWallMs: call.openedWallMs } : closing && { closing };
  }

  #closingOf(outcome: CallOutcome): Report['closing'] {
    const { findAgentId, clock } = this.#options;
    const agentId = outcome.by?.kind === 'seat' ? findAgentId(outcome.by.seatId) : undefined;
    const by = agentId === undefined ? undefined : `${AGENT_OWNER}${agentId}`;
    return { outcome: outcomeOf(outcome), by, wallMs: clock.wallMs() };
  }

  /** The time comes from the call, so that a node which adopts it does not reopen an entry that is closed. */
  #describe(call: CallState): NewEmergency {
    const { callId, sipCallId, callback, queuePosition, openedWallMs } = call;
    const department = call.departmentId ?? this.#options.acd.state.settings.strandedTo;
    if (callback !== undefined)
      return this.#entryOf(
        callback.ofCallId,
        callback.number,
        department,
        callback.queuePosition.arrivedWallMs,
      );
    const { party } = findEmergencyLeg(call) ?? call.caller;
    const number =
      party.kind === 'trunk'
        ? (party.withheldNumber ?? party.number)
        : (this.#options.findExtension(party.seatId) ?? '');
    return {
      ...this.#entryOf(callId, number, department, queuePosition?.urgentSinceWallMs ?? openedWallMs),
      inviteHash: sipCallId === '' ? undefined : createHash('sha256').update(sipCallId).digest('base64url'),
    };
  }

  #entryOf(id: string, number: string, department: string, wallMs: number): NewEmergency {
    const phone = /\d/.test(number) ? this.#options.normalise(number) : undefined;
    return { id, contactId: id, channel: 'call', reason: 'emergency', department, phone, wallMs };
  }

  /** Lists the callbacks whose calls this node has not seen: those of a failed or fenced node, and of an older release. */
  #listCallbacks(): void {
    const { acd, report } = this.#options;
    const ids = new Set<string>();
    for (const { callback, emergency, departmentId, arrivedWallMs } of Object.values(acd.state.entries)) {
      if (callback === undefined || emergency === undefined) continue;
      ids.add(callback.ofCallId);
      if (!this.#calledBackIds.has(callback.ofCallId))
        report({ entry: this.#entryOf(callback.ofCallId, callback.number, departmentId, arrivedWallMs) });
    }
    this.#calledBackIds = ids;
  }
}
