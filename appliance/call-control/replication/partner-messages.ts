/**
 * What the call controls of two partners tell each other over the node link. Facts are told as a whole and may come
 * twice; after `hello` everything is told anew until `synced`. A partner of another release may tell more: what is not
 * known here is left out.
 */
import type { GivenLeg } from '../transfers/attended-transfer.js';
import type { Binding } from '../agents/model/bindings.js';
import type { CallTakerState } from '../agents/model/agent-state.js';
import type { FeatureCommand } from '../agents/model/feature-codes.js';
import type { PinAttempts } from '../agents/model/pin-attempts.js';
import type { ReplacedDialog } from '../ports/signalling-port.js';
import type { SeatOutcome } from '../acd/model/dispatch-types.js';
import type { HandlingTimes } from '../acd/model/estimate-wait.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import type { Seat } from '../acd/model/seat.js';
import type { TestCallStatus, TestNotice, TestReturn } from '../diagnostics/test-calls.js';
import type { LinesInUse } from '../trunks/trunk-capacity.js';

export type PartnerMessage =
  | { readonly kind: 'hello' }
  | { readonly kind: 'synced' }
  /** The sender was busy with calls that are the receiver's now: all is to be told once more. */
  | { readonly kind: 'again' }
  /** A caller of the sender's. */
  | { readonly kind: 'entry'; readonly entry: QueueEntry }
  | { readonly kind: 'entryGone'; readonly callId: string }
  /** How long calls of the department take, after one of the sender's: callers of both nodes hear the same estimate. */
  | { readonly kind: 'handling'; readonly departmentId: string; readonly times: HandlingTimes }
  /** A seat that the sender dispatches, for its queue and for people. */
  | { readonly kind: 'seat'; readonly seat: Seat }
  | {
      readonly kind: 'seatState';
      readonly seatId: string;
      readonly state: CallTakerState;
      /** Of the service address with which the seat goes. */
      readonly generation: number;
    }
  /** What is registered at the sender, whoever dispatches the seat. */
  | { readonly kind: 'bindings'; readonly seatId: string; readonly bindings: readonly Binding[] }
  /** What was registered at the receiver, should it have forgotten: its live state does not outlive a power cut. */
  | { readonly kind: 'yourBindings'; readonly seatId: string; readonly bindings: readonly Binding[] }
  /** A call of the sender's at a seat that the receiver dispatches. */
  | { readonly kind: 'seatBusy'; readonly seatId: string; readonly callId: string }
  | {
      readonly kind: 'seatFree';
      readonly seatId: string;
      readonly callId: string;
      readonly needsWrapUp: boolean;
    }
  /** All seats that ring for calls of the sender's, for the lamps of the receiver's phones. */
  | { readonly kind: 'ringing'; readonly seatIds: readonly string[] }
  /** All seats whose phones are in a call to the sender itself, such as `*13`. */
  | { readonly kind: 'dialling'; readonly seatIds: readonly string[] }
  /** Of a person or of a seat (pin-lockout.ts), wherever they were made. */
  | { readonly kind: 'pinAttempts'; readonly id: string; readonly attempts: PinAttempts }
  /** A caller of the sender's who has no answer to his INVITE yet: should it come here, it is this call. */
  | { readonly kind: 'unanswered'; readonly callId: string; readonly sipCallId: string }
  /** He has one, or is gone. */
  | { readonly kind: 'answered'; readonly callId: string }
  /** A seat of the sender's is free for the receiver's caller, and what came of it. */
  | { readonly kind: 'askPartner'; readonly callId: string; readonly seatId: string }
  | { readonly kind: 'turnDown'; readonly callId: string; readonly seatId: string }
  | { readonly kind: 'rang'; readonly seatId: string; readonly outcome: SeatOutcome }
  /** Dialled at the sender by whoever sits at a seat of the receiver's. */
  | {
      readonly kind: 'command';
      readonly id: number;
      readonly seatId: string;
      readonly command: FeatureCommand;
    }
  | { readonly kind: 'outcome'; readonly id: number; readonly outcome: string }
  /** Whoever is consulted in this dialog of the receiver's is to come into a call of the sender's. */
  | { readonly kind: 'askLeg'; readonly id: number; readonly replaced: ReplacedDialog }
  /** @property given absent: there is nobody */
  | { readonly kind: 'givenLeg'; readonly id: number; readonly given?: GivenLeg }
  /** He has come. */
  | { readonly kind: 'legTaken'; readonly legId: string }
  /**
   * A party of a call that has gone to the receiver with its address. His dialog belonged to the other address, by which alone
   * his phone could be reached.
   */
  | { readonly kind: 'strayLeg'; readonly legId: string; readonly home: string; readonly record: object }
  /** The sender takes no new calls but emergencies, or takes them again. */
  | { readonly kind: 'drained'; readonly isDrained: boolean }
  /** What the sender's relay holds of the receiver's calls. */
  | { readonly kind: 'copies'; readonly mediaCallIds: readonly string[] }
  /** Of such copies those that are of no call any more. */
  | { readonly kind: 'copiesOver'; readonly mediaCallIds: readonly string[] }
  /**
   * The sender's relay has forgotten calls that are at the receiver, and of those that are named it has no copy. With none named
   * the receiver still looks whether its own relay has dropped one with them.
   */
  | { readonly kind: 'copiesWanted'; readonly mediaCallIds: readonly string[] }
  /** Calls of the sender's at each trunk. */
  | { readonly kind: 'lines'; readonly lines: LinesInUse }
  /** Whoever has this number has been served by the sender, or has his place there: the receiver does not call him back. */
  | { readonly kind: 'callbackOver'; readonly number: string }
  /** A test call of the sender's may come back at the receiver. */
  | ({ readonly kind: 'testNotice' } & TestNotice)
  /** It has. */
  | ({ readonly kind: 'testReturn' } & TestReturn)
  /** The last of a number over a trunk, whoever has made it: what fails again and again does so also for the next who tests. */
  | { readonly kind: 'testResult'; readonly status: TestCallStatus };

