/**
 * Messages between the call controls of two partners over the node link. State messages carry complete values and may
 * be duplicated. After `hello` the sender resends all its state, ending with `synced`. Unknown messages from a
 * different release are ignored.
 */
import type { ConsultationRequest, GivenTarget, LegMessage } from '../transfers/attended-transfer.js';
import type { PickupRequest, RingingCall } from '../transfers/call-pickup.js';
import type { ReversedReferral } from '../transfers/refer-handler.js';
import type { SeatCommand } from '../routing/model/feature-codes.js';
import type { TestMessage } from '../diagnostics/model/test-protocol.js';
import type { OwnLeg } from '../emergency/model/own-legs.js';
import type { OwnCallNews } from '../emergency/own-calls.js';
import type { Callers } from '../acd/model/callers.js';
import type { LinesInUse } from '../trunks/trunk-capacity.js';
import type { ServiceRoute } from '../trunks/trunk-registration.js';
import type { QueueMessage } from '../acd/model/queue-messages.js';
import type { SeatMessage } from '../agents/model/seat-messages.js';

export type PartnerMessage =
  | QueueMessage
  | SeatMessage
  | LegMessage
  | { readonly kind: 'hello' }
  /** @property isPooled The sender chooses among the seats of both nodes (ADR 181). Release 1.4 does not. */
  | { readonly kind: 'synced'; readonly isPooled?: boolean }
  /** One of the sender's INVITEs is not answered yet. If it arrives at the receiver, it belongs to this call. */
  | { readonly kind: 'unanswered'; readonly callId: string; readonly sipCallId: string }
  /** That INVITE has been answered or the caller has gone. */
  | { readonly kind: 'answered'; readonly callId: string }
  /** A feature code dialled on the sender from a seat that the receiver dispatches. */
  | {
      readonly kind: 'command';
      readonly id: number;
      readonly seatId: string;
      readonly command: SeatCommand;
    }
  | { readonly kind: 'outcome'; readonly id: number; readonly outcome: string }
  /** Requests the consulted party of one of the receiver's dialogs for a call on the sender. */
  | ({ readonly kind: 'requestLeg'; readonly id: number } & ConsultationRequest)
  | ({ readonly kind: 'givenLeg'; readonly id: number } & GivenTarget)
  /** A REFER in a consultation on the sender has named a call that the sender does not have. */
  | ({ readonly kind: 'reverseReferral'; readonly id: number } & ReversedReferral)
  /** @property status The response to that REFER. Absent if the sender has no such held call either. */
  | { readonly kind: 'referralResult'; readonly id: number; readonly status?: number | undefined }
  /** A seat has dialled the pickup code on the sender. */
  | { readonly kind: 'requestPickup'; readonly id: number; readonly request: PickupRequest }
  /** @property call Absent if no such call is ringing on the sender. */
  | { readonly kind: 'pickupResult'; readonly id: number; readonly call?: RingingCall | undefined }
  /** The sender has started or stopped draining. */
  | { readonly kind: 'drained'; readonly isDrained: boolean }
  /** The receiver's calls that the sender's rtpengine has replicas of. */
  | { readonly kind: 'replicas'; readonly mediaCallIds: readonly string[] }
  /** The replicas from `replicas` that no longer belong to any call. */
  | { readonly kind: 'replicasEnded'; readonly mediaCallIds: readonly string[] }
  /**
   * The sender's rtpengine has deleted calls that are now on the receiver and lacks replicas of those listed. Even with
   * an empty list, the receiver checks whether its own rtpengine dropped a call as a result.
   */
  | { readonly kind: 'replicasWanted'; readonly mediaCallIds: readonly string[] }
  /** The number of the sender's calls on each trunk. */
  | { readonly kind: 'lines'; readonly lines: LinesInUse }
  | ({ readonly kind: 'serviceRoute' } & ServiceRoute)
  /** The caller with this number has been served or queued by the sender, so the receiver must not call back. */
  | { readonly kind: 'callbackOver'; readonly number: string }
  /** The sender has yielded this address after a partition and has no other, so the receiver must call these back. */
  | { readonly kind: 'cutOff'; readonly callers: Callers; readonly homeNodeId: string }
  /** The outside legs that the sender has dialled by itself. */
  | { readonly kind: 'ownLegs'; readonly legs: readonly OwnLeg[] }
  | { readonly kind: 'ownCallNews'; readonly news: OwnCallNews }
  | TestMessage;

/** Messages about rtpengine replicas. */
export type ReplicaMessage = Extract<
  PartnerMessage,
  { readonly kind: 'replicas' | 'replicasEnded' | 'replicasWanted' }
>;

/** Messages that a user is waiting for, or that must arrive before a call that is under way. */
const URGENT: ReadonlySet<PartnerMessage['kind']> = new Set([
  'answered',
  'offerSeatToPartner',
  'declinePartnerSeat',
  'outcome',
  'givenLeg',
  'referralResult',
  'pickupResult',
  'ownLegs',
  'ownCallNews',
  'testNotice',
]);

/** Whether a message must be sent at once. Others may be delayed by a few milliseconds and batched. */
export function isUrgent(message: PartnerMessage): boolean {
  return URGENT.has(message.kind) || (message.kind === 'entry' && message.entry.emergency !== undefined);
}

/** The required fields of each message. */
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
  offerSeatToPartner: { callId: 'string', seatId: 'string' },
  declinePartnerSeat: { callId: 'string', seatId: 'string' },
  rang: { seatId: 'string', outcome: 'string' },
  command: { id: 'number', seatId: 'string', command: 'object' },
  outcome: { id: 'number', outcome: 'string' },
  requestLeg: { id: 'number', replaced: 'object' },
  givenLeg: { id: 'number' },
  reverseReferral: {
    id: 'number',
    replaced: 'object',
    seatId: 'string',
    referral: 'object',
    openedWallMs: 'number',
  },
  referralResult: { id: 'number' },
  requestPickup: { id: 'number', request: 'object' },
  pickupResult: { id: 'number' },
  legTaken: { legId: 'string' },
  detachedLeg: { legId: 'string', homeNodeId: 'string', record: 'object' },
  drained: { isDrained: 'boolean' },
  replicas: { mediaCallIds: 'object' },
  replicasEnded: { mediaCallIds: 'object' },
  replicasWanted: { mediaCallIds: 'object' },
  lines: { lines: 'object' },
  serviceRoute: { key: 'string', route: 'string' },
  callbackOver: { number: 'string' },
  cutOff: { callers: 'object', homeNodeId: 'string' },
  ownLegs: { legs: 'object' },
  ownCallNews: { news: 'object' },
  testNotice: { testId: 'string', number: 'string', callerId: 'string', forMs: 'number' },
  testReturn: { testId: 'string', state: 'string' },
  testResult: { status: 'object' },
};

/** Validates a message; returns undefined if this release does not recognise it. */
export function readPartnerMessage(value: Readonly<Record<string, unknown>>): PartnerMessage | undefined {
  const { kind } = value;
  if (typeof kind !== 'string' || !Object.hasOwn(FIELDS, kind)) return undefined;
  const fields = Object.entries(FIELDS[kind as PartnerMessage['kind']]);
  const hasAllFields = fields.every(([field, type]) => typeof value[field] === type && value[field] !== null);
  // The partner is authenticated, so nested values are trusted to have the expected shape.
  return hasAllFields ? (value as unknown as PartnerMessage) : undefined;
}
