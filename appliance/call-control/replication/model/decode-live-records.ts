/**
 * Decodes live-state records, which may come from the previous or next release. Missing fields get defaults; unknown
 * fields are kept but ignored. Pure.
 *
 * Invariant: a connected call stays connected. A call in an unknown state is treated as connected if it has two
 * parties, and is discarded only if it has no caller.
 */
import { fieldsOf } from '#cluster/base/json.js';
import type { Binding } from '../../agents/model/bindings.js';
import { openSeat, type AgentState, type AgentStateName } from '../../agents/model/agent-state.js';
import { NO_ATTEMPTS, type PinAttempts } from '../../agents/model/pin-attempts.js';
import type {
  CallState,
  CallStateName,
  Leg,
  Party,
  QueuePosition,
  RingingLeg,
} from '../../calls/model/call-types.js';
import { openEntry, type NewEntry, type QueueEntry } from '../../acd/model/queue-entry.js';
import type { PersistedSeat } from '../../agents/model/stored-seat.js';

const CALL_STATES: readonly CallStateName[] = ['waiting', 'connecting', 'talking', 'ended'];
const SEAT_STATES: readonly AgentStateName[] = ['loggedOut', 'ready', 'notReady', 'talking', 'wrapUp'];
/** Higher than any real leg count, so that a new leg never reuses an existing ID. */
const LEGS_MADE = 1000;

/** A party of an unknown kind is treated as external. */
function readParty(value: unknown): Party {
  const { kind } = fieldsOf(value);
  if (kind === 'trunk' || kind === 'seat') return value as Party;
  return { kind: 'trunk', trunkId: '', number: '' };
}

function readLeg(value: unknown): Leg | undefined {
  const fields = fieldsOf(value);
  if (typeof fields['legId'] !== 'string') return undefined;
  const known = { sdp: '', isAnswered: true, isHolding: false, ...fields } as Leg;
  return { ...known, party: readParty(fields['party']) };
}

function readQueuePosition(value: unknown, sinceWallMs: number): QueuePosition | undefined {
  const fields = fieldsOf(value);
  if (typeof fields['departmentId'] !== 'string') return undefined;
  const known = { priority: 0, skills: [], arrivedWallMs: sinceWallMs, trigger: undefined };
  return { ...known, ...(fields as unknown as QueuePosition) };
}

/** Drops ringing legs whose target kind this release does not know. */
function readRinging(value: unknown): CallState['ringing'] {
  const legs = Object.entries(fieldsOf(value)).filter(([, leg]) => {
    const { kind } = fieldsOf(fieldsOf(leg)['target']);
    return kind === 'seat' || kind === 'trunk';
  });
  return Object.fromEntries(legs as [string, RingingLeg][]);
}

function nameOf(name: unknown, other: Leg | undefined, joining: CallState['joining']): CallStateName {
  const known = CALL_STATES.find((one) => one === name);
  if (known !== undefined) return known;
  if (other !== undefined) return 'talking';
  return joining === undefined ? 'waiting' : 'connecting';
}

/** Decodes a call; returns undefined if it cannot be resumed. */
export function readCall(value: unknown): CallState | undefined {
  const fields = fieldsOf(value);
  const { callId, homeNodeId } = fields;
  const caller = readLeg(fields['caller']);
  if (typeof callId !== 'string' || typeof homeNodeId !== 'string' || caller === undefined) return undefined;
  const defaults = {
    sipCallId: '',
    direction: 'inbound',
    dialled: '',
    mediaCallId: callId,
    transfer: undefined,
    legsMade: LEGS_MADE,
    joinsFailed: 0,
    openedWallMs: 0,
    answeredWallMs: undefined,
    // An older release does not record whether a party was on hold.
    isEmergency: false,
    wasSilenced: true,
    departmentId: undefined,
    endReason: undefined,
  } as const;
  const known = { ...defaults, ...fields } as CallState;
  const other = readLeg(fields['other']);
  const joiningLeg = readLeg(fieldsOf(fields['joining'])['leg']);
  const joining =
    joiningLeg === undefined ? undefined : { offerId: undefined, ...known.joining, leg: joiningLeg };
  return {
    ...known,
    caller,
    other,
    joining,
    name: nameOf(fields['name'], other, joining),
    ringing: readRinging(fields['ringing']),
    queuePosition: readQueuePosition(fields['queuePosition'], known.openedWallMs),
  };
}

/** Decodes a queue entry; returns undefined if it is invalid. */
export function readQueueEntry(value: unknown): QueueEntry | undefined {
  const fields = fieldsOf(value);
  const { callId, departmentId, arrivedWallMs, mediaNode } = fields;
  if (typeof callId !== 'string' || typeof departmentId !== 'string') return undefined;
  if (typeof arrivedWallMs !== 'number' || typeof mediaNode !== 'string') return undefined;
  const entry = { priority: 0, skills: [], ...fields } as unknown as NewEntry;
  return { ...openEntry(entry, arrivedWallMs), ...fields };
}

function readBindings(value: unknown): readonly Binding[] {
  const all = Array.isArray(value) ? value.map(fieldsOf) : [];
  return all
    .filter(({ uri, untilWallMs }) => typeof uri === 'string' && typeof untilWallMs === 'number')
    .map((binding) => ({ sipCallId: '', cseq: 0, sinceWallMs: 0, ...binding }) as unknown as Binding);
}

/** An agent in an unknown state is set to not ready and gets no offers until going ready. */
function readState(seatId: string, value: unknown): AgentState {
  const fields = fieldsOf(value);
  const known = { ...openSeat(seatId, 0), ...fields, seatId } as AgentState;
  if (SEAT_STATES.includes(known.name)) return known;
  return { ...known, name: known.agentId === undefined ? 'loggedOut' : 'notReady' };
}

export function readPinAttempts(value: unknown): PinAttempts {
  return { ...NO_ATTEMPTS, ...fieldsOf(value) };
}

export function readSeat(seatId: string, value: unknown): PersistedSeat {
  const { bindings, partnerBindings, state } = fieldsOf(value);
  return {
    bindings: readBindings(bindings),
    partnerBindings: readBindings(partnerBindings),
    state: readState(seatId, state),
  };
}