/** From one queue to the other. */
export type QueueMessage = Extract<
  PartnerMessage,
  { readonly kind: 'entry' | 'entryGone' | 'handling' | 'seat' | 'askPartner' | 'turnDown' | 'rang' }
>;

/** About calls at the relay. */
export type CopiesMessage = Extract<
  PartnerMessage,
  { readonly kind: 'copies' | 'copiesOver' | 'copiesWanted' }
>;

/** Somebody waits for these, or a call that is on its way must not be there before them. */
const URGENT: ReadonlySet<PartnerMessage['kind']> = new Set([
  'answered',
  'askPartner',
  'turnDown',
  'outcome',
  'givenLeg',
  'testNotice',
]);

/** All others may come a few milliseconds later, together. */
export function isUrgent(message: PartnerMessage): boolean {
  return URGENT.has(message.kind) || (message.kind === 'entry' && message.entry.emergency !== undefined);
}

/** Fields without which a message is none. */
const FIELDS: Readonly<Record<PartnerMessage['kind'], Readonly<Record<string, string>>>> = {
  hello: {},
  synced: {},
  again: {},
  entry: { entry: 'object' },
  entryGone: { callId: 'string' },
  handling: { departmentId: 'string', times: 'object' },
  seat: { seat: 'object' },
  seatState: { seatId: 'string', state: 'object', generation: 'number' },
  bindings: { seatId: 'string', bindings: 'object' },
  yourBindings: { seatId: 'string', bindings: 'object' },
  seatBusy: { seatId: 'string', callId: 'string' },
  seatFree: { seatId: 'string', callId: 'string', needsWrapUp: 'boolean' },
  ringing: { seatIds: 'object' },
  dialling: { seatIds: 'object' },
  pinAttempts: { id: 'string', attempts: 'object' },
  unanswered: { callId: 'string', sipCallId: 'string' },
  answered: { callId: 'string' },
  askPartner: { callId: 'string', seatId: 'string' },
  turnDown: { callId: 'string', seatId: 'string' },
  rang: { seatId: 'string', outcome: 'string' },
  command: { id: 'number', seatId: 'string', command: 'object' },
  outcome: { id: 'number', outcome: 'string' },
  askLeg: { id: 'number', replaced: 'object' },
  givenLeg: { id: 'number' },
  legTaken: { legId: 'string' },
  strayLeg: { legId: 'string', home: 'string', record: 'object' },
  drained: { isDrained: 'boolean' },
  copies: { mediaCallIds: 'object' },
  copiesOver: { mediaCallIds: 'object' },
  copiesWanted: { mediaCallIds: 'object' },
  lines: { lines: 'object' },
  callbackOver: { number: 'string' },
  testNotice: { testId: 'string', number: 'string', callerId: 'string', forMs: 'number' },
  testReturn: { testId: 'string', state: 'string' },
  testResult: { status: 'object' },
};

/** @returns undefined for what this release does not know */
export function readPartnerMessage(value: Readonly<Record<string, unknown>>): PartnerMessage | undefined {
  const { kind } = value;
  if (typeof kind !== 'string' || !Object.hasOwn(FIELDS, kind)) return undefined;
  const fields = Object.entries(FIELDS[kind as PartnerMessage['kind']]);
  const isWhole = fields.every(([field, type]) => typeof value[field] === type && value[field] !== null);
  // The partner is one of us and has proved it; what is inside has the shape that it has here.
  return isWhole ? (value as unknown as PartnerMessage) : undefined;
}
