/**
 * What the call controls of two partners tell each other over the node link. Facts are told as a whole and may come
 * twice; after `hello` everything is told anew until `synced`. A partner of another release may tell more: what is not
 * known here is left out.
 */
import type { GivenLeg, LegMessage } from '../transfers/attended-transfer.js';
import type { FeatureCommand } from '../routing/model/feature-codes.js';
import type { ReplacedDialog } from '../ports/signalling-port.js';
import type { TestCallStatus, TestNotice, TestReturn } from '../diagnostics/test-calls.js';
import type { LinesInUse } from '../trunks/trunk-capacity.js';
import type { QueueMessage } from '../acd/model/queue-messages.js';
import type { SeatMessage } from '../agents/model/seat-messages.js';

export type PartnerMessage =
  | QueueMessage
  | SeatMessage
  | LegMessage
  | { readonly kind: 'hello' }
  | { readonly kind: 'synced' }
  /** A caller of the sender's who has no answer to his INVITE yet: should it come here, it is this call. */
  | { readonly kind: 'unanswered'; readonly callId: string; readonly sipCallId: string }
  /** He has one, or is gone. */
  | { readonly kind: 'answered'; readonly callId: string }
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
